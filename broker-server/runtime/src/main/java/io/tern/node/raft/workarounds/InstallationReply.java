package io.tern.node.raft.workarounds;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;

/**
 * Tells a leader where to continue when its follower needs no checkpoint. Ratis would only answer
 * that none was installed, and a leader with a purged log would ask for ever.
 */
public final class InstallationReply<Q, A> extends SimpleForwardingServerCall<Q, A> {
  private volatile long firstInLeadersLog;

  public InstallationReply(ServerCall<Q, A> call) {
    super(call);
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
    } else {
      super.sendMessage(message);
    }
  }
}
