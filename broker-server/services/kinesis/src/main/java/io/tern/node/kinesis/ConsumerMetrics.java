package io.tern.node.kinesis;

import io.tern.node.metrics.AwsMetric;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.service.MetricSet;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.RecordPage;
import io.tern.node.streams.Streams;
import io.tern.proto.metrics.SeriesKind;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Map;

/** The CloudWatch metrics of one consumer with enhanced fan-out. */
record ConsumerMetrics(ResourceSamples samples, long id) {
  private static final AwsMetric LAG =
      AwsMetric.of(
          SeriesKind.STREAM, 0, "SubscribeToShardEvent.MillisBehindLatest", "Milliseconds");
  private static final AwsMetric RECORDS =
      AwsMetric.count(SeriesKind.STREAM, 1, "SubscribeToShardEvent.Records");

  private record Names(Streams streams) implements MetricSet.Directory {
    @Override
    public List<MetricSet.Entry> list(String region, String account, String after, int most) {
      return streams.directory().list(region, account, "", Limits.RESOURCES).stream()
          .flatMap(stream ->
              stream.definition().getConsumersList().stream()
                  .map(each -> Map.entry(stream.displayName() + "/" + each.getName(), stream)))
          .filter(each -> each.getKey().compareTo(after) > 0)
          .sorted(Map.Entry.comparingByKey())
          .limit(most)
          .map(each -> new MetricSet.Entry(each.getKey(), idOf(each.getValue(), each.getKey())))
          .toList();
    }
  }

  static ConsumerMetrics of(Streams streams, KinesisStream stream, String consumer) {
    return new ConsumerMetrics(
        streams.node().metrics().resourceSamples(),
        idOf(stream, stream.displayName() + "/" + consumer));
  }

  private static long idOf(KinesisStream stream, String path) {
    return AwsMetric.idOf("", "", stream.id() + "/" + path);
  }

  static MetricSet declare(Streams streams) {
    return new MetricSet(
        "AWS/Kinesis",
        List.of("StreamName", "ConsumerName"),
        null,
        List.of(LAG, RECORDS),
        new Names(streams));
  }

  void sent(RecordPage page, long nowMillis) {
    samples.add(LAG, id, (double) page.millisBehind(nowMillis));
    samples.add(RECORDS, id, page.records().size());
  }
}
