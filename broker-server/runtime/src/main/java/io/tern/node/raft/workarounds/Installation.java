package io.tern.node.raft.workarounds;

import io.tern.disk.AppliedIndex;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * The checkpoint that a leader asked a replica to install. A leader asks by the first entry of its
 * log, and goes on asking until the checkpoint is there. If another one leads by then, whose log
 * reaches further back, Ratis fails each of its requests: the replica never gets a log.
 *
 * <p>So the first entry that was named stands while the installation does. What comes before it is
 * committed, and in the checkpoint.
 *
 * <p>Ratis refuses all entries until it has opened the checkpoint, and opens it only when a leader
 * asks once more. A leader whose log overlaps the replica's stops asking, so {@link
 * InstallationReply} reminds it.
 */
public final class Installation {
  /** The last index of a checkpoint that waits for the leader's next request. */
  private volatile OptionalLong waiting = OptionalLong.empty();

  /** Also after success, when the replica has what it names. */
  private volatile @Nullable TermIndex first;

  /**
   * Fetches a checkpoint, unless the replica's log overlaps the leader's. A leader asks every new
   * member to install one, but Ratis fails at the next entry if the checkpoint ends before the
   * replica's log does.
   *
   * @param first the first entry of the leader's log
   * @param fetch takes a step to run before the checkpoint is stored
   * @return the last entry of the checkpoint; null if none is needed, see {@link InstallationReply}
   */
  public CompletableFuture<@Nullable TermIndex> begin(
      TermIndex first,
      RaftServer.@Nullable Division replica,
      Function<Consumer<AppliedIndex>, CompletableFuture<AppliedIndex>> fetch) {
    if (replica != null
        && replica.getRaftLog().contains(first)
        && replica.getRaftLog().getFlushIndex() >= first.getIndex()) {
      return CompletableFuture.completedFuture(null);
    }
    this.first = first;
    return fetch
        .apply(fetched -> truncateConflict(replica, fetched))
        .whenComplete((last, failure) -> {
          if (failure == null) {
            waiting = OptionalLong.of(last.index());
          } else {
            this.first = null;
          }
        })
        .thenApply(fetched -> TermIndex.valueOf(fetched.term(), fetched.index()));
  }

  /**
   * Ratis discards a log only if it ends within the checkpoint. Otherwise a former leader would
   * keep its uncommitted entries in the places of committed ones. This comes before the checkpoint
   * is stored, so that no crash leaves both.
   */
  private static void truncateConflict(RaftServer.@Nullable Division replica, AppliedIndex last) {
    if (replica == null) {
      return;
    }
    TermIndex own = replica.getRaftLog().getTermIndex(last.index());
    if (own != null && own.getTerm() != last.term()) {
      var _ = replica.getRaftLog().truncate(last.index()).join();
    }
  }

  /** The last index of a checkpoint that waits, which the caller reports to the leader. */
  OptionalLong waiting() {
    return waiting;
  }

  /** Ratis is about to open the checkpoint. */
  public void end() {
    waiting = OptionalLong.empty();
  }

  /** The request as Ratis can take it. */
  public InstallSnapshotRequestProto continuedBy(InstallSnapshotRequestProto request) {
    TermIndex begun = first;
    if (begun == null
        || request.getNotification().getFirstAvailableTermIndex().getIndex() >= begun.getIndex()) {
      return request;
    }
    InstallSnapshotRequestProto.Builder continued = request.toBuilder();
    continued
        .getNotificationBuilder()
        .setFirstAvailableTermIndex(
            TermIndexProto.newBuilder().setTerm(begun.getTerm()).setIndex(begun.getIndex()));
    return continued.build();
  }
}
