package io.tern.node.topics;

import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.queue.Deduplication;
import io.tern.state.topic.DeadLetterTarget;
import io.tern.state.topic.FanOutTarget;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Where a subscriber's notifications go while no queue changes: made once for many messages by
 * {@link TargetRoutes}.
 *
 * @param usual null when the queue is not there
 * @param instead the dead-letter queue alone, for what the queue would not take; null: drop it
 * @param maximumBytes of the queue's messages
 */
record TargetRoute(
    @Nullable Way usual, @Nullable Way instead, boolean isMissing, int maximumBytes) {

  /** How a queue remembers messages, so that it takes each once. */
  enum Memory {
    NONE,
    OF_QUEUE,
    OF_GROUP;

    static Memory of(QueueDefinition queue) {
      if (!queue.attributes().containsKey(QueueAttributes.FIFO_QUEUE)) {
        return NONE;
      }
      boolean perGroup =
          QueueAttributes.SCOPE_GROUP.equals(
              queue.attributes().get(QueueAttributes.DEDUPLICATION_SCOPE));
      return perGroup ? OF_GROUP : OF_QUEUE;
    }
  }

  /**
   * One queue.
   *
   * @param target complete but for what a FIFO queue remembers the message by
   * @param queue null for one that is not a caller's
   * @param deadLetter for what the queue does not take, or null
   */
  record Way(
      FanOutTarget target,
      Memory memory,
      @Nullable QueueDefinition queue,
      @Nullable QueueDefinition deadLetter) {

    /**
     * The target of one message; what a FIFO queue remembers is asked for when it is needed.
     *
     * @param group the message's group, or its id when it has none: queues that are spread go by it
     */
    FanOutTarget with(String group, Function<Way, Deduplication> deduplication) {
      return memory == Memory.NONE && !isSpread(queue) && !isSpread(deadLetter)
          ? target
          : new FanOutTarget(
              target.subscription(),
              target.protocol(),
              target.raw(),
              queue == null ? target.queue() : queue.partOfGroup(group).queue(),
              queue == null ? target.partition() : queue.partOfGroup(group).partition(),
              deadLetter == null ? null : deadLetterTarget(deadLetter.partOfGroup(group)),
              memory == Memory.NONE ? null : deduplication.apply(this));
    }

    private static boolean isSpread(@Nullable QueueDefinition queue) {
      return queue != null && queue.partitions().size() > 1 && queue.openParts().size() > 1;
    }
  }

  private static DeadLetterTarget deadLetterTarget(QueuePart part) {
    return new DeadLetterTarget(part.queue(), part.partition());
  }

  /** The route of a subscriber whose deliveries wait in a queue of their own, which takes all. */
  static TargetRoute own(FanOutTarget target) {
    return new TargetRoute(
        new Way(target, Memory.NONE, null, null), null, false, Integer.MAX_VALUE);
  }

  static Way way(
      TopicSubscriber subscriber, QueueDefinition queue, @Nullable QueueDefinition deadLetter) {
    QueuePart first = queue.openParts().getFirst();
    return new Way(
        new FanOutTarget(
            subscriber.subscription(),
            subscriber.protocol(),
            subscriber.raw(),
            first.queue(),
            first.partition(),
            deadLetter == null ? null : deadLetterTarget(deadLetter.openParts().getFirst()),
            null),
        Memory.of(queue),
        queue,
        deadLetter);
  }
}
