package io.tern.node.raft.workarounds;

import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.transport.PeerAppenders;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Holds a barrier, and a follower's request for the read index, until the {@link LeadershipCheck}
 * has passed.
 */
public final class ConfirmedReads implements ServerInterceptor {
  private final Function<RaftGroupId, RaftServer.@Nullable Division> replicas;

  public ConfirmedReads(Function<RaftGroupId, RaftServer.@Nullable Division> replicas) {
    this.replicas = replicas;
  }

  /**
   * Completes when Ratis may serve a read here. It fails for a leader that no majority confirms.
   */
  public static CompletableFuture<Void> beforeRead(RaftServer.Division replica) {
    RaftConfiguration members = replica.getRaftConf();
    Set<RaftPeerId> self = Set.of(replica.getId());
    // While the members change too: a new leader completes that change before its first commit.
    if (LeadershipCheck.agree(members.getCurrentPeers(), self) && !hasCommittedInItsTerm(replica)) {
      return CompletableFuture.failedFuture(RaftFailure.notLeader(null));
    }
    if (LeadershipCheck.isMajority(members, self)) {
      return CompletableFuture.completedFuture(null);
    }
    if (!replica.getInfo().isLeader()) {
      // Ratis asks the leader. Should this replica be elected first, Ratis awaits its first commit.
      return CompletableFuture.completedFuture(null);
    }
    return PeerAppenders.leadershipOf(replica)
        .map(LeadershipCheck::confirm)
        .orElseGet(() -> CompletableFuture.failedFuture(RaftFailure.notLeader(null)));
  }

  /** Until then its commit index is too low. Ratis waits for that, except in a group of one. */
  private static boolean hasCommittedInItsTerm(RaftServer.Division replica) {
    if (replica.getInfo().isLeaderReady() || !replica.getInfo().isLeader()) {
      return replica.getInfo().isLeaderReady();
    }
    RaftLog log = replica.getRaftLog();
    TermIndex committed = log.isOpened() ? log.getTermIndex(log.getLastCommittedIndex()) : null;
    return committed != null && committed.getTerm() == replica.getInfo().getCurrentTerm();
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    ServerCall.Listener<Q> ratis = next.startCall(call, headers);
    String method = call.getMethodDescriptor().getFullMethodName();
    if (!method.equals(RaftServerProtocolServiceGrpc.getReadIndexMethod().getFullMethodName())) {
      return ratis;
    }
    return new SimpleForwardingServerCallListener<>(ratis) {
      private CompletableFuture<Void> confirmed = CompletableFuture.completedFuture(null);

      @Override
      public void onMessage(Q request) {
        var group = ((ReadIndexRequestProto) request).getServerRequest().getRaftGroupId();
        RaftServer.Division replica = replicas.apply(ProtoUtils.toRaftGroupId(group));
        if (replica != null) {
          confirmed = beforeRead(replica);
        }
        ratis.onMessage(request);
      }

      // A unary call begins to run at this point.
      @Override
      public void onHalfClose() {
        var _ =
            confirmed.whenComplete((_, failure) -> {
              if (failure == null) {
                ratis.onHalfClose();
              } else {
                call.close(
                    Status.UNAVAILABLE.withDescription("No majority confirms this leader"),
                    new Metadata());
              }
            });
      }
    };
  }
}
