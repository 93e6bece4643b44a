package io.tern.node.raft.workarounds;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes the one thread of a {@code PeerAppender}. A signal that comes between its last look and its
 * sleep is kept; Ratis' own would be lost, and the entry would wait for the next heartbeat.
 */
public final class WakeSignal extends AwaitForSignal {
  private final Semaphore signals = new Semaphore(0);

  public WakeSignal() {
    super("appender");
  }

  @Override
  public void signal() {
    if (signals.availablePermits() == 0) {
      signals.release();
    }
  }

  @Override
  public void await() throws InterruptedException {
    signals.acquire();
  }

  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    return signals.tryAcquire(time, unit);
  }
}
