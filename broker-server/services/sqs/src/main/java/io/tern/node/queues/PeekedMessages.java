package io.tern.node.queues;

import io.tern.disk.PeekedRow;
import io.tern.disk.StoredMessage;
import io.tern.state.Change.MessageHidden;
import io.tern.state.Delivery;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Messages as they lie in their queue, for somebody who looks and takes nothing.
 *
 * @param complete false when the look was given up because of too many deleted messages on the way
 */
public record PeekedMessages(List<Message> messages, boolean complete) {

  /**
   * One message, with its newest receive; a receive count of 0 means none in this queue.
   *
   * @param hiddenMillis how long it stays hidden; 0 when it is visible
   * @param delayed whether it is hidden since it was sent, not since it was received
   */
  public record Message(ReceivedMessages.Message received, long hiddenMillis, boolean delayed) {}

  /** The first ones of both, in the order in which they were sent, or the other way round. */
  public PeekedMessages with(PeekedMessages other, boolean newestFirst, int most) {
    Comparator<Message> order =
        Comparator.comparingLong(message -> message.received().stored().sentMillis());
    List<Message> all =
        Stream.concat(messages.stream(), other.messages.stream())
            .sorted(newestFirst ? order.reversed() : order)
            .limit(most)
            .toList();
    return new PeekedMessages(all, complete && other.complete);
  }

  /** The state of a row at that time. */
  public static Message of(PeekedRow row, StoredMessage stored, long queueMillis) {
    MessageHidden hidden = row.delivery();
    long visibleAtMillis = hidden == null ? row.visibleAtMillis() : hidden.visibleAtMillis();
    long hiddenMillis = Math.max(0, visibleAtMillis - queueMillis);
    Delivery delivery =
        hidden == null
            ? new Delivery(stored.number(), row.earlierReceives(), 0)
            : new Delivery(stored.number(), hidden.receiveCount(), hidden.firstReceivedMillis());
    return new Message(
        new ReceivedMessages.Message(delivery, stored),
        hiddenMillis,
        hidden == null && hiddenMillis > 0);
  }
}
