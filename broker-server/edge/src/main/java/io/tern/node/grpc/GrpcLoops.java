package io.tern.node.grpc;

import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.tern.node.connections.ConnectionLimiter;
import io.tern.node.peers.Burst;
import io.tern.node.peers.GrpcAcceptor;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The event loops of the gRPC port. A call stays on the loop of its connection, as on HTTP: gRPC
 * calls us there, and whatever completes elsewhere comes back to it. So the calls need no locks.
 */
final class GrpcLoops {
  private static final long STOP_MILLIS = 1_000;

  private final EventLoopGroup loops;

  GrpcLoops(int count) {
    this.loops = GrpcAcceptor.loops("grpc", count);
  }

  /** Lets the server run on these loops, its calls too, with the connections that have room. */
  NettyServerBuilder carry(NettyServerBuilder server, ConnectionLimiter room) {
    return server
        .channelFactory(GrpcAcceptor.of(room))
        .bossEventLoopGroup(loops)
        .workerEventLoopGroup(loops)
        .directExecutor();
  }

  Iterable<? extends Executor> all() {
    return loops;
  }

  /** The loop that the caller is on. */
  Executor current() {
    return GrpcAcceptor.current(loops)
        .map(Burst::gathering)
        .orElseThrow(
            () -> new IllegalStateException("a call of gRPC that is not on an event loop"));
  }

  /** Ends the threads; the server is closed already. */
  void close() {
    var _ = loops.shutdownGracefully(0, STOP_MILLIS, TimeUnit.MILLISECONDS);
  }
}
