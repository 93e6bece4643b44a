package io.tern.node.raft.workarounds;

import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Corrects this node's answers to candidates.
 *
 * <p>It makes the vote of a founder count before it has received its first entry. Ratis ignores a
 * voter that reports an empty log, since it may have lost its disk. Here a new disk is another
 * peer, and a replica that has lost only its log still has its {@code GroupFile}.
 *
 * <p>It tells no listener to shut down. A voter that was away when it became a listener stands for
 * election, and would be closed each time before the leader's entries reach it.
 */
public final class VoteReplies<Q, A> extends SimpleForwardingServerCall<Q, A> {
  private final Function<RaftGroupId, RaftServer.@Nullable Division> replicas;

  public VoteReplies(
      ServerCall<Q, A> call, Function<RaftGroupId, RaftServer.@Nullable Division> replicas) {
    super(call);
    this.replicas = replicas;
  }

  @Override
  @SuppressWarnings("unchecked") // The reply keeps its type.
  public void sendMessage(A message) {
    super.sendMessage(
        message instanceof RequestVoteReplyProto vote ? (A) corrected(vote) : message);
  }

  private RequestVoteReplyProto corrected(RequestVoteReplyProto vote) {
    RaftServer.Division replica =
        replicas.apply(ProtoUtils.toRaftGroupId(vote.getServerReply().getRaftGroupId()));
    if (replica == null) {
      return vote;
    }
    RaftConfiguration members = replica.getRaftConf();
    RequestVoteReplyProto.Builder corrected = vote.toBuilder();
    // The first entry of every log names the members.
    if (members.getLogEntryIndex() < 0) {
      corrected.clearLastEntry();
    }
    RaftPeerId candidate = RaftPeerId.valueOf(vote.getServerReply().getRequestorId());
    if (members.getPeer(candidate, RaftPeerRole.LISTENER) != null) {
      corrected.clearShouldShutdown();
    }
    return corrected.build();
  }
}
