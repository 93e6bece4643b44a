package io.tern.state.placement;

import io.tern.state.PartitionId;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.Placement;
import io.tern.state.limits.LoadLimits;
import io.tern.state.placement.EvenLoads.Link;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How full each node's disk will be once the planned moves have ended; a part of {@link PlanDraft}.
 * A disk that its node has not reported counts as empty.
 */
final class DiskUse {
  private final SortedMap<PeerId, NodeCapacity> capacities;
  private final SortedMap<PartitionId, Long> partitionBytes = new TreeMap<>();
  private final SortedMap<PeerId, Long> usedBytes = new TreeMap<>();

  /** Begins with the files that belong to no replica; {@link #count} adds the replicas. */
  DiskUse(SortedMap<PeerId, NodeCapacity> capacities) {
    this.capacities = capacities;
    capacities.forEach((peer, capacity) -> {
      capacity
          .replicaBytes()
          .forEach((partition, bytes) -> partitionBytes.merge(partition, bytes, Math::max));
      long replicasBytes =
          capacity.replicaBytes().values().stream().mapToLong(Long::longValue).sum();
      usedBytes.put(peer, Math.max(0, capacity.diskBytes() - capacity.freeBytes() - replicasBytes));
    });
  }

  /** Adds the partition to a node with 1, and removes it with -1. */
  void count(PartitionId partition, PeerId node, int sign) {
    usedBytes.merge(node, sign * bytes(partition), Long::sum);
  }

  /** Whether the node's disk can hold a replica of the partition at all. */
  boolean fits(PartitionId partition, PeerId node) {
    return ratioWith(partition, node) <= 1;
  }

  boolean isCrowdedWith(PartitionId partition, PeerId node) {
    return ratioWith(partition, node) > LoadLimits.CROWDED_DISK;
  }

  boolean isCrowded(PeerId node) {
    return ratio(node) > LoadLimits.CROWDED_DISK;
  }

  /** Whether a move for load or count leaves no crowded disk fuller than the source's was. */
  boolean allows(Link move) {
    return !isCrowdedWith(move.partition(), move.to())
        || ratioWith(move.partition(), move.to()) <= ratio(move.from()) + LoadLimits.DISK_TOLERANCE;
  }

  /** The move that relieves the fullest disk best, if any is worth copying the replica. */
  Optional<Link> relief(Stream<Link> possible) {
    return possible
        .filter(move -> isCrowded(move.from()))
        .filter(this::relieves)
        .min(
            Comparator.comparingDouble((Link move) -> -ratio(move.from()))
                .thenComparingDouble(this::fullerAfter));
  }

  /** The partitions with a replica on a crowded disk, while others have clearly more room. */
  List<PartitionId> crowded(List<Placement> placements) {
    SortedMap<PartitionId, Double> fullest = new TreeMap<>();
    for (Placement placement : placements) {
      if (!placement.partition().isCatalogue()) {
        placement
            .target()
            .forEach(peer -> fullest.merge(placement.partition(), ratio(peer), Math::max));
      }
    }
    double least = fullest.values().stream().mapToDouble(Double::doubleValue).min().orElse(0);
    double limit = Math.max(LoadLimits.CROWDED_DISK, least + LoadLimits.DISK_RELIEF);
    return fullest.entrySet().stream()
        .filter(each -> each.getValue() > limit)
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean relieves(Link move) {
    double before = ratio(move.from());
    return before - ratioWith(move.partition(), move.to()) >= LoadLimits.DISK_RELIEF
        && before - ratio(move.from(), -bytes(move.partition())) >= LoadLimits.DISK_LEAST_GAIN;
  }

  private double fullerAfter(Link move) {
    return Math.max(
        ratio(move.from(), -bytes(move.partition())), ratioWith(move.partition(), move.to()));
  }

  private double ratioWith(PartitionId partition, PeerId node) {
    return ratio(node, bytes(partition));
  }

  private double ratio(PeerId node) {
    return ratio(node, 0);
  }

  private double ratio(PeerId node, long moreBytes) {
    NodeCapacity capacity = capacities.get(node);
    return capacity == null || capacity.diskBytes() == 0
        ? 0
        : (usedBytes.getOrDefault(node, 0L) + moreBytes) / (double) capacity.diskBytes();
  }

  private long bytes(PartitionId partition) {
    return partitionBytes.getOrDefault(partition, 0L);
  }
}
