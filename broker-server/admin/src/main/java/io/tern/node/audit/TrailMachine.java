package io.tern.node.audit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.tern.disk.ServiceStorage;
import io.tern.proto.audit.AppendToTrail;
import io.tern.proto.audit.TrailSpan;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.limits.ControlLimits;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import java.util.Arrays;
import java.util.List;

/**
 * Numbers the events of the audit trail, and forgets the oldest. The events themselves are rows.
 */
public final class TrailMachine
    implements ServiceMachine<AppendToTrail, TrailMachine.Appended, Empty, TrailSpan> {
  public static final ServiceStorage<AppendToTrail, Appended, Empty, TrailSpan> STORAGE =
      new ServiceStorage<>(
          15,
          FeatureLevel.QUEUE_CONTROLS,
          _ -> new TrailMachine(ControlLimits.AUDIT_EVENTS),
          new TrailCodec());

  /** Every cluster has this partition. */
  static final PartitionId HOME = new PartitionId(1);

  /** The events follow those that were there before. */
  public record Appended(TrailSpan before, List<ByteString> events, TrailSpan after) {}

  private final int capacity;
  private TrailSpan span = TrailSpan.newBuilder().setFirst(1).setNext(1).build();

  TrailMachine(int capacity) {
    this.capacity = capacity;
  }

  @Override
  public ServiceDecision<AppendToTrail, Appended, Empty> decide(
      AppendToTrail command, ServiceContext context) {
    long next = span.getNext() + command.getEventsCount();
    long first = Math.max(command.getClears() ? span.getNext() : span.getFirst(), next - capacity);
    TrailSpan after = TrailSpan.newBuilder().setFirst(first).setNext(next).build();
    return ServiceDecision.of(
        Empty.getDefaultInstance(), List.of(new Appended(span, command.getEventsList(), after)));
  }

  @Override
  public void evolve(Appended change) {
    span = change.after();
  }

  @Override
  public long hash(Appended change) {
    long hash = 31 * change.after().getFirst() + change.after().getNext();
    for (ByteString event : change.events()) {
      hash = 31 * hash + Arrays.hashCode(event.toByteArray());
    }
    return hash;
  }

  @Override
  public long heldBytes() {
    return 0;
  }

  @Override
  public List<TrailSpan> image() {
    return List.of(span);
  }

  @Override
  public void load(TrailSpan part) {
    span = part;
  }
}
