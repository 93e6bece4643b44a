package io.tern.node.cluster;

import io.tern.node.config.WallClock;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.ReplicaStatus.Role;
import io.tern.proto.cluster.PartitionTraffic;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.Placement;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.placement.ClusterHealth;
import io.tern.state.placement.ClusterHealth.ReplicaOf;
import io.tern.state.placement.NodeCapacity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks every node again and again where its replicas stand, and remembers who answered: the
 * heartbeat of the cluster. Each has one thread that uses it, and it never waits.
 */
final class NodeMonitor {
  private final ReplicaWork work;
  private final WallClock clock;
  private final TreeMap<PeerId, Watched> nodes = new TreeMap<>();

  NodeMonitor(ReplicaWork work, WallClock clock) {
    this.work = work;
    this.clock = clock;
  }

  /** One node: the question on its way, and the last two answers. */
  private static final class Watched {
    private @Nullable CompletableFuture<NodeStatus> question;
    private long askedNanos;
    private boolean heard;
    private @Nullable NodeCapacity capacity;
    private Cores cores = Cores.UNKNOWN;

    /** Of the last answer, or of the first question before there was one. */
    private long sinceNanos;

    private TreeMap<PartitionId, ReplicaStatus> replicas = new TreeMap<>();
    private TreeMap<PartitionId, ReplicaStatus> before = new TreeMap<>();
  }

  /** Takes the answers that have come, asks whoever owes none, forgets all but these. */
  void look(Collection<PeerId> peers) {
    nodes.keySet().retainAll(peers);
    long now = clock.monotonicNanos();
    for (PeerId peer : peers) {
      Watched node = nodes.get(peer);
      if (node == null) {
        node = new Watched();
        node.sinceNanos = now;
        nodes.put(peer, node);
      }
      harvest(node, now);
      if (node.question == null) {
        node.question = work.status(peer);
        node.askedNanos = now;
      }
    }
  }

  private static void harvest(Watched node, long now) {
    CompletableFuture<NodeStatus> question = node.question;
    if (question == null) {
      return;
    }
    if (question.state() == Future.State.SUCCESS) {
      node.heard = true;
      node.sinceNanos = now;
      node.before = node.replicas;
      node.replicas = new TreeMap<>();
      node.capacity = question.resultNow().capacity();
      node.cores = question.resultNow().cores();
      question
          .resultNow()
          .replicas()
          .forEach(replica -> node.replicas.put(replica.partition(), replica));
    }
    if (question.isDone()) {
      node.question = null;
    } else if (millis(now - node.askedNanos) >= ClusterLimits.NODE_SILENCE_MILLIS) {
      question.cancel(false);
      node.question = null;
    }
  }

  /** Whether each node has answered, or had its time to do so: before that nobody is compared. */
  boolean hasWholeView() {
    return nodes.values().stream().allMatch(node -> node.heard || silentMillis(node) > 0);
  }

  /** For how long the node has not answered; 0 for one that does, or has its time to do so. */
  long silentMillis(PeerId peer) {
    Watched node = nodes.get(peer);
    return node == null ? 0 : silentMillis(node);
  }

  private long silentMillis(Watched node) {
    long silent = millis(clock.monotonicNanos() - node.sinceNanos);
    return silent < ClusterLimits.NODE_SILENCE_MILLIS ? 0 : silent;
  }

  ClusterHealth health(Collection<Placement> placements) {
    TreeMap<PeerId, Long> away = new TreeMap<>();
    nodes.forEach((peer, node) -> {
      long silent = silentMillis(node);
      if (node.heard || silent > 0) {
        away.put(peer, silent);
      }
    });
    SortedMap<PartitionId, PeerId> leaders = leaders();
    TreeSet<ReplicaOf> behind = new TreeSet<>();
    for (Placement placement : placements) {
      PeerId leader = leaders.get(placement.partition());
      // What is being created lags behind nothing.
      for (PeerId peer : placement.isBeingCreated() ? List.<PeerId>of() : placement.replicas()) {
        if (!peer.equals(leader) && isBehind(placement.partition(), peer, leader)) {
          behind.add(new ReplicaOf(placement.partition(), peer));
        }
      }
    }
    return new ClusterHealth(away, behind);
  }

  /**
   * Whether a replica lacks something that its leader had committed an answer earlier. A leader
   * itself counts as caught up however busy it is: else load would take leaderships away.
   */
  private boolean isBehind(PartitionId partition, PeerId peer, @Nullable PeerId leader) {
    Watched node = nodes.get(peer);
    if (node == null || !node.heard) {
      return false;
    }
    ReplicaStatus replica = node.replicas.get(partition);
    if (replica == null || isClosed(replica)) {
      return true;
    }
    Watched leading = leader == null ? null : nodes.get(leader);
    ReplicaStatus earlier = leading == null ? null : leading.before.get(partition);
    return earlier != null && replica.appliedIndex() < earlier.commitIndex();
  }

