package io.tern.state;

import io.tern.state.crossing.MoveRoute;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.queue.Deduplication;
import io.tern.state.queue.MoveFilter;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** What can be asked of a partition; goes into the log. One record for each thing. */
public sealed interface Command {

  /** Asked of a data partition. */
  sealed interface PartitionCommand extends Command
      permits QueueCommand, TopicCommand, ServiceCommand {}

  /** Asked of a queue, or of one part of a queue that is spread. */
  sealed interface QueueCommand extends PartitionCommand
      permits SendMessage,
          ReceiveMessages,
          DeleteMessage,
          ChangeVisibility,
          PurgeQueue,
          StartMoveTask,
          AdvanceMoveTask,
          CancelMoveTask,
          TakeOut {
    QueueId queue();
  }

  /** Asked of the catalogue. */
  sealed interface CatalogueCommand extends Command
      permits CreateQueue,
          DeleteQueue,
          SetQueueAttributes,
          TagQueue,
          UntagQueue,
          ReplacePolicy,
          InitializeCluster,
          LayoutCommand,
          ControlCommand,
          MembershipCommand,
          TopicDefinitionCommand {}

  /** Understood by every partition, the catalogue too. */
  sealed interface CommonCommand extends Command {}

  /**
   * Stores a message.
   *
   * @param delayMillis how long it stays hidden, or {@link #QUEUE_DEFAULT}
   * @param group the message group, empty for none; a FIFO queue's messages have one
   * @param deduplication of a FIFO queue's message, null otherwise
   * @param content the encoded message, opaque to the rules
   * @param deadLetterSource the queue to which a redrive returns a dead letter that a link has
   *     pulled, or null. To be set only from {@link FeatureLevel#ACCOUNTS}.
   */
  record SendMessage(
      QueueId queue,
      long delayMillis,
      String group,
      @Nullable Deduplication deduplication,
      Bytes content,
      @Nullable QueueName deadLetterSource)
      implements QueueCommand {
    public SendMessage(
        QueueId queue,
        long delayMillis,
        String group,
        @Nullable Deduplication deduplication,
        Bytes content) {
      this(queue, delayMillis, group, deduplication, content, null);
    }

    /** The same message as a dead letter. Like every other, it has no delay in a standard queue. */
    public SendMessage asDeadLetterOf(QueueName source) {
      return new SendMessage(queue, 0, group, deduplication, content, source);
    }
  }

  /**
   * Hides and returns the oldest visible messages.
   *
   * @param maxMessages 1 to 10
   * @param visibilityMillis how long they stay hidden, or {@link #QUEUE_DEFAULT}
   * @param attemptId on a FIFO queue, the same id within five minutes gets the same messages; empty
   *     for none
   * @param keepsDeadLetters whether dead letters stay in the queue, because the disks are full. To
   *     be set only when the partition has reached {@link FeatureLevel#BOUNDED_MOVES}.
   */
  record ReceiveMessages(
      QueueId queue,
      int maxMessages,
      long visibilityMillis,
      String attemptId,
      boolean keepsDeadLetters)
      implements QueueCommand {
    public ReceiveMessages(
        QueueId queue, int maxMessages, long visibilityMillis, String attemptId) {
      this(queue, maxMessages, visibilityMillis, attemptId, false);
    }
  }

  /** Removes a message if the receipt is its newest; succeeds without effect otherwise. */
  record DeleteMessage(QueueId queue, long number, int receiveCount) implements QueueCommand {}

  /** Hides a received message for so long from now; 0 makes it visible at once. */
  record ChangeVisibility(QueueId queue, long number, int receiveCount, long visibilityMillis)
      implements QueueCommand {}

  /** Removes all messages; refused when the last purge is younger than the interval. */
  record PurgeQueue(QueueId queue, long minimumIntervalMillis) implements QueueCommand {}

  /**
   * Begins to move a dead-letter queue's messages.
   *
   * @param destination where all of them go, or null for each to where it came from
   * @param perSecond how many messages a second, 0 when the server decides
   * @param filter null to move all. To be set only from {@link FeatureLevel#QUEUE_CONTROLS}
   */
  record StartMoveTask(
      QueueId queue,
      String taskId,
      @Nullable MoveTarget destination,
      int perSecond,
      @Nullable MoveFilter filter)
      implements QueueCommand {
    public StartMoveTask(
        QueueId queue, String taskId, @Nullable MoveTarget destination, int perSecond) {
      this(queue, taskId, destination, perSecond, null);
    }
  }

