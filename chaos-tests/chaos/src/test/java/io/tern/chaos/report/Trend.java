package io.tern.chaos.report;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One quantity over the time of a soak.
 *
 * @param name with its unit
 * @param mustLevelOff whether a steady rise fails the run
 */
public record Trend(String name, boolean mustLevelOff, List<Sample> samples) {
  /** Smaller changes are noise. */
  private static final double TOLERANCE = 1.05;

  public record Sample(long nanos, double value) {}

  /** The medians of the last three sixths of the run, which faults and checkpoints hardly move. */
  public List<Double> secondHalf() {
    return IntStream.range(3, 6).mapToObj(this::median).toList();
  }

  private double median(int sixth) {
    double[] sorted =
        samples.subList(samples.size() * sixth / 6, samples.size() * (sixth + 1) / 6).stream()
            .mapToDouble(Sample::value)
            .sorted()
            .toArray();
    return sorted.length == 0 ? Double.NaN : sorted[sorted.length / 2];
  }

  public boolean keepsRising() {
    List<Double> medians = secondHalf();
    return medians.get(0) < medians.get(1)
        && medians.get(1) < medians.get(2)
        && medians.get(2) > medians.get(0) * TOLERANCE;
  }

  public String summary() {
    return "%s, second half: %s (%s)"
        .formatted(
            name,
            secondHalf().stream().map(Markup::at).collect(Collectors.joining(", ")),
            keepsRising() ? "rising" : "not rising");
  }
}
