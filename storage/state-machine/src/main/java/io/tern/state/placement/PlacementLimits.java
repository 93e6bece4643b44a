package io.tern.state.placement;

import io.tern.state.PartitionId;
import io.tern.state.limits.ClusterLimits;
import java.util.Collection;

/**
 * How boldly {@link PlacementPlanner} plans.
 *
 * @param moves partitions of the cluster that may be moved at once, each by one replica
 * @param graceMillis for how long a node may be away before its replicas are made anew elsewhere
 * @param catalogueVoters replicas of the catalogue, where there are so many nodes
 * @param nodeReplicas replicas of data partitions that a node takes
 */
public record PlacementLimits(int moves, long graceMillis, int catalogueVoters, int nodeReplicas) {
  public static final PlacementLimits DEFAULT =
      new PlacementLimits(
          ClusterLimits.REPLICA_MOVES,
          ClusterLimits.NODE_GRACE_MILLIS,
          ClusterLimits.CATALOGUE_VOTERS,
          ClusterLimits.NODE_REPLICAS);

  /**
   * How many data partitions there is room for.
   *
   * @param zones how many nodes each of them has; replicas of one partition are spread over them
   * @param replicas of each partition, where there are so many nodes
   */
  public static int partitions(Collection<Integer> zones, int replicas) {
    int each = Math.min(zones.stream().mapToInt(Integer::intValue).sum(), replicas);
    int inZone = Math.ceilDiv(each, Math.max(1, zones.size()));
    int partitions = 0;
    while (partitions < ClusterLimits.PARTITIONS
        && room(zones, inZone, partitions + 1) >= each * (partitions + 1)) {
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
  private static int room(Collection<Integer> zones, int inZone, int partitions) {
    return zones.stream()
        .mapToInt(nodes ->
            Math.min(nodes * ClusterLimits.NODE_REPLICAS, partitions * Math.min(nodes, inZone)))
        .sum();
  }
}
