package io.tern.node.destinations;

import io.tern.node.metrics.Metric;

/** The metrics of Firehose's destinations. */
final class DestinationMetric {
  static final Metric ERROR_RECORDS =
      new Metric("firehose_error_records", "Records that this node wrote to an error output");

  private DestinationMetric() {}
}