  /** Who leads each partition that has a leader which serves. */
  SortedMap<PartitionId, PeerId> leaders() {
    TreeMap<PartitionId, PeerId> leaders = new TreeMap<>();
    TreeMap<PartitionId, Long> terms = new TreeMap<>();
    nodes.forEach((peer, node) -> {
      if (silentMillis(node) > 0) {
        return;
      }
      for (ReplicaStatus replica : node.replicas.values()) {
        if (replica.role() == Role.LEADER
            && replica.ready()
            && replica.term() > terms.getOrDefault(replica.partition(), -1L)) {
          leaders.put(replica.partition(), peer);
          terms.put(replica.partition(), replica.term());
        }
      }
    });
    return leaders;
  }

  /** The traffic of each data partition that has a leader, as that one reports it. */
  SortedMap<PartitionId, PartitionTraffic> traffic() {
    SortedMap<PartitionId, PartitionTraffic> traffic = new TreeMap<>();
    leaders()
        .forEach((partition, leader) -> {
          ReplicaStatus leading = replicas(partition).get(leader);
          if (leading != null && !partition.isCatalogue()) {
            traffic.put(partition, leading.traffic());
          }
        });
    return traffic;
  }

  SortedMap<PartitionId, Long> loads() {
    SortedMap<PartitionId, Long> loads = new TreeMap<>();
    traffic().forEach((partition, traffic) -> loads.put(partition, traffic.getLoad()));
    return loads;
  }

  Cores cores(@Nullable PeerId peer) {
    Watched node = peer == null ? null : nodes.get(peer);
    return node == null ? Cores.UNKNOWN : node.cores;
  }

  /** The cores of the smallest node that has told them; 0 if none has. */
  int fewestCores() {
    return nodes.values().stream()
        .mapToInt(node -> node.cores.count())
        .filter(count -> count > 0)
        .min()
        .orElse(0);
  }

  /** What each node last reported about its room. */
  SortedMap<PeerId, NodeCapacity> capacities() {
    SortedMap<PeerId, NodeCapacity> capacities = new TreeMap<>();
    nodes.forEach((peer, node) -> {
      if (node.capacity != null) {
        capacities.put(peer, node.capacity);
      }
    });
    return capacities;
  }

  /** Who has a vote in the partition, as its leader says; empty while nobody leads. */
  List<PeerId> voters(PartitionId partition) {
    PeerId leader = leaders().get(partition);
    Watched node = leader == null ? null : nodes.get(leader);
    ReplicaStatus replica = node == null ? null : node.replicas.get(partition);
    return replica == null ? List.of() : replica.voters().stream().map(PeerId::new).toList();
  }

  /**
   * What is known of a node.
   *
   * @param sinceNanos of its last answer, or of the first question before there was one
   */
  record Heard(boolean answers, long sinceNanos, List<ReplicaStatus> replicas) {}

  /** A copy, for other threads. */
  Map<PeerId, Heard> heard() {
    Map<PeerId, Heard> all = new TreeMap<>();
    nodes.forEach((peer, node) ->
        all.put(
            peer,
            new Heard(
                node.heard && silentMillis(node) == 0,
                node.sinceNanos,
                List.copyOf(node.replicas.values()))));
    return all;
  }

  /** Nodes that answer. */
  List<PeerId> here() {
    return nodes.entrySet().stream()
        .filter(node -> node.getValue().heard && silentMillis(node.getValue()) == 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Nodes that are away, or whose replicas are not all open: they stop, or start. */
  List<PeerId> awayOrRestarting() {
    return nodes.entrySet().stream()
        .filter(node -> silentMillis(node.getValue()) > 0 || hasClosedReplicas(node.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean hasClosedReplicas(Watched node) {
    return node.heard
        && (node.replicas.isEmpty()
            || node.replicas.values().stream().anyMatch(NodeMonitor::isClosed));
  }

  private static boolean isClosed(ReplicaStatus replica) {
    return replica.role() == Role.HEALING || replica.role() == Role.STOPPED;
  }

  /** The partition's replicas on the nodes that answer. */
  Map<PeerId, ReplicaStatus> replicas(PartitionId partition) {
    TreeMap<PeerId, ReplicaStatus> found = new TreeMap<>();
    nodes.forEach((peer, node) -> {
      ReplicaStatus replica = node.replicas.get(partition);
      if (replica != null && silentMillis(node) == 0) {
        found.put(peer, replica);
      }
    });
    return found;
  }

  /** Whether the node has said that it has something of the partition. */
  boolean holds(PeerId peer, PartitionId partition) {
    Watched node = nodes.get(peer);
    return node != null && node.replicas.containsKey(partition);
  }

  private static long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }
}
