package io.tern.node.firehose;

import io.tern.node.deliverystreams.DeliveryStreamDirectory;
import io.tern.node.deliverystreams.DeliveryStreamName;
import io.tern.node.destinations.ProcessingMetrics;
import io.tern.node.metrics.AwsMetric;
import io.tern.node.service.MetricSet;
import io.tern.proto.metrics.SeriesKind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The CloudWatch metrics of delivery streams. */
public final class FirehoseMetrics {
  static final AwsMetric PUT_RECORDS =
      AwsMetric.count(SeriesKind.DELIVERY_STREAM, 0, "IncomingRecords");
  static final AwsMetric PUT_BYTES =
      AwsMetric.of(SeriesKind.DELIVERY_STREAM, 1, "IncomingBytes", "Bytes");
  static final AwsMetric PUTS_THROTTLED =
      AwsMetric.failure(SeriesKind.DELIVERY_STREAM, 2, "ThrottledRecords");
  static final AwsMetric DELIVERY_RECORDS =
      AwsMetric.count(SeriesKind.DELIVERY_STREAM, 3, "DeliveryToS3.Records");
  static final AwsMetric DELIVERY_SUCCESS =
      AwsMetric.failure(SeriesKind.DELIVERY_STREAM, 4, "DeliveryToS3.Success");
  static final AwsMetric DATA_FRESHNESS =
      AwsMetric.of(SeriesKind.DELIVERY_STREAM, 5, "DeliveryToS3.DataFreshness", "Seconds");
  static final AwsMetric SOURCE_LAG =
      AwsMetric.of(SeriesKind.DELIVERY_STREAM, 6, "KinesisMillisBehindLatest", "Milliseconds");

  /** Every destination has the names for S3, and the same data under its own. */
  private static final Map<String, List<AwsMetric>> BY_DESTINATION =
      new TreeMap<>(
          Map.of(
              "S3",
              named("S3"),
              "HTTP",
              named("HttpEndpoint"),
              "OpenSearch",
              named("AmazonOpenSearchService"),
              "Elasticsearch",
              named("Elasticsearch")));

  public static final List<AwsMetric> ALL =
      BY_DESTINATION.values().stream().flatMap(List::stream).distinct().toList();

  private FirehoseMetrics() {}

  private static List<AwsMetric> named(String destination) {
    // A batch is finished only with its backup.
    Stream<AwsMetric> ofBackup =
        Stream.of(
            DELIVERY_SUCCESS.named("BackupToS3.Success"),
            DATA_FRESHNESS.named("BackupToS3.DataFreshness"));
    Stream<AwsMetric> ofDelivery =
        Stream.of(
                PUT_RECORDS,
                PUT_BYTES,
                PUTS_THROTTLED,
                DELIVERY_RECORDS,
                DELIVERY_SUCCESS,
                DATA_FRESHNESS,
                SOURCE_LAG)
            .flatMap(each -> Stream.of(each, each.named(each.text().replace("S3", destination))));
    return Stream.of(ofDelivery, ofBackup, ProcessingMetrics.ALL.stream())
        .flatMap(each -> each)
        .distinct()
        .toList();
  }

  static MetricSet declare(DeliveryStreamDirectory directory) {
    return MetricSet.exclusive(
        "AWS/Firehose",
        "DeliveryStreamName",
        DeliveryStreamName.TYPE,
        ALL,
        MetricSet.Directory.of(
            directory,
            each ->
                new MetricSet.Entry(
                    each.displayName(),
                    each.id(),
                    BY_DESTINATION.getOrDefault(each.destinationType(), ALL)::contains)));
  }
}
