package io.tern.node.audit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import io.tern.disk.MessageCodec;
import io.tern.disk.ServiceRows;
import io.tern.proto.audit.AppendToTrail;
import io.tern.proto.audit.TrailSpan;
import io.tern.proto.console.AuditedChange;
import io.tern.proto.console.ListAuditEventsRequest;
import io.tern.proto.console.ListAuditEventsResult;
import io.tern.state.Bytes;
import io.tern.state.limits.ControlLimits;
import io.tern.state.limits.GrpcLimits;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;

/** The rows of the audit trail: one for each event, the newest first. */
final class TrailCodec
    extends MessageCodec<AppendToTrail, TrailMachine.Appended, Empty, TrailSpan> {
  TrailCodec() {
    super(AppendToTrail.parser(), Empty.parser(), TrailSpan.parser());
  }

  /** The trail is bounded, and matters most while disks or memory are full. */
  @Override
  public boolean onlyFreesSpace(AppendToTrail command) {
    return true;
  }

  @Override
  public void writeRows(TrailMachine.Appended change, ServiceRows.Writer rows) {
    long number = change.before().getNext();
    for (ByteString event : change.events()) {
      rows.put(key(number++), Bytes.of(event.toByteArray()));
    }
    for (long old = change.before().getFirst(); old < change.after().getFirst(); old++) {
      rows.delete(key(old));
    }
  }

  private static Bytes key(long number) {
    return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(Long.MAX_VALUE - number).array());
  }

  /** One page of the events that match. It blocks. */
  static ListAuditEventsResult read(ServiceRows rows, ListAuditEventsRequest request) {
    int most = request.getMaxEvents() == 0 ? ControlLimits.AUDIT_PAGE : request.getMaxEvents();
    Bytes from = request.getBeyond() == 0 ? Bytes.EMPTY : key(request.getBeyond() - 1);
    Set<AuditedChange> found = new LinkedHashSet<>();
    long next = 0;
    for (ServiceRows.Row row :
        rows.scan(from, Bytes.EMPTY, ControlLimits.AUDIT_ROWS, GrpcLimits.PEEK_BYTES)) {
      if (found.size() == most) {
        break;
      }
      next = Long.MAX_VALUE - ByteBuffer.wrap(row.key().array()).getLong();
      AuditedChange event = parse(row.value());
      if (event.getMillis() >= request.getSinceMillis()
          && has(event.getResource(), request.getResource())
          && has(event.getUser() + " " + event.getAccessKey(), request.getUser())
          && has(
              event.getResource() + " " + event.getUser() + " " + event.getDetails(),
              request.getAccount())
          && has(event.getOperation(), request.getOperation())) {
        found.add(event);
      }
    }
    boolean isLast = next == 0 || rows.get(key(next - 1)).isEmpty();
    return ListAuditEventsResult.newBuilder()
        .addAllEvents(found)
        .setNext(isLast ? 0 : next)
        .build();
  }

  private static boolean has(String text, String part) {
    return text.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
  }

  private static AuditedChange parse(Bytes row) {
    try {
      return AuditedChange.parseFrom(row.array());
    } catch (InvalidProtocolBufferException damaged) {
      throw new IllegalStateException("An event of the audit trail cannot be parsed.", damaged);
    }
  }
}