  /**
   * Moves the next messages of a running task.
   *
   * @param routes where the queues are that messages may go to; a name that is missing stops the
   *     task's step and is told in the reply
   */
  record AdvanceMoveTask(QueueId queue, String taskId, int maxMessages, List<MoveRoute> routes)
      implements QueueCommand {}

  /** Ends a running task; what was moved stays moved. */
  record CancelMoveTask(QueueId queue, String taskId) implements QueueCommand {}

  /**
   * Moves or deletes messages without receiving them, in this order. To be proposed only when the
   * catalogue has reached {@link FeatureLevel#TAKE_OUT}, and with either flag only from {@link
   * FeatureLevel#BOUNDED_MOVES}.
   *
   * @param takesInFlight whether messages that consumers hold leave too
   * @param recordsSource whether the destination is a dead-letter queue, where the messages must
   *     know which queue they came from
   * @param step null unless a task with a filter has chosen the messages
   */
  record TakeOut(
      QueueId queue,
      List<ChosenMessage> messages,
      boolean takesInFlight,
      boolean recordsSource,
      MoveFilter.@Nullable Step step)
      implements QueueCommand {
    public TakeOut(
        QueueId queue, List<ChosenMessage> messages, boolean takesInFlight, boolean recordsSource) {
      this(queue, messages, takesInFlight, recordsSource, null);
    }

    public TakeOut(QueueId queue, List<ChosenMessage> messages) {
      this(queue, messages, false, false);
    }
  }

  /**
   * A command of a service, which alone can decode it. To be proposed only when the partition has
   * reached the service's level.
   *
   * @param onlyFreesSpace whether it is admitted while memory or disks are full
   */
  record ServiceCommand(int service, boolean onlyFreesSpace, Bytes command)
      implements PartitionCommand {}

  /** Defines a queue, or confirms that one with the same attributes exists. */
  record CreateQueue(
      QueueName name,
      SortedMap<String, String> attributes,
      SortedMap<String, String> tags,
      long recreateWaitMillis)
      implements CatalogueCommand {}

  /** Removes a queue's definition; its partition follows by outbox. */
  record DeleteQueue(QueueId queue) implements CatalogueCommand {}

  /** Overwrites the attributes given; an empty value removes one. */
  record SetQueueAttributes(QueueId queue, SortedMap<String, String> attributes)
      implements CatalogueCommand {}

  /** Adds tags, or overwrites those with the same keys. */
  record TagQueue(QueueId queue, SortedMap<String, String> tags) implements CatalogueCommand {}

  /** Removes tags; keys that are not there do not matter. */
  record UntagQueue(QueueId queue, List<String> keys) implements CatalogueCommand {}

  /**
   * Replaces the queue's policy if it still is the expected one; both may be empty for none.
   * Otherwise the reply is Outdated, and the caller reads again.
   */
  record ReplacePolicy(QueueId queue, String expected, String policy) implements CatalogueCommand {}

  /** The first command of a cluster's life; later ones change nothing. */
  record InitializeCluster(Bytes sealingKey, int dataPartitions) implements CatalogueCommand {}

  /** Takes what another partition's outbox hands over, if it continues what was taken before. */
  record AcceptDeliveries(PartitionId source, long previous, List<OutboxEntry> entries)
      implements CommonCommand {}

  /** Forgets outbox entries that the destination has taken. */
  record SettleOutbox(PartitionId destination, long upTo) implements CommonCommand {}

  /** Lets time alone do its work: retention, forgetting. */
  record Tick() implements CommonCommand {}

  /**
   * Raises the level of {@link FeatureLevel}, never lowers it. To be proposed only when every node
   * knows the level.
   */
  record AdvanceLogic(int level) implements CommonCommand {}

  /** Stands where the caller leaves the choice to the queue's attribute. */
  long QUEUE_DEFAULT = -1;
}
