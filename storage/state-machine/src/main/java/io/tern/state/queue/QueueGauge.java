package io.tern.state.queue;

import io.tern.state.QueueId;
import java.util.List;

/**
 * A small published summary of a queue for readers outside the apply thread.
 *
 * @param visible messages that are neither in flight nor delayed; of a FIFO queue also those that
 *     wait behind one of their group
 * @param nextVisibleAtMillis queue time when the next hidden message becomes visible, or {@link
 *     Long#MAX_VALUE}
 * @param receivable how many receives would find something at once, at least one if any would
 * @param returned visible messages that were received before or came from another queue
 * @param overLimit whether a short poll is refused because too many messages are in flight
 * @param groupsInFlight of a FIFO queue, groups with messages in flight
 * @param suspectGroups of a standard queue, groups that may be noisy: all that are, and maybe some
 *     that are not. {@link QuietGauge} knows, which takes longer
 * @param onlyNoisyWait whether the next receive would get messages of a noisy group, because no
 *     quiet one waits
 * @param retainedSinceMillis queue time when the retention period began for the message that
 *     expires next, or {@link Long#MAX_VALUE} if there is none
 * @param tasks the queue's newest move tasks, newest first
 */
public record QueueGauge(
    QueueId queue,
    long version,
    long visible,
    long inFlight,
    long delayed,
    long nextVisibleAtMillis,
    long receivable,
    long returned,
    boolean overLimit,
    int groupsInFlight,
    int suspectGroups,
    boolean onlyNoisyWait,
    long retainedSinceMillis,
    List<MoveTask> tasks) {
  /** Whether it holds no message, and runs no move task. */
  public boolean isEmpty() {
    return visible + inFlight + delayed == 0 && tasks.stream().noneMatch(MoveTask::isRunning);
  }

  /** How much of the retention period the message that expires next has used by now. */
  public long retainedMillis(long queueMillis) {
    return retainedSinceMillis > queueMillis ? 0 : queueMillis - retainedSinceMillis;
  }
}
