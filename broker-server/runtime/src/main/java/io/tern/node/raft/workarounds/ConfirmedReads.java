package io.tern.node.raft.workarounds;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/** Holds a follower's request for the read index until the {@link LeadershipCheck} has passed. */
public final class ConfirmedReads implements ServerInterceptor {
  private final Function<RaftGroupId, RaftServer.@Nullable Division> replicas;

  public ConfirmedReads(Function<RaftGroupId, RaftServer.@Nullable Division> replicas) {
    this.replicas = replicas;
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
          confirmed = LeadershipCheck.beforeRead(replica);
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
