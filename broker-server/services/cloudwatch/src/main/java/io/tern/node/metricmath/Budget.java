package io.tern.node.metricmath;

import io.tern.node.metricstore.MetricLimits;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;

/** Bounds the memory and the time of one request, or of one evaluation of an alarm. */
public final class Budget {
  /** A ValidationError after which a shorter time range may succeed. */
  static final class Exceeded extends TernException {
    private static final long serialVersionUID = 1;

    Exceeded() {
      super(
          ErrorCode.VALIDATION_EXCEPTION,
          "The request needs too much data. Ask for fewer metrics, a shorter time range or a longer period.");
    }
  }

  private long points;
  private long steps;

  /** Counts points that stay in memory. */
  public void hold(long more) {
    points += more;
    if (points > MetricLimits.REQUEST_POINTS) {
      throw new Exceeded();
    }
  }

  /** Counts work. A step is about one comparison of names. */
  public void spend(long more) {
    steps += more;
    if (steps > MetricLimits.REQUEST_STEPS) {
      throw new Exceeded();
    }
  }

  /** Whether the work so far has taken more than a few milliseconds. */
  public boolean isCostly() {
    return steps > MetricLimits.REQUEST_STEPS / 1_000;
  }

  /** A series takes several times its final memory while it is being built. */
  public static void checkLength(long seriesPoints) {
    if (seriesPoints > MetricLimits.PAGE_POINTS) {
      throw new Exceeded();
    }
  }

  /** The larger of the used fractions of memory and of time. */
  double used() {
    return Math.max(
        (double) points / MetricLimits.REQUEST_POINTS, (double) steps / MetricLimits.REQUEST_STEPS);
  }
}
