package io.tern.node.metrics;

/** The name and help text of a metric. A service declares its own as {@link Metric}s. */
public interface MetricName {
  /** As it is registered; Prometheus adds {@code _total} to a counter's. */
  String text();

  String description();
}
