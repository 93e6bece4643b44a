package io.tern.node.backup;

import io.tern.node.config.HeapBudget;
import io.tern.node.config.Member;
import io.tern.state.PartitionId;
import io.tern.state.limits.ClusterLimits;
import io.tern.support.CommandFailure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Which founders of a restored cluster begin with each data partition. Every founder computes the
 * same from the names and zones of the members and from the backup. Used by {@link Restore}.
 */
final class FirstPlacement {
  private final List<Member> members;
  private final int replicas;
  private final Map<Integer, List<Member>> holders = new HashMap<>();

  /**
   * Spreads each partition over the zones, gives the nodes equally many, and among equals gives the
   * larger partition to the emptier node. It also places those that a replayed log may add.
   *
   * @param members none if they are unknown, and then each node has every partition
   * @param partitionBytes the size of each data partition in the backup, from partition 1 on
   */
  FirstPlacement(List<Member> members, int replicas, List<Long> partitionBytes) {
    this.members = members.stream().sorted(Member.BY_NAME).toList();
    this.replicas = Math.min(replicas, members.size());
    long[] bytes = new long[ClusterLimits.PARTITIONS + 1];
    IntStream.range(0, partitionBytes.size()).forEach(i -> bytes[i + 1] = partitionBytes.get(i));
    Map<Member, Share> shares = new HashMap<>();
    IntStream.rangeClosed(1, ClusterLimits.PARTITIONS)
        .boxed()
        .sorted(Comparator.comparingLong(number -> -bytes[number]))
        .forEachOrdered(number -> holders.put(number, choose(shares, bytes[number])));
  }

  /** What a node has been given so far. */
  private record Share(int replicas, long bytes) {
    static final Share NONE = new Share(0, 0);
  }

  private List<Member> choose(Map<Member, Share> shares, long bytes) {
    List<Member> chosen = new ArrayList<>();
    Comparator<Member> best =
        Comparator.<Member>comparingLong(
                node -> chosen.stream().filter(other -> other.zone().equals(node.zone())).count())
            .thenComparingInt(node -> shares.getOrDefault(node, Share.NONE).replicas())
            .thenComparingLong(node -> shares.getOrDefault(node, Share.NONE).bytes())
            .thenComparing(Member.BY_NAME);
    while (isDivided() && chosen.size() < replicas) {
      Member node = members.stream().filter(each -> !chosen.contains(each)).min(best).orElseThrow();
      Share share = shares.getOrDefault(node, Share.NONE);
      shares.put(node, new Share(share.replicas() + 1, share.bytes() + bytes));
      chosen.add(node);
    }
    return isDivided() ? chosen.stream().sorted(Member.BY_NAME).toList() : members;
  }

  /** Whether a partition has fewer replicas than there are founders. */
  boolean isDivided() {
    return replicas < members.size();
  }

  /** The first members of the partition's group, by name. Every founder has the catalogue. */
  List<Member> holders(PartitionId partition) {
    return holders.getOrDefault(partition.number(), members);
  }

  boolean holds(String nodeId, PartitionId partition) {
    return !isDivided() || holders(partition).stream().anyMatch(node -> node.id().equals(nodeId));
  }

  /**
   * Refuses so many data partitions if any founder would get more replicas than it can hold.
   *
   * @param heap of the restoring process, which stands for that of every founder
   */
  void requireRoom(int dataPartitions, HeapBudget heap) {
    for (Member node : members) {
      long held =
          IntStream.rangeClosed(1, dataPartitions)
              .filter(number -> holds(node.id(), new PartitionId(number)))
              .count();
      if (held > heap.replicas()) {
        throw CommandFailure.refused(
            ("too few nodes for the backup's %d data partitions: %s would hold %d, and this heap"
                    + " allows %d; restore into empty data directories with a larger heap (-Xmx in TERN_JAVA_OPTIONS), or on"
                    + " more nodes, spread evenly over the zones")
                .formatted(dataPartitions, node.id(), held, heap.replicas()));
      }
    }
  }

  /** What the placement adds to the cluster's origin, so that founders who disagree notice it. */
  String origin(int dataPartitions) {
    if (!isDivided()) {
      return "";
    }
    List<List<String>> names =
        IntStream.rangeClosed(0, dataPartitions)
            .mapToObj(number ->
                holders(new PartitionId(number)).stream().map(FirstPlacement::identity).toList())
            .toList();
    return ", divided among %d nodes as %s"
        .formatted(
            members.size(),
            UUID.nameUUIDFromBytes(names.toString().getBytes(StandardCharsets.UTF_8)));
  }

  /** The port for clients may be left out of a member list. */
  private static String identity(Member node) {
    return "%s/%s=%s:%d:%d"
        .formatted(node.id(), node.zone(), node.host(), node.peerPort(), node.raftPort());
  }
}
