package io.tern.chaos.nemesis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * What a fault excuses when availability is judged.
 *
 * @param unhealthy nodes that do not count towards a majority
 */
public record Impact(List<String> unhealthy) {
  static final Impact NONE = new Impact(List.of());

  /** The nodes that must serve during all of these faults; none without a healthy majority. */
  public static List<String> mustServe(Collection<String> nodes, List<Impact> impacts) {
    List<String> healthy = new ArrayList<>(nodes);
    impacts.forEach(impact -> healthy.removeAll(impact.unhealthy()));
    // A partition has three replicas however many nodes there are.
    return nodes.size() - healthy.size() > 1 ? List.of() : healthy;
  }
}
