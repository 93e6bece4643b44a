package io.tern.node.timerstore;

import com.google.protobuf.ByteString;
import io.tern.disk.MessageCodec;
import io.tern.disk.ServiceCodec;
import io.tern.disk.ServiceStorage;
import io.tern.proto.timers.NewDelivery;
import io.tern.proto.timers.PendingRow;
import io.tern.proto.timers.RowWrite;
import io.tern.proto.timers.TimerChange;
import io.tern.proto.timers.TimerCommand;
import io.tern.proto.timers.TimerReply;
import io.tern.proto.timers.Usage;
import io.tern.state.Bytes;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import io.tern.state.service.ServiceUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Applies the leader's commits in the order of their revisions, and takes deliveries to their
 * queues exactly once. It keeps only counters: timers and pending deliveries are opaque rows.
 */
public final class TimerMachine
    implements ServiceMachine<TimerCommand, TimerChange, TimerReply, TimerChange> {
  /** The timer store is service 7. */
  public static final ServiceStorage<TimerCommand, TimerChange, TimerReply, TimerChange> STORAGE =
      new ServiceStorage<>(7, FeatureLevel.TIMERS, TimerMachine::new, new TimerCodec());

  private static final long OWNER_BYTES = 256;

  private final PartitionId partition;
  private final TreeMap<Long, Usage> owners = new TreeMap<>();
  private Usage total = Usage.getDefaultInstance();
  private long revision;
  private long lastNumber;
  private boolean isPaused;

  public TimerMachine(PartitionId partition) {
    this.partition = partition;
  }

  @Override
  public ServiceDecision<TimerCommand, TimerChange, TimerReply> decide(
      TimerCommand command, ServiceContext context) {
    if (!accepts(command, context)) {
      return ServiceDecision.of(TimerReply.getDefaultInstance());
    }
    List<TimerChange> changes = new ArrayList<>();
    List<ServiceUpdate.Send<TimerCommand>> sends = new ArrayList<>();
    List<ServiceUpdate.Enqueue<TimerChange>> messages = new ArrayList<>();
    if (command.hasChange()) {
      changes.add(command.getChange());
    }
    long number = lastNumber;
    for (NewDelivery each : command.getDeliveriesList()) {
      PartitionId destination = new PartitionId(each.getPartition());
      if (!each.hasMessage()
          || (!destination.equals(partition) && !context.hasRoom().test(destination))) {
        changes.add(pending(each, ++number, context));
      } else if (destination.equals(partition)) {
        messages.add(
            new ServiceUpdate.Enqueue<>(
                ServiceCodec.decodeMessage(each.getMessage()),
                isTaken -> isTaken ? delivered(each) : pending(each, lastNumber + 1, context)));
      } else {
        sends.add(
            new ServiceUpdate.Send<>(
                destination,
                TimerCommand.newBuilder().setForwarded(true).addDeliveries(each).build()));
      }
    }
    return new ServiceDecision<>(
        TimerReply.newBuilder().setApplied(true).build(),
        new ServiceUpdate<>(changes, sends, messages));
  }

  private boolean accepts(TimerCommand command, ServiceContext context) {
    if (command.hasChange()) {
      return command.getChange().getRevision() == revision + 1;
    }
    return command.getForwarded()
        || command.getDeliveriesList().stream()
            .noneMatch(each -> {
              Usage own = usage(each.getOwner());
              if (context.rules().hasShrinkingDeliveryShares()) {
                return !hasRoom(each.getOwner());
              }
              return TimerLimits.isFilled(own, 4)
                  || (own.getPending() >= TimerLimits.LANE_ROWS && TimerLimits.isFilled(total, 2));
            });
  }

  private static TimerChange delivered(NewDelivery delivery) {
    Usage.Builder usage = Usage.newBuilder().setOwner(delivery.getOwner());
    return TimerChange.newBuilder()
        .addUsage(delivery.getDeadLetter() ? usage.setDeadLetters(1) : usage.setDelivered(1))
        .build();
  }

  private static TimerChange pending(NewDelivery delivery, long number, ServiceContext context) {
    Bytes key =
        new TimerKeys.Lane(delivery.getOwner(), delivery.getLane())
            .key(context.time().queueMillis() + delivery.getDelayMillis(), number);
    ByteString row =
        PendingRow.newBuilder()
            .setDelivery(delivery.getDelivery())
            .setContent(delivery.getMessage().getContent())
            .build()
            .toByteString();
    return TimerChange.newBuilder()
        .setLastNumber(number)
        .addWrites(RowWrite.newBuilder().setKey(ByteString.copyFrom(key.array())).setValue(row))
        .addUsage(
            Usage.newBuilder()
                .setOwner(delivery.getOwner())
                .setPending(1)
                .setPendingBytes(row.size()))
        .build();
  }

  @Override
  public void evolve(TimerChange change) {
    revision = Math.max(revision, change.getRevision());
    lastNumber = Math.max(lastNumber, change.getLastNumber());
    isPaused = change.hasPaused() ? change.getPaused() : isPaused;
    for (Usage added : change.getUsageList()) {
      owners.merge(added.getOwner(), added, TimerMachine::sum);
      total = sum(total, added);
    }
    for (long owner : change.getForgottenList()) {
      if (usage(owner).getTimers() + usage(owner).getRecords() + usage(owner).getPending() == 0) {
        owners.remove(owner);
      }
    }
  }

  /** It has the owner of the first. */
  public static Usage sum(Usage one, Usage other) {
    return one.toBuilder()
        .setTimers(one.getTimers() + other.getTimers())
        .setRecords(one.getRecords() + other.getRecords())
        .setTimerBytes(one.getTimerBytes() + other.getTimerBytes())
        .setPending(one.getPending() + other.getPending())
        .setPendingBytes(one.getPendingBytes() + other.getPendingBytes())
        .setDelivered(one.getDelivered() + other.getDelivered())
        .setDeadLetters(one.getDeadLetters() + other.getDeadLetters())
        .setDiscarded(one.getDiscarded() + other.getDiscarded())
        .build();
  }

  /**
   * Marks the timers as paused. The leader ignores the mark where the catalogue records the
   * restore, because the whole cluster is paused instead. The logs of earlier releases need the
   * same change.
   */
  @Override
  public List<TimerChange> restored(long firstNumber) {
    return List.of(
        TimerChange.newBuilder()
            .setRevision(revision + 1)
            .setPaused(total.getTimers() > 0)
            .build());
  }

  @Override
  public long hash(TimerChange change) {
    return MessageCodec.hash(change);
  }

  @Override
  public long heldBytes() {
    return OWNER_BYTES * owners.size();
  }

  @Override
  public List<TimerChange> image() {
    return Stream.concat(
            Stream.of(
                TimerChange.newBuilder()
                    .setRevision(revision)
                    .setLastNumber(lastNumber)
                    .setPaused(isPaused)),
            owners.values().stream().map(each -> TimerChange.newBuilder().addUsage(each)))
        .map(TimerChange.Builder::build)
        .toList();
  }

  @Override
  public void load(TimerChange part) {
    evolve(part);
  }

  public boolean hasRoom(long owner) {
    return TimerLimits.hasRoom(usage(owner), total);
  }

  public Usage usage(long owner) {
    return owners.getOrDefault(owner, Usage.getDefaultInstance());
  }

  public List<Usage> owners() {
    return List.copyOf(owners.values());
  }

  /** Only its counts of rows and bytes mean something. */
  public Usage total() {
    return total;
  }

  public long revision() {
    return revision;
  }

  public boolean isPaused() {
    return isPaused;
  }
}
