package io.tern.node.raft.transport;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;

/**
 * Runs what happens on one stream of appends, in order. A step that cannot block runs on the event
 * loop that read it, which saves waking a thread; every other runs on a pool, and so do those that
 * come while it waits there. Used by {@link QuickAppends} and {@link QuickReplies}.
 */
public final class StreamSteps {
  /** A stream has one of its threads at most, and gRPC reads on only when a message is done. */
  public static final Executor POOL =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("raft-stream-", 0).factory());

  private final Executor inOrder = MoreExecutors.newSequentialExecutor(POOL);
  private final AtomicInteger onPool = new AtomicInteger();

  static boolean isOfAppends(MethodDescriptor<?, ?> method) {
    return method
        .getFullMethodName()
        .equals(RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName());
  }

  void quick(Runnable step) {
    if (onPool.get() == 0) {
      step.run();
    } else {
      slow(step);
    }
  }

  void slow(Runnable step) {
    onPool.incrementAndGet();
    inOrder.execute(() -> {
      try {
        step.run();
      } finally {
        onPool.decrementAndGet();
      }
    });
  }
}
