package io.tern.state;

import java.util.List;

/**
 * What changes where a standard queue's messages go. To be proposed only when the catalogue has
 * reached {@link FeatureLevel#MOVING_QUEUES}.
 */
public sealed interface LayoutCommand extends Command.CatalogueCommand {

  /**
   * Takes the next step towards open parts in exactly these partitions. The reply is Done when the
   * queue is there, and DefinitionTaken while the command has to be repeated.
   *
   * @param reason for people
   * @param isByOperator whether it pins the queue. Any other move of a pinned queue is Outdated
   */
  record MoveQueue(QueueId queue, List<PartitionId> partitions, String reason, boolean isByOperator)
      implements LayoutCommand {}

  /** Forbids the planner to move the queue, or allows it again. */
  record PinQueue(QueueId queue, boolean isPinned) implements LayoutCommand {}

  /**
   * The leader of a part reports whether it is empty. That makes a closed part idle, or an idle one
   * closed.
   */
  record ReportPart(QueueId part, boolean isEmpty) implements LayoutCommand {}
}
