package io.tern.state.placement;

import io.tern.state.PartitionId;
import io.tern.state.catalogue.PeerId;
import io.tern.state.placement.EvenLoads.Link;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The sum of the weights of the partitions that each node holds, or leads. Every move of a weight
 * that it proposes or allows brings two nodes closer together, so moving comes to an end.
 */
final class NodeWeights {
  /** A move is proposed only if two nodes differ by more than this multiple of its weight. */
  private static final double WORTHWHILE = 1.25;

  private final SortedMap<PartitionId, Long> weights;
  private final SortedMap<PeerId, Long> sums = new TreeMap<>();

  NodeWeights(ClusterView view) {
    this.weights = view.weights();
  }

  /** Adds the partition to a node with 1, and removes it with -1. */
  void count(PartitionId partition, PeerId node, int sign) {
    sums.merge(node, sign * weight(partition), Long::sum);
  }

  boolean isQuiet(PartitionId partition) {
    return weight(partition) == 0;
  }

  /** Whether a move that evens out the counts does no harm to the balance of the load. */
  boolean allows(Link move) {
    return isQuiet(move.partition()) || gap(move) > weight(move.partition());
  }

  /** The move that evens out the load most, if any is worth its cost. */
  Optional<Link> best(Stream<Link> possible) {
    return possible
        .filter(
            move -> !isQuiet(move.partition()) && gap(move) > WORTHWHILE * weight(move.partition()))
        .max(
            Comparator.comparingLong(
                move -> weight(move.partition()) * (gap(move) - weight(move.partition()))));
  }

  private long gap(Link move) {
    return sums.getOrDefault(move.from(), 0L) - sums.getOrDefault(move.to(), 0L);
  }

  private long weight(PartitionId partition) {
    return weights.getOrDefault(partition, 0L);
  }
}
