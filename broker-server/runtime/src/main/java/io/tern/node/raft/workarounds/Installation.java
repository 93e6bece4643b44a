package io.tern.node.raft.workarounds;

import io.tern.disk.AppliedIndex;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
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
 */
public final class Installation {
  /** Also after success, when the replica has what it names. */
  private volatile @Nullable TermIndex first;

  /**
   * Fetches a checkpoint, unless the replica's log overlaps the leader's. A leader asks every new
   * member to install one, but Ratis fails at the next entry if the checkpoint ends before the
   * replica's log does.
   *
   * @param first the first entry of the leader's log
   * @return the last entry of the checkpoint; null if none is needed, see {@link InstallationReply}
   */
  public CompletableFuture<@Nullable TermIndex> begin(
      TermIndex first,
      RaftServer.@Nullable Division replica,
      Supplier<CompletableFuture<AppliedIndex>> fetch) {
    if (replica != null
        && replica.getRaftLog().contains(first)
        && replica.getRaftLog().getFlushIndex() >= first.getIndex()) {
      return CompletableFuture.completedFuture(null);
    }
    this.first = first;
    return fetch
        .get()
        .whenComplete((_, failure) -> {
          if (failure != null) {
            this.first = null;
          }
        })
        .thenApply(fetched -> TermIndex.valueOf(fetched.term(), fetched.index()));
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
