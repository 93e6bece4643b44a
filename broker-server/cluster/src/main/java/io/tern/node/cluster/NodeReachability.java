package io.tern.node.cluster;

import io.tern.node.catalogue.KnownCluster;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.AdmissionControl;
import io.tern.node.raft.ReplicaStatus;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.NodeDefinition;
import io.tern.state.catalogue.PeerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Shows in the metrics how many nodes there are and how many of them answer this one. Each node
 * asks for itself: whoever is left can then tell of the others, also without a leader. The node
 * calls {@link #look} every few seconds.
 *
 * <p>The {@link Controller} has a watch of its own: it moves replicas by what it hears, so it takes
 * no answer from before its term.
 */
public final class NodeReachability {
  private final PeerId self;
  private final Supplier<KnownCluster> cluster;
  private final Supplier<List<ReplicaStatus>> own;
  private final NodeMonitor watch;
  private final ReplicaGuard guard;
  private final WallClock clock;
  private volatile Map<PeerId, NodeMonitor.Heard> heard = Map.of();
  private volatile Counts counts = new Counts(0, 0);

  /** Of one look, so that they fit together. */
  private record Counts(int known, int reached) {}

  /**
   * Nobody is asked yet.
   *
   * @param replicas those of this node
   * @param admission told of each partition that this node leads whether it takes new messages
   */
  public NodeReachability(
      String self,
      Supplier<KnownCluster> cluster,
      ReplicaWork work,
      WallClock clock,
      Supplier<List<ReplicaStatus>> replicas,
      BiConsumer<PartitionId, AdmissionControl.State> admission) {
    this.self = new PeerId(self);
    this.cluster = cluster;
    this.own = replicas;
    this.clock = clock;
    this.watch = new NodeMonitor(work, clock);
    this.guard = new ReplicaGuard(this.self, replicas, admission);
  }

  /** Gives the metrics what the last look has found; reading them asks nobody. */
  public void show(NodeMetrics metrics) {
    metrics.gauge(MeterName.NODES_KNOWN, this::known);
    metrics.gauge(MeterName.NODES_REACHED, this::reached);
    metrics.gauge(MeterName.REPLICAS_DIFFERING, guard::differing);
  }

  /** Takes the answers that have come and asks again; never waits. */
  public void look() {
    List<PeerId> nodes =
        cluster.get().membership().nodes().stream()
            .filter(node -> !node.state().isGone())
            .map(NodeDefinition::peer)
            .toList();
    List<PeerId> others = nodes.stream().filter(peer -> !peer.equals(self)).toList();
    watch.look(others.isEmpty() ? otherVoters() : others);
    heard = watch.heard();
    guard.look(watch::replicas);
    int here = nodes.size() - others.size();
    counts = new Counts(nodes.size(), here + (others.isEmpty() ? 0 : watch.here().size()));
  }

  /** A catalogue that has been stalled since the start names no node, but Raft knows its voters. */
  private List<PeerId> otherVoters() {
    return own.get().stream()
        .flatMap(replica -> replica.voters().stream())
        .distinct()
        .map(PeerId::new)
        .filter(peer -> !peer.equals(self))
        .toList();
  }

  /** What another node said at the last look; empty when it was silent. */
  public Optional<List<ReplicaStatus>> replicas(PeerId peer) {
    return Optional.ofNullable(heard.get(peer))
        .filter(NodeMonitor.Heard::answers)
        .map(NodeMonitor.Heard::replicas);
  }

  /** The replicas of a partition, by peer, on those of the given nodes that have answered. */
  public Map<String, ReplicaStatus> replicas(PartitionId partition, Predicate<PeerId> nodes) {
    Map<String, ReplicaStatus> found = new HashMap<>();
    for (PeerId peer : heard.keySet().stream().filter(nodes).toList()) {
      replicas(peer).orElse(List.of()).stream()
          .filter(replica -> replica.partition().equals(partition))
          .forEach(replica -> found.put(peer.text(), replica));
    }
    return found;
  }

  /** Whether the other nodes were asked, and none has led that partition at the last look. */
  public boolean isLedByNoOther(PartitionId partition) {
    return (reached() > 1 || known() == 1)
        && roles(partition).noneMatch(ReplicaStatus.Role.LEADER::equals);
  }

  /** Whether all nodes answered the last look, and no other had an intact replica. */
  public boolean isIntactOnNoOther(PartitionId partition) {
    return known() > 0
        && reached() == known()
        && roles(partition).allMatch(ReplicaStatus.Role.HEALING::equals);
  }

  private Stream<ReplicaStatus.Role> roles(PartitionId partition) {
    return heard.values().stream()
        .filter(NodeMonitor.Heard::answers)
        .flatMap(node -> node.replicas().stream())
        .filter(replica -> replica.partition().equals(partition))
        .map(ReplicaStatus::role);
  }

  /** For how long no look has found an answer of that node. */
  public long unheardMillis(PeerId peer) {
    NodeMonitor.Heard last = heard.get(peer);
    return last == null
        ? 0
        : TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - last.sinceNanos());
  }

  public int known() {
    return counts.known();
  }

  int reached() {
    return counts.reached();
  }
}
