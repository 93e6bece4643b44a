package io.tern.node.peers;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Executor;

/** The event loops for calls between nodes, both ways. They live as long as the process. */
final class PeerLoops {
  static final EventLoopGroup ALL =
      GrpcDoor.loops("peer", Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

  private PeerLoops() {}

  /** The loop that the caller is on, else any. */
  static Executor current() {
    for (EventExecutor loop : ALL) {
      if (loop.inEventLoop()) {
        return loop;
      }
    }
    return ALL.next();
  }
}
