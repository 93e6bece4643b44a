package io.tern.state.partition;

import io.tern.state.EntryTime;
import io.tern.state.QueueId;
import io.tern.state.RuleSet;
import io.tern.state.crossing.CrossingView;
import io.tern.state.queue.QueueView;
import io.tern.state.sizes.MessageSizes;
import io.tern.state.topic.TopicsView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The read-only face of a data partition's index; all that rules can see. */
public interface PartitionView {

  /** The time of the entry that is being applied, never earlier than one before. */
  EntryTime clock();

  /** The retention clock: queue time slewed towards the wall clock. */
  long retentionMillis();

  /** The level of logic that this entry is decided with. */
  int logic();

  default RuleSet rules() {
    return new RuleSet(logic());
  }

  /** Whether more of the queue's messages have expired than one step may remove or skip. */
  default boolean isBehindWithExpiry(QueueView queue, long expiredUpTo) {
    return queue.expiryWork(expiredUpTo) > rules().stepMessages();
  }

  /** The number that the first message of a new queue gets. */
  long firstNumber();

  /** The queue, or null when this partition does not hold it. */
  @Nullable QueueView queue(QueueId queue);

  /** The same for clients, to whom a queue that is only kept for an undelete is gone. */
  default @Nullable QueueView liveQueue(QueueId queue) {
    QueueView held = queue(queue);
    return held == null || held.settings().isDeleted() ? null : held;
  }

  /** The queues with expired messages, the longest expired first, at most so many. */
  List<QueueView> queuesWithExpired(int limit);

  /** FIFO queues with sends that should be forgotten, at most so many. */
  List<QueueView> queuesWithForgettable(int limit);

  TopicsView topics();

  CrossingView crossing();

  MessageSizes sizes();

  /** The bytes of the messages that this entry has moved to outboxes so far. */
  long movedBytes();
}
