package io.tern.node.streams;

import io.tern.node.metrics.Metric;
import io.tern.node.service.AlertRule;
import java.util.List;

/** The metrics and alerts of streams. */
public final class StreamMetric {
  static final Metric INCOMING_RECORDS =
      new Metric("kinesis_incoming_records", "Records stored through this node");
  static final Metric INCOMING_BYTES =
      new Metric("kinesis_incoming_bytes", "Bytes of data and keys stored through this node");
  static final Metric OUTGOING_RECORDS =
      new Metric("kinesis_outgoing_records", "Records read through this node");
  static final Metric OUTGOING_BYTES =
      new Metric("kinesis_outgoing_bytes", "Bytes of data and keys read through this node");
  static final Metric THROTTLED_RECORDS =
      new Metric("kinesis_throttled_records", "Records rejected because of a limit or quota");
  static final Metric FAILED_RECORDS =
      new Metric("kinesis_failed_records", "Valid records that failed for any other reason");
  static final Metric ITERATOR_AGE =
      new Metric(
          "kinesis_iterator_age_seconds",
          "How far the slowest read through this node was behind in the last minute");
  static final Metric STORED_BYTES =
      new Metric("kinesis_stored_bytes", "Bytes stored in the shards that this node leads");
  static final Metric OPEN_SHARDS =
      new Metric("kinesis_open_shards", "Open shards, as reported by the catalogue's leader");
  public static final Metric SUBSCRIPTIONS =
      new Metric("kinesis_subscriptions", "Open calls of SubscribeToShard on this node");
  static final Metric ITERATOR_AGE_RATIO =
      new Metric(
          "kinesis_iterator_age_ratio",
          "The iterator age divided by the stream's retention period");
  static final Metric UPDATING =
      new Metric(
          "kinesis_stream_updating",
          "1 while a change or deletion is unfinished, as reported by the catalogue's leader");

  public static final List<AlertRule> ALERTS =
      List.of(
          new AlertRule(
              "TernTierFailing",
              TierMetric.FAILING,
              0,
              1,
              "node {node}",
              "Node {node} cannot use the bucket with the older records of streams.",
              "Search the node's log for \"tiered storage\", which names the request that failed. Check the bucket and its credentials."),
          new AlertRule(
              "TernStreamReaderBehind",
              ITERATOR_AGE_RATIO,
              0.8,
              5,
              "stream {stream}",
              "A consumer of stream {stream} is reading records that will soon expire.",
              "Extend the stream's retention before unread records expire. Then speed up the consumer."),
          new AlertRule(
              "TernStreamStuck",
              UPDATING,
              0,
              10,
              "stream {stream}",
              "A change of stream {stream} is not finishing.",
              "A change of a stream needs all its partitions. Check that each has a leader; the change then finishes by itself."));

  private StreamMetric() {}
}
