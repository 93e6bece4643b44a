package io.tern.node.queues;

import io.tern.node.partition.LeaderCall;
import io.tern.state.Command;
import io.tern.state.QueueId;

/**
 * A receive as the leader takes it.
 *
 * @param maxMessages 0 for a look
 * @param visibilityMillis or Command.QUEUE_DEFAULT
 * @param waitMillis 0 for a short poll
 * @param attemptId on a FIFO queue, the same id gets the same messages again; empty for none
 * @param contentBytes contents beyond this many bytes are left out of the answer; 0 for no limit
 */
public record ReceiveRequest(
    QueueId queue,
    int maxMessages,
    long visibilityMillis,
    long waitMillis,
    String attemptId,
    int contentBytes)
    implements LeaderCall.Waiting<ReceiveRequest> {
  /** A receive of whole messages. */
  public ReceiveRequest(
      QueueId queue, int maxMessages, long visibilityMillis, long waitMillis, String attemptId) {
    this(queue, maxMessages, visibilityMillis, waitMillis, attemptId, 0);
  }

  @Override
  public ReceiveRequest waiting(long millis) {
    return new ReceiveRequest(
        queue, maxMessages, visibilityMillis, millis, attemptId, contentBytes);
  }

  /** The same for one part of the queue. */
  ReceiveRequest of(QueueId part) {
    return part.equals(queue)
        ? this
        : new ReceiveRequest(
            part, maxMessages, visibilityMillis, waitMillis, attemptId, contentBytes);
  }

  /** Only waits until there is something to receive, and leaves it there. */
  public static ReceiveRequest look(QueueId queue, long waitMillis) {
    return new ReceiveRequest(queue, 0, Command.QUEUE_DEFAULT, waitMillis, "");
  }

  /** Whether it is one that {@link #look} made. */
  public boolean isLook() {
    return maxMessages == 0;
  }
}
