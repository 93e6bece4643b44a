package io.tern.node.queues;

import io.tern.disk.MessageReader;
import io.tern.disk.PeekedRow;
import io.tern.disk.PeekedRows;
import io.tern.disk.StoreClosed;
import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftFailure;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.Limits;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds how old the first message of a queue is, by a look at its row. Each look begins where the
 * last one ended, for rows that were deleted are slow to pass. Used by one thread.
 */
public final class OldestMessages {
  private final Function<PartitionId, MessageReader> readers;
  private final WallClock clock;

  /** Where each queue began when it was last looked at. */
  private final Map<QueueId, Long> first = new HashMap<>();

  public OldestMessages(Function<PartitionId, MessageReader> readers, WallClock clock) {
    this.readers = readers;
    this.clock = clock;
  }

  /**
   * Since the oldest message was sent, or moved to this queue as a dead letter; 0 when there is
   * none, or when it cannot be told now. Of a standard queue, messages that were received several
   * times do not count: one that nobody can process would hide how the others fare.
   */
  double ageSeconds(QueuePart part, boolean fifo, long queueMillis) {
    try {
      MessageReader reader = readers.apply(part.partition());
      // Mostly the first one counts; more are read only when it does not.
      PeekedRow found = find(reader, part.queue(), fifo, 1);
      if (found == null && !fifo) {
        found = find(reader, part.queue(), false, Limits.POISON_MESSAGES_PASSED);
      }
      return found == null ? 0 : Math.max(0, ageMillis(found, fifo, queueMillis)) / 1e3;
    } catch (StoreClosed | RaftFailure replaced) {
      return 0;
    }
  }

  /** Moves on past messages that do not count: they never will. */
  private @Nullable PeekedRow find(MessageReader reader, QueueId queue, boolean fifo, int most) {
    long beyond = first.getOrDefault(queue, 1L) - 1;
    PeekedRows looked =
        reader.peek(new PeekedRows.Look(queue, false, beyond, most, Limits.MESSAGE_BYTES));
    for (PeekedRow row : looked.rows()) {
      long number = row.message().number();
      if (fifo || row.receivesHere() < Limits.POISON_RECEIVES) {
        first.put(queue, number);
        return row;
      }
      first.put(queue, number + 1);
    }
    return null;
  }

  /**
   * A FIFO queue takes a dead letter as sent when it came; a standard queue keeps the first send.
   */
  private long ageMillis(PeekedRow row, boolean fifo, long queueMillis) {
    return fifo || row.message().deadLetterSource() == null
        ? clock.wallMillis() - row.message().sentMillis()
        : queueMillis - row.visibleAtMillis();
  }

  /** Another one, whose looks begin at the start of each queue. */
  OldestMessages another() {
    return new OldestMessages(readers, clock);
  }

  /** Forgets all other queues. */
  void retain(Set<QueueId> queues) {
    first.keySet().retainAll(queues);
  }
}
