package io.tern.node.timers;

import com.google.protobuf.ByteString;
import io.tern.disk.MessageCodec;
import io.tern.disk.ServiceRows;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.queues.Recorder;
import io.tern.node.targets.RowCipher;
import io.tern.node.targets.Targets;
import io.tern.node.timerstore.TimerKeys;
import io.tern.node.timerstore.TimerLimits;
import io.tern.node.timerstore.TimerMachine;
import io.tern.proto.content.EventOrigin;
import io.tern.proto.content.MessageOrigin;
import io.tern.proto.peer.MessageEvent;
import io.tern.proto.peer.SearchCursor;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.PendingRow;
import io.tern.proto.trace.TraceState;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import java.util.Arrays;
import java.util.List;

/** Tells traces which deliveries are pending, and records how their attempts end. */
public final class DeliveryTraces {
  private final RowCipher cipher;
  private final Recorder recorder;
  private final boolean recordsEverything;

  DeliveryTraces(RowCipher cipher, Recorder recorder, boolean recordsEverything) {
    this.cipher = cipher;
    this.recorder = recorder;
    this.recordsEverything = recordsEverything;
  }

  /** Searches the page of pending rows at the cursor. It reads the disk. */
  public void search(LeaderTerm term, String id, SearchCursor.Builder cursor) {
    TimerTask task = term.leaderTask(TimerTask.class);
    Bytes position = Bytes.of(cursor.getPendingFrom().toByteArray());
    // An owner without pending rows can have many deleted ones, which a scan would have to skip.
    Bytes prefix =
        task.read(TimerMachine::owners).stream()
            .filter(each -> each.getPending() > 0)
            .map(each -> TimerKeys.pending(each.getOwner()))
            .filter(each -> isBefore(position, TimerKeys.after(each)))
            .reduce(TimerKeys::min)
            .orElse(null);
    if (prefix == null) {
      cursor.clearPendingFrom().setPendingDone(true);
      return;
    }
    Bytes end = TimerKeys.after(prefix);
    List<ServiceRows.Row> rows =
        task.rows()
            .scan(
                isBefore(position, prefix) ? prefix : position,
                end,
                TimerLimits.COMMIT_ROWS,
                TimerLimits.COMMIT_BYTES);
    for (ServiceRows.Row row : rows) {
      PendingRow stored = MessageCodec.parse(PendingRow.parser(), row.value().array());
      Delivery delivery = cipher.delivery(TimerKeys.owner(row.key()), stored);
      if (delivery.getOrigin().getIdsList().contains(id)) {
        long waitMillis = TimerKeys.dueMillis(row.key()) - term.batcher().queueMillis();
        cursor.addPending(
            event(delivery, TraceState.WAITING, progress(delivery, stored, waitMillis)));
      }
    }
    Bytes next = rows.isEmpty() ? end : TimerKeys.next(rows.getLast().key());
    cursor.setPendingFrom(ByteString.copyFrom(next.array()));
  }

  private static boolean isBefore(Bytes one, Bytes other) {
    return Arrays.compareUnsigned(one.array(), other.array()) < 0;
  }

  private static String progress(Delivery delivery, PendingRow row, long waitMillis) {
    return (delivery.getGivenUp() ? "not delivered to its target; " : "")
        + (row.getContent().isEmpty() ? "" : "the queue is full or unavailable; ")
        + "attempt "
        + (delivery.getRetries() + 1)
        + " is due"
        + (waitMillis > 0 ? " in " + Math.ceilDiv(waitMillis, 1_000) + " s" : "");
  }

  /**
   * Records a committed attempt. Outside test mode, these are only the first and the last attempt
   * of a delivery that has failed, so that retries do not displace losses.
   */
  void record(PartitionId partition, Delivery delivery, Targets.Result result) {
    EventOrigin origin = delivery.getOrigin();
    if (origin.getIdsCount() == 0) {
      return;
    }
    if (result instanceof Targets.Failed failed) {
      Delivery next = failed.failure().next(delivery).orElse(null);
      if (next == null) {
        add(partition, event(delivery, TraceState.DROPPED, origin.getLastError()));
      } else if (recordsEverything
          || delivery.getRetries() == 0
          || next.getGivenUp() != delivery.getGivenUp()) {
        add(partition, event(delivery, TraceState.FAILED, origin.getLastError()));
      }
    } else if (result instanceof Targets.Sent && (recordsEverything || delivery.getRetries() > 0)) {
      add(partition, event(delivery, TraceState.DELIVERED, ""));
    }
  }

  /**
   * Records that a redrive has reached the target. Any partition will do, because a trace asks all.
   */
  void redriven(PartitionId partition, Delivery delivery) {
    recorder.report(partition, event(delivery, TraceState.DELIVERED, "redriven"));
  }

  private void add(PartitionId partition, MessageEvent event) {
    recorder.record(partition, 2L * event.getSerializedSize(), () -> List.of(event));
  }

  private static MessageEvent event(Delivery delivery, TraceState state, String summary) {
    String arn = Targets.destination(delivery).getArn();
    return MessageEvent.newBuilder()
        .setState(state)
        .setId(delivery.getOrigin().getIds(0))
        .setOrigin(MessageOrigin.newBuilder().setEvent(delivery.getOrigin()))
        .setDestination(arn.isEmpty() ? delivery.getRoute().getTarget().getArn() : arn)
        .setSummary(summary)
        .build();
  }
}
