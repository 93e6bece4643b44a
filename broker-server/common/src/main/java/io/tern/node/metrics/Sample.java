package io.tern.node.metrics;

import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/** What one series of a meter says at a moment; of a timer, how much it has counted. */
public record Sample(MetricName name, Map<String, String> labels, double value) {
  /** The values of one meter among these samples. */
  public static DoubleStream values(List<Sample> samples, MetricName name) {
    return samples.stream().filter(sample -> sample.name().equals(name)).mapToDouble(Sample::value);
  }

  /** Empty where it has no such label. */
  public String label(String key) {
    return labels.getOrDefault(key, "");
  }
}
