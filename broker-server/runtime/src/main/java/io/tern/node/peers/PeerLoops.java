package io.tern.node.peers;

import io.netty.channel.EventLoopGroup;
import io.tern.node.config.EventLoops;
import java.util.concurrent.Executor;

/** The event loops for calls between nodes, both ways. They live as long as the process. */
final class PeerLoops {
  static final EventLoopGroup ALL = GrpcAcceptor.loops("peer", EventLoops.count());

  private PeerLoops() {}

  /** The loop that the caller is on, else any. */
  static Executor current() {
    return GrpcAcceptor.current(ALL).orElseGet(ALL::next);
  }
}
