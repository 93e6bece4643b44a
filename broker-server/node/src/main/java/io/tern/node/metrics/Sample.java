package io.tern.node.metrics;

import java.util.Map;

/** What one series of a meter says at a moment; of a timer, how much it has counted. */
public record Sample(MeterName name, Map<String, String> labels, double value) {

  /** Empty where it has no such label. */
  public String label(String key) {
    return labels.getOrDefault(key, "");
  }
}
