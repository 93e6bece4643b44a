package io.tern.node.cluster;

import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftFailure;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.NodeState;
import io.tern.state.catalogue.PeerId;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.HealthLimits;
import io.tern.state.placement.ClusterHealth;
import io.tern.state.placement.ClusterHealth.ReplicaOf;
import io.tern.state.placement.ClusterView;
import io.tern.state.placement.LeaderPlan;
import io.tern.state.placement.LeaderPlan.Transfer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands leaderships over as {@link LeaderPlan} says, one at a time. Each costs its partition a
 * short wait, so evening out waits until the cluster is calm, and leaves a partition alone for a
 * while after. The controller calls it in each round.
 */
final class LeaderBalancer {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderBalancer.class);

  private final ReplicaWork work;
  private final Supplier<Set<String>> unfit;
  private final Supplier<CompletableFuture<Long>> probeDisk;
  private final WallClock clock;
  private final Runnable ended;
  private final TreeMap<PartitionId, Long> movedNanos = new TreeMap<>();

  /** Nodes that were absent and have not caught up since. */
  private final TreeSet<PeerId> returning = new TreeSet<>();

  private SortedMap<PartitionId, PeerId> leaders = new TreeMap<>();
  private long unrestNanos;
  private List<PeerId> lastAbsent = List.of();
  private long restartOverNanos;
  private @Nullable CompletableFuture<Long> diskMillis;
  private @Nullable Transfer transfer;
  private CompletableFuture<Void> transferring = CompletableFuture.completedFuture(null);

  LeaderBalancer(Controller.Ports ports, Runnable ended) {
    this.work = ports.work();
    this.unfit = ports.unfit();
    this.probeDisk = ports.probeDisk();
    this.clock = ports.clock();
    this.ended = ended;
    this.unrestNanos = clock.monotonicNanos();
    this.restartOverNanos = unrestNanos;
  }

  /**
   * Begins the next transfer if it is time. Returns at once.
   *
   * @param absent nodes that are away, stop or start; a quick restart is never silent for long
   */
  void round(ClusterView view, SortedMap<PartitionId, PeerId> now, List<PeerId> absent) {
    if (!transferring.isDone()) {
      return;
    }
    noteElections(now);
    noteRestarts(view, absent);
    Optional<Transfer> next = LeaderPlan.next(withoutUnfit(view), now);
    if (next.isPresent() && isTimely(view, next.get())) {
      begin(next.get());
    }
    if (diskMillis != null && next.isEmpty() && diskMillis.isDone()) {
      diskMillis = null;
    }
  }

  /** The plan leaves those nodes alone. Their own watchdogs hand over what they lead. */
  private ClusterView withoutUnfit(ClusterView view) {
    TreeMap<PeerId, Long> awayMillis = new TreeMap<>(view.health().awayMillis());
    Set<String> avoided = unfit.get();
    awayMillis.keySet().removeIf(peer -> avoided.contains(peer.text()));
    return new ClusterView(
        view.nodes(),
        view.placements(),
        view.settings(),
        new ClusterHealth(awayMillis, view.health().behind()),
        view.weights(),
        view.capacities());
  }

  /** Any leader that is not where this class has put it means that something happens. */
  private void noteElections(SortedMap<PartitionId, PeerId> now) {
    TreeMap<PartitionId, PeerId> expected = new TreeMap<>(leaders);
    TreeMap<PartitionId, PeerId> seen = new TreeMap<>(now);
    Transfer last = transfer;
    if (last != null) {
      PeerId leads = now.get(last.partition());
      if (leads == null || leads.equals(last.from())) {
        // Older answers still name the former leader, and the new one is not ready at once.
        expected.remove(last.partition());
        seen.remove(last.partition());
      } else {
        expected.put(last.partition(), last.to());
        transfer = null;
      }
    }
    if (!expected.equals(seen)) {
      unrestNanos = clock.monotonicNanos();
    }
    leaders = new TreeMap<>(now);
  }

  /** In a rolling restart each node hands over what it leads anyway. */
  private void noteRestarts(ClusterView view, List<PeerId> now) {
    returning.addAll(now);
    List<PeerId> behind = view.health().behind().stream().map(ReplicaOf::peer).toList();
    boolean caughtUp = returning.removeIf(peer -> !now.contains(peer) && !behind.contains(peer));
    if (caughtUp || !now.equals(lastAbsent)) {
      lastAbsent = now;
      restartOverNanos =
          clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(ClusterLimits.RESTART_MILLIS);
    }
  }

  private boolean isTimely(ClusterView view, Transfer next) {
    long now = clock.monotonicNanos();
    Long moved = movedNanos.get(next.partition());
    boolean rests = moved != null && millisSince(moved, now) < ClusterLimits.LEADER_REST_MILLIS;
    boolean leaves =
        view.nodes().stream()
            .anyMatch(node -> node.peer().equals(next.from()) && node.state() != NodeState.ACTIVE);
    boolean calm =
        millisSince(unrestNanos, now) >= ClusterLimits.CALM_MILLIS && now - restartOverNanos >= 0;
    return !rests && (leaves || (calm && isDiskFast()));
  }

  /**
   * If all disks are slow, no node is unfit, but an election takes many seconds. This node's disk
   * stands for all, and is probed before each transfer. The answer is no until the probe has ended.
   */
  private boolean isDiskFast() {
    if (diskMillis == null) {
      diskMillis = probeDisk.get();
      var _ = diskMillis.thenRun(ended);
    }
    if (!diskMillis.isDone()) {
      return false;
    }
    boolean isFast =
        diskMillis.exceptionally(_ -> Long.MAX_VALUE).join() < HealthLimits.SLOW_MILLIS;
    diskMillis = null;
    if (!isFast) {
      unrestNanos = clock.monotonicNanos();
    }
    return isFast;
  }

  private static long millisSince(long then, long now) {
    return TimeUnit.NANOSECONDS.toMillis(now - then);
  }

  private void begin(Transfer next) {
    LOG.info("transfer begun {}", fields(next));
    transfer = next;
    movedNanos.put(next.partition(), clock.monotonicNanos());
    transferring =
        work.transfer(next.partition(), next.from(), next.to())
            .handle((_, failure) -> {
              if (failure == null) {
                LOG.info("transfer ended {}", fields(next));
              } else {
                LOG.warn(
                    "transfer failed {} reason={}",
                    fields(next),
                    RaftFailure.causeOf(failure).getMessage());
              }
              return null;
            });
    var _ = transferring.whenComplete((_, _) -> ended.run());
  }

  private static String fields(Transfer transfer) {
    return "partition=%d from=%s to=%s"
        .formatted(transfer.partition().number(), transfer.from().text(), transfer.to().text());
  }
}
