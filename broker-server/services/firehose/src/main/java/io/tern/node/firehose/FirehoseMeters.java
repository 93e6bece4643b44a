package io.tern.node.firehose;

import com.google.protobuf.ByteString;
import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.deliverystreams.DeliveryStreamName;
import io.tern.node.deliverystreams.FirehoseLimits;
import io.tern.node.metrics.Metric;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.metrics.ResourceMeters;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.service.AlertRule;
import io.tern.proto.console.ReaderStats;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The metrics of delivery streams. Puts are counted by the node that serves the client, and
 * deliveries by the leader of each shard, so sums count nothing twice.
 */
public final class FirehoseMeters {

  private record Incoming(long records, long bytes) {}

  private static final Metric INCOMING_RECORDS =
      new Metric(
          "firehose_incoming_records", "Records put into a delivery stream directly or by a topic");
  private static final Metric INCOMING_BYTES =
      new Metric("firehose_incoming_bytes", "Bytes of those records");
  private static final Metric DELIVERED_RECORDS =
      new Metric("firehose_delivered_records", "Source records in finished batches");
  private static final Metric DELIVERED_BYTES =
      new Metric("firehose_delivered_bytes", "Bytes of those records");
  private static final Metric FAILED_ATTEMPTS =
      new Metric("firehose_failed_attempts", "Attempts at a batch that failed and are repeated");
  private static final Metric EXPIRED_RECORDS =
      new Metric("firehose_expired_records", "Records that expired before they were delivered");
  private static final Metric BACKLOG =
      new Metric("firehose_backlog_records", "Records that wait for their delivery");
  private static final Metric AGE =
      new Metric("firehose_oldest_record_age_seconds", "The age of the oldest of those records");

  private static final Metric FAILING =
      new Metric("firehose_failing", "1 while the deliveries of a delivery stream are failing");

  public static final List<AlertRule> ALERTS =
      List.of(
          new AlertRule(
              "TernFirehoseFailing",
              FAILING,
              0,
              5,
              "delivery stream {delivery_stream}",
              "The delivery stream {delivery_stream} is failing.",
              "Run \"tern firehose describe\" to see the last error, and repair the destination before the records expire."));

  /** Outweighs any traffic, so that an alert can name its delivery stream. */
  private static final long TROUBLE_WEIGHT = 1L << 56;

  private final Map<Long, Incoming> incoming = new ConcurrentHashMap<>();
  private final ResourceMeters meters;
  private final ResourceSamples samples;

  FirehoseMeters(NodeMetrics metrics) {
    this.samples = metrics.resourceSamples();
    this.meters =
        metrics.resources(
            List.of("region", "account", "delivery_stream"),
            FirehoseLimits.METERED_DELIVERY_STREAMS);
  }

  void countIncoming(DeliveryStream stream, List<ByteString> records, int refused) {
    long bytes = records.stream().mapToLong(ByteString::size).sum();
    samples.add(FirehoseMetrics.PUT_RECORDS, stream.id(), records.size());
    samples.add(FirehoseMetrics.PUT_BYTES, stream.id(), (double) bytes);
    samples.add(FirehoseMetrics.PUTS_THROTTLED, stream.id(), refused);
    incoming.merge(
        stream.id(),
        new Incoming(records.size(), bytes),
        (one, other) -> new Incoming(one.records() + other.records(), one.bytes() + other.bytes()));
  }

  /**
   * @param stats by id, of the shards that this node leads
   */
  void show(List<DeliveryStream> all, Map<Long, ReaderStats> stats) {
    incoming.keySet().retainAll(all.stream().map(DeliveryStream::id).collect(Collectors.toSet()));

    meters.show(
        all.stream()
            .map(each ->
                reading(each, stats.getOrDefault(each.id(), ReaderStats.getDefaultInstance())))
            .toList());
  }

  /** Records that went to the error output, or were given up, make a delivery a failure. */
  void sample(DeliveryStream stream, ReaderStats stats) {
    long id = stream.id();
    long undelivered = stats.getFailedRecords() + stats.getAbandonedRecords();
    int deliveries = stats.getDeliveredRecords() > 0 ? 1 : 0;
    samples.add(
        FirehoseMetrics.DELIVERY_RECORDS,
        id,
        (double) (stats.getDeliveredRecords() - stats.getFilteredRecords() - undelivered),
        deliveries);
    samples.add(FirehoseMetrics.DELIVERY_SUCCESS, id, undelivered == 0 ? 1 : 0, deliveries);
    samples.add(FirehoseMetrics.DELIVERY_SUCCESS, id, 0, stats.getFailedAttempts());
    samples.add(FirehoseMetrics.DATA_FRESHNESS, id, Math.floor(stats.getMillisBehind() / 1e3));
    if (stream.sourceArn().isPresent()) {
      samples.add(
          FirehoseMetrics.SOURCE_LAG,
          id,
          (double) Math.max(0, stats.getMillisBehind() - stream.buffering().millis()));
    }
  }

  private Reading reading(DeliveryStream stream, ReaderStats stats) {
    Incoming put = Objects.requireNonNullElse(incoming.remove(stream.id()), new Incoming(0, 0));
    DeliveryStreamName name = stream.name();
    return new Reading(
        List.of(name.region(), name.account(), name.name()),
        stats.getFailing()
            ? TROUBLE_WEIGHT
            : put.bytes() + stats.getDeliveredBytes() + stats.getMillisBehind(),
        List.of(
            INCOMING_RECORDS.count(put.records()),
            INCOMING_BYTES.count(put.bytes()),
            DELIVERED_RECORDS.count(stats.getDeliveredRecords()),
            DELIVERED_BYTES.count(stats.getDeliveredBytes()),
            FAILED_ATTEMPTS.count(stats.getFailedAttempts()),
            EXPIRED_RECORDS.count(stats.getExpiredRecords()),
            BACKLOG.sum(stats.getRecordsBehind()),
            AGE.max(stats.getMillisBehind() / 1_000.0),
            FAILING.max(stats.getFailing() ? 1 : 0)));
  }
}
