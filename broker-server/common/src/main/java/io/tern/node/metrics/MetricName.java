package io.tern.node.metrics;

import io.tern.node.metrics.ResourceMeters.Kind;
import io.tern.node.metrics.ResourceMeters.Value;

/** The name and help text of a metric. A service declares its own as {@link Metric}s. */
public interface MetricName {
  /** As it is registered; Prometheus adds {@code _total} to a counter's. */
  String text();

  String description();

  /** For a reading: see {@link Kind}. */
  default Value count(long increase) {
    return new Value(this, Kind.COUNT, (double) increase);
  }

  default Value sum(long number) {
    return new Value(this, Kind.SUM, (double) number);
  }

  default Value max(double number) {
    return new Value(this, Kind.MAX, number);
  }
}
