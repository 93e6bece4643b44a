package io.tern.chaos.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a fault excuses when availability is judged.
 *
 * @param unhealthy nodes that do not count towards a majority
 */
public record Impact(List<String> unhealthy) {
  static final Impact NONE = new Impact(List.of());

  /**
   * The nodes that must serve during all of these faults; none without a healthy majority.
   *
   * @param zones the zone of each node
   */
  public static List<String> mustServe(Map<String, String> zones, List<Impact> impacts) {
    List<String> healthy = new ArrayList<>(zones.keySet());
    impacts.forEach(impact -> healthy.removeAll(impact.unhealthy()));
    // A partition has one replica in each of three zones, however many nodes there are.
    long hitZones =
        zones.keySet().stream()
            .filter(node -> !healthy.contains(node))
            .map(zones::get)
            .distinct()
            .count();
    return hitZones > 1 ? List.of() : healthy;
  }
}
