package io.tern.node.applications;

import io.tern.node.metrics.Metric;
import io.tern.node.service.AlertRule;
import java.util.List;

/** The metrics and the alert of consumer lag. */
public final class LagMetric {
  static final Metric RECORDS =
      new Metric(
          "kinesis_application_lag_records", "Records that an application has not processed");
  static final Metric SECONDS =
      new Metric("kinesis_application_lag_seconds", "The age of its oldest unprocessed record");
  static final Metric SHARD_RECORDS =
      new Metric("kinesis_shard_lag_records", "Unprocessed records of an application in one shard");
  static final Metric SHARD_SECONDS =
      new Metric("kinesis_shard_lag_seconds", "The age of the oldest of them");
  static final Metric RATIO =
      new Metric(
          "kinesis_application_lag_ratio",
          "How far an application is behind, divided by the stream's retention period");

  public static final List<AlertRule> ALERTS =
      List.of(
          new AlertRule(
              "TernApplicationBehind",
              RATIO,
              0.5,
              5,
              "stream {stream}",
              "Application {application} is behind by more than half the retention period of stream {stream}.",
              "Check that the application is running. Extend the stream's retention before its unprocessed records expire."));

  private LagMetric() {}
}
