package io.tern.node.series;

import io.tern.node.metricmath.SeriesName;
import io.tern.node.metrics.AwsMetric;
import io.tern.proto.metrics.SeriesKind;
import io.tern.state.Arn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The namespaces of Tern's own metrics. Each has one dimension, which is the name of a resource.
 */
public enum Namespace {
  SQS("AWS/SQS", "QueueName", SeriesKind.QUEUE, "sqs", ""),
  SNS("AWS/SNS", "TopicName", SeriesKind.TOPIC, "sns", ""),
  KINESIS("AWS/Kinesis", "StreamName", SeriesKind.STREAM, "kinesis", "stream/"),
  FIREHOSE(
      "AWS/Firehose",
      "DeliveryStreamName",
      SeriesKind.DELIVERY_STREAM,
      "firehose",
      "deliverystream/");

  private final String text;
  private final String dimension;
  private final SeriesKind kind;
  private final String service;
  private final String arnPrefix;

  Namespace(String text, String dimension, SeriesKind kind, String service, String arnPrefix) {
    this.text = text;
    this.dimension = dimension;
    this.kind = kind;
    this.service = service;
    this.arnPrefix = arnPrefix;
  }

  /** Empty for a namespace of custom metrics. */
  public static Optional<Namespace> of(String text) {
    return Stream.of(values()).filter(each -> each.text.equals(text)).findFirst();
  }

  List<AwsMetric> metrics() {
    return Stream.of(AwsMetric.values())
        .filter(each -> each.kind() == kind || (this == SQS && each.isGauge()))
        .toList();
  }

  /** Some metrics exist only for FIFO queues, and some only for standard queues. */
  static boolean applies(AwsMetric metric, String resource) {
    boolean isForFifo = metric == AwsMetric.DEDUPLICATED || metric == AwsMetric.GROUPS_IN_FLIGHT;
    boolean isForStandard = metric.text().endsWith("Groups");
    return Arn.isFifo(resource) ? !isForStandard : !isForFifo;
  }

  SeriesName series(AwsMetric metric, String resource) {
    return new SeriesName(text, metric.text(), Map.of(dimension, resource));
  }

  /** The name of the resource; empty if the series has any other dimensions. */
  Optional<String> resource(SeriesName series) {
    return Optional.ofNullable(series.dimensions().get(dimension))
        .filter(_ -> series.dimensions().size() == 1);
  }

  /** The ARN of that resource. */
  public Optional<String> arn(String region, String account, SeriesName series) {
    return resource(series).map(name -> Arn.of(service, region, account, arnPrefix + name));
  }
}
