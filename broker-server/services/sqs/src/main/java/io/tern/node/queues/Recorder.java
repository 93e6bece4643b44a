package io.tern.node.queues;

import io.tern.node.access.Identity;
import io.tern.proto.peer.MessageEvent;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.TopicId;
import io.tern.state.catalogue.QueueDefinition;
import java.util.List;
import java.util.function.Supplier;

/**
 * Takes the events that a trace shows and the log does not contain, such as who received a message.
 * No method blocks. Callers ask {@code records} first, except for failures, which are always kept.
 */
public interface Recorder {
  Recorder OFF = new Recorder() {};

  default boolean records(QueueId queue) {
    return false;
  }

  default boolean records(TopicId topic) {
    return false;
  }

  /**
   * Records events at the leader of a partition, which is this node.
   *
   * @param heldBytes how much memory the supplier holds until the recorder's thread calls it
   */
  default void record(PartitionId partition, long heldBytes, Supplier<List<MessageEvent>> events) {}

  /** Sends events about messages of a queue to its leaders. */
  default void report(QueueDefinition queue, List<MessageEvent> events) {}

  /** Sends an event that belongs to no queue to the leader of a partition. */
  default void report(PartitionId partition, MessageEvent event) {}

  /** Reports a client's receive if the queue is recorded. */
  default void received(QueueDefinition queue, ReceivedMessages messages, Identity client) {}

  /** The same for a consumer inside the node. */
  default void received(
      QueueDefinition queue, ReceivedMessages messages, Supplier<String> consumer) {}
}
