package io.tern.node.alarms;

import io.tern.node.metricmath.Queries;
import io.tern.proto.cloudwatch.MetricAlarm;
import java.util.stream.Stream;

/** The operators with which an alarm compares a value and its threshold. */
public enum Comparison {
  AT_LEAST("GreaterThanOrEqualToThreshold", "greater than or equal to"),
  ABOVE("GreaterThanThreshold", "greater than"),
  BELOW("LessThanThreshold", "less than"),
  AT_MOST("LessThanOrEqualToThreshold", "less than or equal to");

  private final String text;
  private final String phrase;

  Comparison(String text, String phrase) {
    this.text = text;
    this.phrase = phrase;
  }

  /** AWS's other operators compare with a band. */
  public static Comparison of(MetricAlarm settings) {
    return Stream.of(values())
        .filter(each -> each.text.equals(settings.getComparisonOperator()))
        .findFirst()
        .orElseThrow(() -> Queries.invalid("Tern does not support anomaly detection."));
  }

  String phrase() {
    return phrase;
  }

  String symbol() {
    return switch (this) {
      case AT_LEAST -> ">=";
      case ABOVE -> ">";
      case BELOW -> "<";
      case AT_MOST -> "<=";
    };
  }

  boolean holds(double value, double threshold) {
    return switch (this) {
      case AT_LEAST -> value >= threshold;
      case ABOVE -> value > threshold;
      case BELOW -> value < threshold;
      case AT_MOST -> value <= threshold;
    };
  }
}
