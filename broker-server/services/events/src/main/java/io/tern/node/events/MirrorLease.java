package io.tern.node.events;

import io.tern.node.peers.PeerClient;
import io.tern.node.service.NodeContext;
import io.tern.proto.peer.ReplicasDescribed;
import io.tern.state.PartitionId;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets events be matched without a barrier each. A node trusts its mirror for a short time after it
 * began a barrier. In return, a change is acknowledged only when every node has it, or that time
 * has passed.
 */
final class MirrorLease {
  static final long LEASE_MILLIS = 200;

  /** Longer than the lease, because clocks run at slightly different speeds. */
  private static final long EXPIRY_MILLIS = 250;

  private static final long POLL_MILLIS = 5;

  private final Supplier<CompletableFuture<Void>> barrier;
  private final LongSupplier nanos;
  private volatile long endNanos;

  MirrorLease(Supplier<CompletableFuture<Void>> barrier, LongSupplier nanos) {
    this.barrier = barrier;
    this.nanos = nanos;
    this.endNanos = nanos.getAsLong();
  }

  /** Completes when the mirror has every acknowledged change of a bus or rule. */
  CompletableFuture<Void> acquire() {
    long nowNanos = nanos.getAsLong();
    return nowNanos - endNanos < 0
        ? CompletableFuture.completedFuture(null)
        : barrier
            .get()
            .thenRun(() -> endNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(LEASE_MILLIS));
  }

  /** Completes when no lease covers a mirror without what is committed now. It never fails. */
  static CompletableFuture<Void> awaitAllNodes(NodeContext node, PeerClient peers) {
    CompletableFuture<Void> done = after(EXPIRY_MILLIS);
    var _ = node.upToDate().thenRun(() -> poll(node, peers, node.mirror().index(), done));
    return done;
  }

  private static void poll(
      NodeContext node, PeerClient peers, long index, CompletableFuture<Void> done) {
    Set<String> others = Set.copyOf(peers.known());
    // One of these is this node.
    long withoutAddress =
        node.mirror().cluster().membership().nodes().stream()
            .filter(each -> !each.state().isGone() && !others.contains(each.peer().text()))
            .count();
    if (done.isDone() || withoutAddress > 1) {
      return;
    }
    var _ =
        others.stream()
            .map(peer -> peers.replicas(peer).thenApply(replicas -> hasApplied(replicas, index)))
            .reduce(
                CompletableFuture.completedFuture(true),
                (one, other) -> one.thenCombine(other, Boolean::logicalAnd))
            .thenAccept(allHaveIt -> {
              if (allHaveIt) {
                done.complete(null);
              } else {
                var _ = after(POLL_MILLIS).thenRun(() -> poll(node, peers, index, done));
              }
            });
  }

  private static boolean hasApplied(ReplicasDescribed replicas, long index) {
    return replicas.getReplicasList().stream()
        .anyMatch(each ->
            each.getPartition() == PartitionId.CATALOGUE.number()
                && each.getAppliedIndex() >= index);
  }

  private static CompletableFuture<Void> after(long millis) {
    return new CompletableFuture<Void>().completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
  }
}
