package io.tern.node.metrics;

/** A metric that a service declares. */
public record Metric(String text, String description) implements MetricName {}
