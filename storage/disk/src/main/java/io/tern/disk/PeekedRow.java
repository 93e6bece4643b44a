package io.tern.disk;

import io.tern.state.Arrival;
import io.tern.state.Change.MessageHidden;
import io.tern.state.QueueId;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A message as it lies in its queue, for those who only look.
 *
 * @param visibleAtMillis queue time from which on it was or is to be visible after it was sent
 * @param earlierReceives how often it was received in the queues it came from
 * @param delivery what its newest receive made of it; null when it was not received here
 */
public record PeekedRow(
    StoredMessage message,
    long visibleAtMillis,
    int earlierReceives,
    @Nullable MessageHidden delivery) {

  static PeekedRow of(QueueId queue, long number, byte[] row, byte @Nullable [] delivery) {
    MessageRowCodec.Trace trace = MessageRowCodec.trace(ByteBuffer.wrap(row));
    Arrival arrival = trace.arrival();
    return new PeekedRow(
        MessageRowCodec.message(number, row),
        trace.visibleAtMillis(),
        arrival == null ? 0 : arrival.receiveCount(),
        delivery == null ? null : RowCodec.delivery(queue, number, ByteBuffer.wrap(delivery)));
  }

  /** How often it was received in the queue it is in. */
  public int receivesHere() {
    return delivery == null ? 0 : delivery.receiveCount() - earlierReceives;
  }
}
