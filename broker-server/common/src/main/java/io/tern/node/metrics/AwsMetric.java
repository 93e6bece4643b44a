package io.tern.node.metrics;

import io.tern.proto.metrics.SeriesKind;

/** Tern's own metrics in the CloudWatch API. Their numbers are stored, and never change. */
public enum AwsMetric {
  SENT(SeriesKind.QUEUE, 0, "NumberOfMessagesSent", "Count"),
  SENT_SIZE(SeriesKind.QUEUE, 1, "SentMessageSize", "Bytes"),
  RECEIVED(SeriesKind.QUEUE, 2, "NumberOfMessagesReceived", "Count"),
  EMPTY_RECEIVES(SeriesKind.QUEUE, 3, "NumberOfEmptyReceives", "Count"),
  DELETED(SeriesKind.QUEUE, 4, "NumberOfMessagesDeleted", "Count"),
  DEDUPLICATED(SeriesKind.QUEUE, 5, "NumberOfDeduplicatedSentMessages", "Count"),

  VISIBLE(SeriesKind.QUEUE_GAUGES, 0, "ApproximateNumberOfMessagesVisible", "Count"),
  NOT_VISIBLE(SeriesKind.QUEUE_GAUGES, 1, "ApproximateNumberOfMessagesNotVisible", "Count"),
  DELAYED(SeriesKind.QUEUE_GAUGES, 2, "ApproximateNumberOfMessagesDelayed", "Count"),
  OLDEST_AGE(SeriesKind.QUEUE_GAUGES, 3, "ApproximateAgeOfOldestMessage", "Seconds"),
  GROUPS_IN_FLIGHT(
      SeriesKind.QUEUE_GAUGES, 4, "ApproximateNumberOfGroupsWithInflightMessages", "Count"),
  NOISY_GROUPS(SeriesKind.QUEUE_GAUGES, 5, "ApproximateNumberOfNoisyGroups", "Count"),
  QUIET_VISIBLE(
      SeriesKind.QUEUE_GAUGES, 6, "ApproximateNumberOfMessagesVisibleInQuietGroups", "Count"),
  QUIET_NOT_VISIBLE(
      SeriesKind.QUEUE_GAUGES, 7, "ApproximateNumberOfMessagesNotVisibleInQuietGroups", "Count"),
  QUIET_DELAYED(
      SeriesKind.QUEUE_GAUGES, 8, "ApproximateNumberOfMessagesDelayedInQuietGroups", "Count"),

  PUBLISHED(SeriesKind.TOPIC, 0, "NumberOfMessagesPublished", "Count"),
  PUBLISH_SIZE(SeriesKind.TOPIC, 1, "PublishSize", "Bytes"),
  DELIVERED(SeriesKind.TOPIC, 2, "NumberOfNotificationsDelivered", "Count"),
  FAILED(SeriesKind.TOPIC, 3, "NumberOfNotificationsFailed", "Count"),
  FILTERED_OUT(SeriesKind.TOPIC, 4, "NumberOfNotificationsFilteredOut", "Count"),
  REDRIVEN(SeriesKind.TOPIC, 5, "NumberOfNotificationsRedrivenToDlq", "Count"),
  NOT_REDRIVEN(SeriesKind.TOPIC, 6, "NumberOfNotificationsFailedToRedriveToDlq", "Count"),

  INCOMING_RECORDS(SeriesKind.STREAM, 0, "IncomingRecords", "Count"),
  INCOMING_BYTES(SeriesKind.STREAM, 1, "IncomingBytes", "Bytes"),
  READ_RECORDS(SeriesKind.STREAM, 2, "GetRecords.Records", "Count"),
  READ_BYTES(SeriesKind.STREAM, 3, "GetRecords.Bytes", "Bytes"),
  ITERATOR_AGE(SeriesKind.STREAM, 4, "GetRecords.IteratorAgeMilliseconds", "Milliseconds"),
  READS_THROTTLED(SeriesKind.STREAM, 5, "ReadProvisionedThroughputExceeded", "Count"),
  WRITES_THROTTLED(SeriesKind.STREAM, 6, "WriteProvisionedThroughputExceeded", "Count"),

  PUT_RECORDS(SeriesKind.DELIVERY_STREAM, 0, "IncomingRecords", "Count"),
  PUT_BYTES(SeriesKind.DELIVERY_STREAM, 1, "IncomingBytes", "Bytes"),
  PUTS_THROTTLED(SeriesKind.DELIVERY_STREAM, 2, "ThrottledRecords", "Count"),
  DELIVERY_RECORDS(SeriesKind.DELIVERY_STREAM, 3, "DeliveryToS3.Records", "Count"),
  DELIVERY_SUCCESS(SeriesKind.DELIVERY_STREAM, 4, "DeliveryToS3.Success", "Count"),
  DATA_FRESHNESS(SeriesKind.DELIVERY_STREAM, 5, "DeliveryToS3.DataFreshness", "Seconds");

  private final SeriesKind kind;
  private final int number;
  private final String text;
  private final String unit;

  AwsMetric(SeriesKind kind, int number, String text, String unit) {
    this.kind = kind;
    this.number = number;
    this.text = text;
    this.unit = unit;
  }

  public SeriesKind kind() {
    return kind;
  }

  public int number() {
    return number;
  }

  public String text() {
    return text;
  }

  public String unit() {
    return unit;
  }

  public boolean isGauge() {
    return kind == SeriesKind.QUEUE_GAUGES;
  }
}
