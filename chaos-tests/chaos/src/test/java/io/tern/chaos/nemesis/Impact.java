package io.tern.chaos.nemesis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * What a fault excuses when availability is judged.
 *
 * @param unhealthy nodes that do not count towards a majority
 * @param excused nodes that count, but may be unable to reach a leader
 */
public record Impact(List<String> unhealthy, List<String> excused) {
  static final Impact NONE = new Impact(List.of(), List.of());

  /** The nodes that must serve during all of these faults; none without a healthy majority. */
  public static List<String> mustServe(Collection<String> nodes, List<Impact> impacts) {
    List<String> healthy = new ArrayList<>(nodes);
    impacts.forEach(impact -> healthy.removeAll(impact.unhealthy()));
    // A partition has three replicas however many nodes there are.
    if (nodes.size() - healthy.size() > 1) {
      return List.of();
    }
    impacts.forEach(impact -> healthy.removeAll(impact.excused()));
    return healthy;
  }
}
