package io.tern.node.mappings;

import io.tern.node.metrics.Metric;
import io.tern.node.service.AlertRule;
import java.util.List;

/** The metrics and the alert of mappings. */
public final class MappingMetric {
  static final Metric CALLS = new Metric("lambda_mapping_calls", "Calls of a mapping's function");
  static final Metric FAILED_CALLS =
      new Metric("lambda_mapping_failed_calls", "Calls in which at least one record failed");
  static final Metric PROCESSED =
      new Metric(
          "lambda_mapping_processed_records", "Messages and records that a function processed");
  static final Metric FILTERED =
      new Metric("lambda_mapping_filtered_records", "Messages and records that matched no filter");
  static final Metric REPORTED =
      new Metric(
          "lambda_mapping_on_failure_records",
          "Records of a stream that were reported to the failure destination");
  static final Metric DROPPED =
      new Metric(
          "lambda_mapping_dropped_records",
          "Records of a stream that expired, or were given up without a failure destination");
  static final Metric RECORDS_BEHIND =
      new Metric("lambda_mapping_records_behind", "Records of a stream that are not processed yet");
  static final Metric ITERATOR_AGE =
      new Metric(
          "lambda_mapping_iterator_age_seconds",
          "Age of the oldest record of a stream that is not processed yet");

  static final List<Metric> COUNTERS =
      List.of(CALLS, FAILED_CALLS, PROCESSED, FILTERED, REPORTED, DROPPED);
  static final Metric FAILING =
      new Metric(
          "lambda_mapping_failing",
          "1 while the last call of an enabled mapping has failed, or its source cannot be read");

  public static final List<AlertRule> ALERTS =
      List.of(
          new AlertRule(
              "TernMappingFailing",
              FAILING,
              0,
              5,
              "mapping {mapping}",
              "Event source mapping {mapping} keeps failing.",
              "Run \"tern mapping describe\" with its UUID to see the last error, and check the function."));

  private MappingMetric() {}
}
