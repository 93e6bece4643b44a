package io.tern.node.metricmath;

import io.tern.node.metricstore.MetricLimits;

/** A mistake in an expression. {@link Queries} adds the id of its query. */
final class BadExpression extends RuntimeException {
  private static final long serialVersionUID = 1;

  BadExpression(String message) {
    super(message);
  }

  static BadExpression tooDeep() {
    return new BadExpression(
        "It is nested more than " + MetricLimits.EXPRESSION_DEPTH + " levels deep");
  }
}
