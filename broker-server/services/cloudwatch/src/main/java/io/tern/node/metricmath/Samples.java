package io.tern.node.metricmath;

import io.tern.proto.metrics.Aggregate;
import io.tern.protocols.TernException;
import java.util.List;

/** The statistics of some samples. */
public record Samples(double count, double sum, double minimum, double maximum) {
  private static final List<String> STATISTICS =
      List.of("SampleCount", "Average", "Sum", "Minimum", "Maximum");

  public static Samples of(double value) {
    return new Samples(1, value, value, value);
  }

  public static Samples of(Aggregate stored) {
    return new Samples(
        stored.getCount(), stored.getSum(), stored.getMinimum(), stored.getMaximum());
  }

  public Samples plus(Samples other) {
    return new Samples(
        count + other.count,
        sum + other.sum,
        Math.min(minimum, other.minimum),
        Math.max(maximum, other.maximum));
  }

  /** Throws unless Tern has that statistic. */
  public static void check(String statistic) {
    if (!STATISTICS.contains(statistic)) {
      throw unsupported(statistic);
    }
  }

  public static TernException unsupported(String statistic) {
    return Queries.invalid(
        "Tern does not support the statistic %s. It keeps no percentiles, only %s."
            .formatted(statistic, String.join(", ", STATISTICS)));
  }

  public double get(String statistic) {
    return switch (statistic) {
      case "SampleCount" -> count;
      case "Average" -> sum / count;
      case "Sum" -> sum;
      case "Minimum" -> minimum;
      case "Maximum" -> maximum;
      default -> throw unsupported(statistic);
    };
  }
}
