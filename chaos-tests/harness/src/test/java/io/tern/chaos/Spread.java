package io.tern.chaos;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Whether replicas and leaders are where the controller is to bring them, from what all nodes say.
 * For processes and containers alike. Each answer is a list of what is not so; empty when all is
 * well.
 */
public final class Spread {
  private static final int REPLICAS = 3;
  private static final Set<String> VOTERS = Set.of("leader", "follower");

  /** One node and the replicas that it says it has. */
  public record Holder(String nodeId, String zone, List<ReplicaState> replicas) {}

  private Spread() {}

  /**
   * Each data partition has one replica in each of three zones, and no node has many more of them
   * than another.
   */
  public static List<String> ofReplicas(Collection<Holder> nodes, int partitions) {
    List<String> wrong = new ArrayList<>();
    Map<Integer, Set<String>> zones = new TreeMap<>();
    Map<String, Integer> held = new TreeMap<>();
    for (Holder node : nodes) {
      held.put(node.nodeId(), 0);
      for (ReplicaState replica : node.replicas()) {
        if (replica.partition() == 0 || !VOTERS.contains(replica.role())) {
          continue;
        }
        held.merge(node.nodeId(), 1, Integer::sum);
        if (!zones.computeIfAbsent(replica.partition(), _ -> new TreeSet<>()).add(node.zone())) {
          wrong.add("partition " + replica.partition() + " is twice in " + node.zone());
        }
      }
    }
    if (zones.size() != partitions) {
      wrong.add(partitions + " partitions, and these have replicas: " + zones.keySet());
    }
    zones.forEach((partition, in) -> {
      if (in.size() != REPLICAS) {
        wrong.add("partition " + partition + " is in " + in);
      }
    });
    if (isUneven(held.values())) {
      wrong.add("replicas by node: " + held);
    }
    return wrong;
  }

  /** Each partition has one leader, and no node leads many more data partitions than another. */
  public static List<String> ofLeaders(Collection<Holder> nodes, int partitions) {
    Map<String, Integer> led = new TreeMap<>();
    List<Integer> ofData = new ArrayList<>();
    for (Holder node : nodes) {
      List<ReplicaState> leading = node.replicas().stream().filter(ReplicaState::leads).toList();
      led.put(node.nodeId(), leading.size());
      ofData.add((int) leading.stream().filter(replica -> replica.partition() > 0).count());
    }
    // The catalogue has one too.
    int all = led.values().stream().mapToInt(Integer::intValue).sum();
    return all != partitions + 1 || isUneven(ofData)
        ? List.of("leaders by node: " + led)
        : List.of();
  }

  private static boolean isUneven(Collection<Integer> counts) {
    return Collections.max(counts) - Collections.min(counts) > 1;
  }
}
