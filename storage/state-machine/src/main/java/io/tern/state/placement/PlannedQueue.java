package io.tern.state.placement;

import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.limits.QueueMoveLimits;
import java.util.List;

/**
 * What {@link QueuePlanner} knows of a queue.
 *
 * @param open the partitions of its open parts
 * @param topicHomes the partitions of the topics that it should be near
 * @param isSettled whether it has not moved within the calm period
 */
public record PlannedQueue(
    QueueId id,
    List<PartitionId> open,
    List<PartitionId> topicHomes,
    boolean isMovable,
    boolean isSettled) {

  /**
   * A dead-letter queue stays, because it has little traffic and would keep its old part for days.
   * So does a queue that its owner has spread.
   *
   * @param sinceMoveMillis the time since the queue last moved
   */
  public static PlannedQueue of(
      QueueDefinition queue,
      boolean isDeadLetterQueue,
      List<PartitionId> topicHomes,
      long sinceMoveMillis) {
    return new PlannedQueue(
        queue.queue(),
        queue.openParts().stream().map(QueuePart::partition).toList(),
        topicHomes,
        !isDeadLetterQueue
            && !queue.layout().isPinned()
            && queue.declaredParts() == 1
            && !queue.attributes().containsKey(QueueAttributes.FIFO_QUEUE),
        // A move that seems to lie in the future was stamped by a wrong clock.
        Math.abs(sinceMoveMillis) >= QueueMoveLimits.CALM_MILLIS);
  }
}
