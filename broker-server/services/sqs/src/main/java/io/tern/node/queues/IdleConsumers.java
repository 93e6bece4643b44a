package io.tern.node.queues;

import io.tern.state.Command;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.limits.PollLimits;
import java.util.LinkedHashMap;

/**
 * Remembers for each queue the last message that a consumer had to wait long for. Such a consumer
 * is mostly idle, so {@link QueueLeaderTask} may let its delete wait for the next entry. A consumer
 * that is busy, or that sends its next message itself, is never among them.
 */
final class IdleConsumers {
  private final LinkedHashMap<QueueId, Long> numbers = new LinkedHashMap<>();

  /** Notes the reply to a receive. Several messages could be deleted one after the other. */
  void received(QueueId queue, Reply reply, long waitedMillis) {
    if (waitedMillis >= PollLimits.IDLE_CONSUMER_MILLIS
        && reply instanceof Reply.MessagesReceived received
        && received.deliveries().size() == 1) {
      remember(queue, received.deliveries().getFirst().number());
    }
  }

  private synchronized void remember(QueueId queue, long number) {
    numbers.putLast(queue, number);
    if (numbers.size() > PollLimits.IDLE_CONSUMERS) {
      numbers.pollFirstEntry();
    }
  }

  /** Whether the delete comes from an idle consumer; true only once for a message. */
  synchronized boolean take(Command.DeleteMessage delete) {
    return numbers.remove(delete.queue(), delete.number());
  }
}
