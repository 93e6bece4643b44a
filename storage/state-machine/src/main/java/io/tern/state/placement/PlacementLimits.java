package io.tern.state.placement;

import io.tern.state.PartitionId;
import io.tern.state.catalogue.NodeDefinition;
import io.tern.state.catalogue.NodeState;
import io.tern.state.catalogue.PeerId;
import io.tern.state.limits.ClusterLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * How boldly {@link PlacementPlanner} plans.
 *
 * @param moves partitions of the cluster that may be moved at once, each by one replica
 * @param graceMillis for how long a node may be away before its replicas are made anew elsewhere
 * @param catalogueVoters replicas of the catalogue, where there are so many nodes
 * @param nodeReplicas replicas of data partitions on a node that has not reported its capacity
 */
public record PlacementLimits(int moves, long graceMillis, int catalogueVoters, int nodeReplicas) {
  public static final PlacementLimits DEFAULT =
      new PlacementLimits(
          ClusterLimits.REPLICA_MOVES,
          ClusterLimits.NODE_GRACE_MILLIS,
          ClusterLimits.CATALOGUE_VOTERS,
          ClusterLimits.NODE_REPLICAS);

  /** The replicas of data partitions that the node takes. */
  int replicasOf(ClusterView view, PeerId node) {
    NodeCapacity capacity = view.capacities().get(node);
    return capacity == null ? nodeReplicas : capacity.replicas();
  }

  /** The most data partitions that the heaps of the active nodes allow. */
  public int mostPartitions(ClusterView view) {
    return partitions(view, active(view).toList(), node -> replicasOf(view, node));
  }

  /**
   * The data partitions of a cluster that follows its nodes: one for each node, as far as the zones
   * are even. Every node could hold them all, so the cluster can shrink to three nodes again.
   */
  public int automaticPartitions(ClusterView view) {
    List<NodeDefinition> nodes =
        active(view).filter(node -> view.health().isHere(node.peer())).toList();
    int share = Math.min(nodes.size(), view.settings().replicas());
    int smallest = active(view).mapToInt(node -> replicasOf(view, node.peer())).min().orElse(0);
    return Math.min(smallest, partitions(view, nodes, _ -> share));
  }

  private static Stream<NodeDefinition> active(ClusterView view) {
    return view.nodes().stream().filter(node -> node.state() == NodeState.ACTIVE);
  }

  /**
   * The partitions whose replicas fit on the nodes, when those of each are spread over the zones.
   */
  private static int partitions(
      ClusterView view, List<NodeDefinition> nodes, ToIntFunction<PeerId> takes) {
    SortedMap<String, List<Integer>> zones = new TreeMap<>();
    for (NodeDefinition node : nodes) {
      zones.computeIfAbsent(node.zone(), _ -> new ArrayList<>()).add(takes.applyAsInt(node.peer()));
    }
    int each = Math.clamp(nodes.size(), 1, view.settings().replicas());
    int inZone = Math.ceilDiv(each, Math.max(1, zones.size()));
    int partitions = 0;
    while (partitions < ClusterLimits.PARTITIONS
        && room(zones.values(), inZone, partitions + 1) >= each * (partitions + 1)) {
      partitions++;
    }
    return partitions;
  }

  /** How many replicas a partition should have among so many nodes, with that setting for data. */
  public int desired(PartitionId partition, int replicas, int members) {
    if (!partition.isCatalogue()) {
      return Math.min(replicas, members);
    }
    int voters = Math.min(catalogueVoters, members);
    // A fourth voter survives no more failures than three, and makes a majority larger.
    return voters > 2 && voters % 2 == 0 ? voters - 1 : voters;
  }

  /** Replicas of so many partitions that the nodes can take. */
  private static int room(Collection<List<Integer>> zones, int inZone, int partitions) {
    return zones.stream()
        .mapToInt(nodes ->
            Math.min(
                nodes.stream().mapToInt(takes -> Math.min(takes, partitions)).sum(),
                partitions * inZone))
        .sum();
  }
}
