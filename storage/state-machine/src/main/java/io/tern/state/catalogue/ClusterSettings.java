package io.tern.state.catalogue;

/**
 * What an operator may choose about the whole cluster.
 *
 * @param replicas of each data partition, where there are so many nodes; odd
 * @param leaderZone where leaders should be, empty for anywhere
 * @param partitions changed only by the command AddPartitions
 */
public record ClusterSettings(int replicas, String leaderZone, PartitionChoice partitions) {
  public static final ClusterSettings DEFAULT = new ClusterSettings(3, "");

  /** Without a choice about partitions. */
  public ClusterSettings(int replicas, String leaderZone) {
    this(replicas, leaderZone, PartitionChoice.UNDECIDED);
  }

  ClusterSettings with(PartitionChoice choice) {
    return new ClusterSettings(replicas, leaderZone, choice);
  }
}
