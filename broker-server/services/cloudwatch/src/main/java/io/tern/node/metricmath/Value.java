package io.tern.node.metricmath;

import java.util.List;

/** The result of an expression. */
sealed interface Value permits Value.Scalar, Value.Text, Value.Array, TimeSeries {
  /** A number. */
  record Scalar(double number) implements Value {}

  /** A string, or a keyword such as REPEAT. */
  record Text(String text) implements Value {}

  /** Several time series. */
  record Array(List<TimeSeries> series) implements Value {}
}
