package io.tern.node.peers;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.netty.NettyServerBuilder;
import io.tern.node.config.TernConfig;
import io.tern.node.connections.ConnectionLimiter;
import io.tern.node.identity.PeerGate;
import io.tern.node.tls.PortTls;
import io.tern.proto.peer.PeerGrpc;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.Limits;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the server that answers other nodes, for {@code Greetings} and then for the node. */
public final class PeerServers {
  private PeerServers() {}

  /** A server of these services on the node's peer port; not started. */
  public static Server of(TernConfig config, PeerGate gate, BindableService... services) {
    NettyServerBuilder server =
        NettyServerBuilder.forAddress(
            new InetSocketAddress(config.peerHost(), config.self().peerPort()));
    PortTls tls = config.security().tls().nodes();
    if (tls != null) {
      GrpcTls.serve(server, tls);
    }
    return server
        .channelFactory(GrpcAcceptor.of(new ConnectionLimiter(ConnectionLimits.PEER_CONNECTIONS)))
        .bossEventLoopGroup(PeerLoops.ALL)
        .workerEventLoopGroup(PeerLoops.ALL)
        .intercept(new GrpcIdentity(gate))
        .callExecutor(PeerServers::executor)
        .flowControlWindow(ClusterLimits.PEER_WINDOW_BYTES)
        .maxInboundMessageSize(Limits.PEER_MESSAGE_BYTES)
        .permitKeepAliveTime(5, TimeUnit.SECONDS)
        // A node that lost its power says nothing, and would keep what sends it a checkpoint.
        .keepAliveTime(ClusterLimits.PEER_SILENCE_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(ClusterLimits.PEER_ANSWER_SECONDS, TimeUnit.SECONDS)
        .addServices(Stream.of(services).map(BindableService::bindService).toList())
        .build();
  }

  /** The event loops of the peer port. */
  public static Iterable<? extends Executor> loops() {
    return PeerLoops.ALL;
  }

  /** The stream of calls is served on the event loop; all else may block, and has gRPC's pool. */
  private static <Q, A> @Nullable Executor executor(ServerCall<Q, A> call, Metadata unused) {
    String method = call.getMethodDescriptor().getFullMethodName();
    return method.equals(PeerGrpc.getExchangeMethod().getFullMethodName()) ? Runnable::run : null;
  }
}
