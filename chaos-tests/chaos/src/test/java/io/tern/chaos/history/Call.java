package io.tern.chaos.history;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What was asked of the cluster. Queues and topics are named, not addressed. */
public sealed interface Call {
  /** The queue, topic, stream or table that it concerns. */
  String target();

  /**
   * One message; an entry of a batch is a call of its own.
   *
   * @param group null for a standard queue
   * @param deduplicationId null when content decides, or for a standard queue
   */
  record Send(
      String target,
      String body,
      int delaySeconds,
      @Nullable String group,
      @Nullable String deduplicationId)
      implements Call {}

  /**
   * @param visibilitySeconds asked for with the call, or the queue's own
   */
  record Receive(String target, int maxMessages, int visibilitySeconds, int waitSeconds)
      implements Call {}

  record Delete(String target, String messageId, String receipt) implements Call {}

  record ChangeVisibility(String target, String messageId, String receipt, int visibilitySeconds)
      implements Call {}

  record Purge(String target) implements Call {}

  /**
   * @param target the dead-letter queue
   * @param destination null: back where each message came from
   */
  record StartMove(String target, @Nullable String destination) implements Call {}

  /**
   * @param attributes name to string value
   */
  record Publish(
      String target,
      String body,
      Map<String, String> attributes,
      @Nullable String group,
      @Nullable String deduplicationId)
      implements Call {}

  record CreateQueue(String target, Map<String, String> attributes) implements Call {}

  record DeleteQueue(String target) implements Call {}

  record SetAttribute(String target, String name, String value) implements Call {}

  /** Answered by {@link Answer.Value}, of null when there is no such queue or topic. */
  record GetAttribute(String target, String name) implements Call {}

  record CreateTopic(String target) implements Call {}

  record DeleteTopic(String target) implements Call {}

  /**
   * One record for a stream; an entry of a batch is a call of its own. Only one client writes a
   * key.
   *
   * @param data its {@link StreamRecord#summary}, which no other record has
   */
  record PutRecord(String target, String key, String data) implements Call {}

  /**
   * @param after the sequence number of the last record that this reader has; null at the start
   */
  record GetRecords(String target, String shard, @Nullable String after) implements Call {}

  record ListShards(String target) implements Call {}

  /** A split, a merge or a new shard count, described for the reader of a history. */
  record Reshard(String target, String change) implements Call {}

  /** A consistent read of one item of a lease table, answered by {@link Answer.Lease}. */
  record ReadLease(String target, String key) implements Call {}

  /**
   * Sets the owner of a lease and adds one to its counter, provided that the counter is the given
   * one. A retry is an operation of its own with an equal call.
   *
   * @param counter one that the client has seen; zero requires that the lease does not exist
   * @param owner no other write has it, except for retries
   */
  record TakeLease(String target, String key, long counter, String owner) implements Call {}

  /**
   * One message or record for the source of a connector. It is never retried.
   *
   * @param group its message group or partition key; null for a standard queue
   */
  record Submit(String target, @Nullable String group, String body) implements Call {}

  /**
   * A mapping of the target has called its function. The function records this before it answers.
   * For another connector, its destination has got these items.
   *
   * @param processed those of the bodies that its answer allows the mapping to take as done
   */
  record Invoke(String target, List<String> bodies, List<String> processed) implements Call {}

  /** These items of the target were found in its failure destination, or were filtered out. */
  record GivenUp(String target, List<String> bodies) implements Call {}

  /**
   * After the drain, how many records of the target a connector counts in one state.
   *
   * @param found how many the workload has seen in that state; -1 if it cannot tell
   */
  record Counted(String target, String state, long counted, long found) implements Call {}

  /**
   * A write to a queue or to the catalogue, through a node of a healthy, connected majority.
   *
   * @param period names a time during which the faults did not change
   */
  record Probe(String target, String period) implements Call {}

  /** Gives a rule a description that no other call has. It is never retried. */
  record PutRule(String target, String description) implements Call {}

  /** Answered by the description as an {@link Answer.Value}, of null if there is no such rule. */
  record DescribeRule(String target) implements Call {}

  /** Subscribes a device to a topic. A retry is an operation of its own. */
  record Subscribe(String target, int device) implements Call {}

  /** Ends a device's subscription. The device does not subscribe again. */
  record Unsubscribe(String target, int device) implements Call {}

  /** After the drain, the devices for which the gateway has accepted a message, with duplicates. */
  record Pushed(String target, String body, List<Integer> devices) implements Call {}
}
