package io.tern.node;

import io.tern.node.cluster.NodeReachability;
import io.tern.node.config.WallClock;
import io.tern.node.edge.HealthPages.Health;
import io.tern.node.raft.RaftNode;
import io.tern.state.PartitionId;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Whether the node can serve, and if not, why, in one line. Kept by {@link TernNode}. */
final class NodeHealth {
  private final WallClock clock;

  /** Since when nobody is known to lead a partition. */
  private final Map<PartitionId, Long> leaderlessNanos = new ConcurrentHashMap<>();

  private volatile boolean joined;
  private volatile boolean serving;
  private volatile boolean stopping;

  NodeHealth(WallClock clock) {
    this.clock = clock;
  }

  /** The cluster exists; what is left of the start is the definitions file and the ports. */
  void joined() {
    joined = true;
  }

  /** The AWS port answers. */
  void serving() {
    serving = true;
  }

  void stopping() {
    stopping = true;
  }

  Health now(RaftNode raft, CatchUp catchUp, NodeReachability others) {
    if (stopping) {
      return new Health(false, "stopping");
    }
    if (!serving && joined) {
      return new Health(false, "starting: applying definitions and opening ports");
    }
    if (!serving) {
      String why = raft.isHealing(PartitionId.CATALOGUE) ? "is being healed" : "has no leader yet";
      return new Health(false, "starting: the catalogue " + why);
    }
    List<PartitionId> down =
        raft.partitions().stream()
            .filter(each -> isLeaderless(each, hasLeader(raft, each)))
            .toList();
    if (!down.isEmpty()) {
      String why = raft.isHealing(down.getFirst()) ? " is being healed" : " has no leader";
      boolean servesTheRest =
          raft.partitions().stream().anyMatch(each -> hasLeader(raft, each))
              && catchUp.waitsOnlyFor(down)
              && down.stream().allMatch(each -> isNoBetterElsewhere(each, raft, others));
      return new Health(false, "partition " + down.getFirst().number() + why, servesTheRest);
    }
    return catchUp
        .problem()
        .map(problem -> new Health(false, problem))
        .orElse(new Health(true, "ready"));
  }

  /**
   * A change of leader takes a moment, and requests wait for it: whoever sends nothing to nodes
   * that are not ready would find no node at all then.
   */
  private boolean isLeaderless(PartitionId partition, boolean hasLeader) {
    if (hasLeader) {
      leaderlessNanos.remove(partition);
      return false;
    }
    long now = clock.monotonicNanos();
    Long since = leaderlessNanos.putIfAbsent(partition, now);
    return since != null && now - since >= TimeUnit.MILLISECONDS.toNanos(Limits.ROUTE_MILLIS);
  }

  private static boolean hasLeader(RaftNode raft, PartitionId partition) {
    return raft.knownLeader(partition).filter(leader -> !leader.isEmpty()).isPresent();
  }

  /** A node with a damaged replica stays unready, so that the last good copy cannot be evicted. */
  private static boolean isNoBetterElsewhere(
      PartitionId partition, RaftNode raft, NodeReachability others) {
    return raft.isHealing(partition)
        ? others.isIntactOnNoOther(partition)
        : others.isLedByNoOther(partition);
  }
}
