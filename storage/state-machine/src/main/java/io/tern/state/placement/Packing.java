package io.tern.state.placement;

import io.tern.state.PartitionId;
import io.tern.state.catalogue.NodeState;
import io.tern.state.catalogue.PackedPartitions;
import io.tern.state.catalogue.PeerId;
import io.tern.state.limits.QueueMoveLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Chooses the partitions that queues and topics share: as many as the cores can keep busy. */
public final class Packing {

  private Packing() {}

  /**
   * How many partitions suit the cluster. Every node should hold a replica of one.
   *
   * @param cores of the smallest node
   * @param before the number so far, which stays until the queues are well below its limit
   */
  public static int partitions(ClusterView view, int cores, int queues, int before) {
    int nodes =
        (int) view.nodes().stream().filter(node -> node.state() == NodeState.ACTIVE).count();
    int replicas = Math.clamp(nodes, 1, view.settings().replicas());
    int forCores = cores * nodes / (QueueMoveLimits.CORES_PER_PARTITION * replicas);
    int forQueues =
        Math.clamp(
            before,
            Math.ceilDiv(queues, QueueMoveLimits.QUEUES_PER_PARTITION),
            Math.ceilDiv(2 * queues, QueueMoveLimits.QUEUES_PER_PARTITION));
    return Math.max(Math.max(1, Math.ceilDiv(nodes, replicas)), Math.max(forCores, forQueues));
  }

  /**
   * Keeps the earlier choice as far as it is needed, because topics and FIFO queues cannot follow a
   * change. A further partition is the one that shares the fewest nodes with the others.
   */
  public static PackedPartitions next(
      PackedPartitions before,
      ClusterView view,
      List<PartitionId> existing,
      Collection<PartitionId> avoided,
      int wanted) {
    List<PartitionId> members = new ArrayList<>();
    List<PartitionId> usable = new ArrayList<>();
    List<PartitionId> others = new ArrayList<>(existing);
    others.removeIf(each -> avoided.contains(each) || before.members().contains(each));
    for (PartitionId member : before.members()) {
      if (usable.size() < wanted) {
        members.add(member);
        if (!avoided.contains(member)) {
          usable.add(member);
        }
      }
    }
    while (usable.size() < wanted && !others.isEmpty()) {
      List<PeerId> taken = members.stream().flatMap(each -> nodes(view, each).stream()).toList();
      others.sort(
          Comparator.comparingLong(
                  (PartitionId each) -> taken.stream().filter(nodes(view, each)::contains).count())
              .thenComparing(Comparator.naturalOrder()));
      members.add(others.getFirst());
      usable.add(others.removeFirst());
    }
    return new PackedPartitions(members, members.stream().filter(avoided::contains).toList());
  }

  private static List<PeerId> nodes(ClusterView view, PartitionId partition) {
    return view.placements().get(partition.number()).replicas();
  }
}
