package io.tern.node.service;

import io.tern.node.metrics.MetricName;

/**
 * A warning that the overview shows for each series of a metric that is above a threshold, as the
 * rule of that name in alerts.yaml does. In its subject and sentence, {label} is a label's value.
 *
 * @param minutes how long that must last, or {@link #ON_INCREASE}
 */
public record AlertRule(
    String name,
    MetricName metric,
    double above,
    int minutes,
    String about,
    String sentence,
    String advice) {
  /** For a counter: the warning is shown for ten minutes after it has increased. */
  public static final int ON_INCREASE = -1;
}
