package io.tern.node.streams;

import io.tern.proto.streams.ShardDefinition;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Plans the splits and merges that leave a stream with a number of equally wide shards. Shards are
 * first split at the new boundaries, and the pieces between two boundaries are then merged.
 */
public final class UniformScaling {
  /** Boundaries are rounded down, so those of 3 and of 6 shards differ by a few hash keys. */
  private static final BigInteger ROUNDING = BigInteger.ONE.shiftLeft(32);

  private UniformScaling() {}

  /**
   * Adds the plan. A shard that already has the right range stays open.
   *
   * @param open the open shards in the order of their hash keys
   */
  public static void plan(Lineage lineage, List<ShardDefinition> open, int target) {
    NavigableSet<BigInteger> boundaries = boundaries(open, target);
    List<ShardDefinition> pieces = new ArrayList<>();
    for (ShardDefinition shard : open) {
      NavigableSet<BigInteger> inside =
          boundaries.subSet(Lineage.first(shard), false, Lineage.last(shard), true);
      split(lineage, shard, List.copyOf(inside), pieces);
    }
    int from = 0;
    for (int end = 1; end <= pieces.size(); end++) {
      if (end == pieces.size() || boundaries.contains(Lineage.first(pieces.get(end)))) {
        merge(lineage, pieces.subList(from, end));
        from = end;
      }
    }
  }

  /** The first hash keys of all new shards but the lowest. */
  private static NavigableSet<BigInteger> boundaries(List<ShardDefinition> open, int target) {
    NavigableSet<BigInteger> present = new TreeSet<>(open.stream().map(Lineage::first).toList());
    BigInteger width = HashKey.COUNT.divide(BigInteger.valueOf(target));
    NavigableSet<BigInteger> boundaries = new TreeSet<>();
    for (int i = 1; i < target; i++) {
      BigInteger exact = width.multiply(BigInteger.valueOf(i));
      SortedSet<BigInteger> near = present.subSet(exact.subtract(ROUNDING), exact.add(ROUNDING));
      boundaries.add(near.isEmpty() ? exact : near.first());
    }
    return boundaries;
  }

  /** Halving keeps the generations few, and consumers must read them one after the other. */
  private static void split(
      Lineage lineage, ShardDefinition shard, List<BigInteger> at, List<ShardDefinition> pieces) {
    if (at.isEmpty()) {
      pieces.add(shard);
      return;
    }
    int middle = at.size() / 2;
    List<ShardDefinition> children = lineage.split(shard, at.get(middle));
    split(lineage, children.getFirst(), at.subList(0, middle), pieces);
    split(lineage, children.getLast(), at.subList(middle + 1, at.size()), pieces);
  }

  private static ShardDefinition merge(Lineage lineage, List<ShardDefinition> neighbours) {
    int middle = neighbours.size() / 2;
    return middle == 0
        ? neighbours.getFirst()
        : lineage.merge(
            merge(lineage, neighbours.subList(0, middle)),
            merge(lineage, neighbours.subList(middle, neighbours.size())));
  }
}
