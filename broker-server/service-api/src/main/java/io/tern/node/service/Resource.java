package io.tern.node.service;

import io.tern.state.Attributed;
import java.util.Map;

/** One resource of a {@link ResourceType}, as lists and permission checks see it. */
public interface Resource {
  /** For a type that keeps its own storage and has no background work. */
  record Plain(String arn, Map<String, String> tags) implements Resource {}

  /** The same for one that causes traffic in a partition. */
  record WithTraffic(String arn, Map<String, String> tags, Attributed.Source trafficSource)
      implements Resource, Attributed {}

  String arn();

  default Map<String, String> tags() {
    return Map.of();
  }

  /** What people call it: usually the last part of its ARN. */
  default String displayName() {
    String arn = arn();
    return arn.substring(Math.max(arn.lastIndexOf('/'), arn.lastIndexOf(':')) + 1);
  }

  /** Whether it passes a filter by name. An empty filter passes all. */
  default boolean isNamed(String filter) {
    return filter.isEmpty() || displayName().equals(filter);
  }
}
