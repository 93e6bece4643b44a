package io.tern.node.raft.workarounds;

import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Makes the vote of a founder count before it has received its first entry. Ratis ignores a voter
 * that reports an empty log, since it may have lost its disk. Here a new disk is another peer, and
 * a replica that has lost only its log still has its {@code GroupFile}.
 */
public final class FirstVote<Q, A> extends SimpleForwardingServerCall<Q, A> {
  private final Function<RaftGroupId, RaftServer.@Nullable Division> replicas;

  public FirstVote(
      ServerCall<Q, A> call, Function<RaftGroupId, RaftServer.@Nullable Division> replicas) {
    super(call);
    this.replicas = replicas;
  }

  @Override
  @SuppressWarnings("unchecked") // The reply keeps its type.
  public void sendMessage(A message) {
    super.sendMessage(
        message instanceof RequestVoteReplyProto vote && neverHadEntry(vote)
            ? (A) vote.toBuilder().clearLastEntry().build()
            : message);
  }

  /** The first entry of every log names the members. */
  private boolean neverHadEntry(RequestVoteReplyProto vote) {
    RaftServer.Division replica =
        replicas.apply(ProtoUtils.toRaftGroupId(vote.getServerReply().getRaftGroupId()));
    return replica != null && replica.getRaftConf().getLogEntryIndex() < 0;
  }
}
