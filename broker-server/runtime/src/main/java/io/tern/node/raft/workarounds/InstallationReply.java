package io.tern.node.raft.workarounds;

import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.jspecify.annotations.Nullable;

/**
 * Tells a leader where to continue when its follower needs no checkpoint. Ratis would only answer
 * that none was installed, and a leader with a purged log would ask for ever.
 *
 * <p>Also reminds the leader of a checkpoint that waits to be opened. A rejection of entries then
 * has the checkpoint's index as its match index, which Ratis neither sets nor reads in a rejection.
 */
public final class InstallationReply<Q, A> extends SimpleForwardingServerCall<Q, A> {
  private final Function<RaftGroupIdProto, @Nullable Installation> installations;
  private volatile long firstInLeadersLog;

  public InstallationReply(
      ServerCall<Q, A> call, Function<RaftGroupIdProto, @Nullable Installation> installations) {
    super(call);
    this.installations = installations;
  }

  /** For the leader: whether the follower waits for another request to install its checkpoint. */
  public static boolean isReminder(AppendEntriesReplyProto reply) {
    return reply.getResult() == AppendResult.INCONSISTENCY && reply.getMatchIndex() >= 0;
  }

  public void received(InstallSnapshotRequestProto request) {
    firstInLeadersLog = request.getNotification().getFirstAvailableTermIndex().getIndex();
  }

  @Override
  @SuppressWarnings("unchecked") // The reply keeps its type.
  public void sendMessage(A message) {
    if (message instanceof InstallSnapshotReplyProto reply
        && reply.getResult() == InstallSnapshotResult.SNAPSHOT_UNAVAILABLE) {
      super.sendMessage(
          (A)
              reply.toBuilder()
                  .setResult(InstallSnapshotResult.ALREADY_INSTALLED)
                  .setSnapshotIndex(firstInLeadersLog)
                  .build());
    } else if (message instanceof AppendEntriesReplyProto reply
        && reply.getResult() == AppendResult.INCONSISTENCY) {
      super.sendMessage((A) withReminder(reply));
    } else {
      super.sendMessage(message);
    }
  }

  private AppendEntriesReplyProto withReminder(AppendEntriesReplyProto rejection) {
    AppendEntriesReplyProto.Builder reply = rejection.toBuilder();
    Installation installation = installations.apply(rejection.getServerReply().getRaftGroupId());
    if (installation != null) {
      installation.waiting().ifPresent(reply::setMatchIndex);
    }
    return reply.build();
  }
}
