package io.tern.node.outbound;

import io.tern.state.limits.DeliveryLimits;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs blocking DNS lookups. It starts a thread only if none is idle. */
final class LookupThreads implements Executor, AutoCloseable {
  private final LinkedTransferQueue<Runnable> waiting = new LinkedTransferQueue<>();
  private final ThreadPoolExecutor pool =
      new ThreadPoolExecutor(
          DeliveryLimits.EGRESS_LOOKUPS,
          DeliveryLimits.EGRESS_LOOKUPS,
          1,
          TimeUnit.MINUTES,
          waiting,
          Thread.ofPlatform().daemon().name("lookup-", 0).factory());

  LookupThreads() {
    pool.allowCoreThreadTimeOut(true);
  }

  @Override
  public void execute(Runnable lookup) {
    // By itself the pool starts a thread for each task, until it has all of them.
    if (waiting.tryTransfer(lookup)) {
      return;
    }
    if (waiting.size() >= DeliveryLimits.EGRESS_EXCHANGES) {
      throw new RejectedExecutionException();
    }
    pool.execute(lookup);
  }

  @Override
  public void close() {
    pool.shutdownNow();
  }
}
