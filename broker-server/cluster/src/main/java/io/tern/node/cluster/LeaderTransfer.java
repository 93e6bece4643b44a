package io.tern.node.cluster;

import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.RaftNode;
import io.tern.state.PartitionId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Makes another node lead a partition so that no caller notices. The log comes to rest first: an
 * entry on its way while the leader changes would end as unknown, and its callers would try again
 * what may have been done. What waits meanwhile finds the next leader. For whoever plans a change
 * of leaders.
 */
public final class LeaderTransfer {
  /** Entries take milliseconds; without a majority they take for ever. */
  private static final long REST_MILLIS = 2_000;

  private static final long FORCED_REST_MILLIS = 100;

  private final PartitionRouter router;
  private final RaftNode raft;

  public LeaderTransfer(PartitionRouter router, RaftNode raft) {
    this.router = router;
    this.raft = raft;
  }

  /** For a leader that is stuck, and cannot wait for its entries. It blocks. */
  public void force(PartitionId partition, String successor) {
    Optional<LeaderTerm> leading = router.term(partition);
    // The successor needs the last entries to win its election.
    leading.ifPresent(term ->
        term.hold().completeOnTimeout(null, FORCED_REST_MILLIS, TimeUnit.MILLISECONDS).join());
    try {
      raft.handovers().force(partition, successor);
    } catch (RuntimeException failure) {
      leading.ifPresent(LeaderTerm::goOn);
      throw failure;
    }
    // If the successor dies before it has asked for votes, this term does not end.
    CompletableFuture.delayedExecutor(REST_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
        .execute(() -> leading.ifPresent(LeaderTerm::goOn));
  }

  /** Ends when the other node leads, or with the reason why this one goes on. */
  public CompletableFuture<Void> to(PartitionId partition, String successor) {
    Optional<LeaderTerm> leading = router.term(partition);
    if (leading.isEmpty()) {
      return CompletableFuture.failedFuture(RaftFailure.notLeader(null));
    }
    LeaderTerm term = leading.get();
    return term.hold()
        .orTimeout(REST_MILLIS, TimeUnit.MILLISECONDS)
        .exceptionally(_ -> {
          throw RaftFailure.unavailable("The leader's last entries were not committed in time");
        })
        .thenCompose(_ -> raft.handovers().transfer(partition, successor))
        .whenComplete((_, failure) -> {
          if (failure != null) {
            term.goOn();
          }
        });
  }
}
