package io.tern.node.links;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The pauses of one lane between attempts. Each is twice the last, and ends when the link stops.
 */
final class Backoff {
  private final CountDownLatch stopped;
  private long nextMillis = LinkLimits.FIRST_PAUSE_MILLIS;

  Backoff(CountDownLatch stopped) {
    this.stopped = stopped;
  }

  void pause() {
    try {
      var _ = stopped.await(nextMillis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      stopped.countDown();
      Thread.currentThread().interrupt();
    }
    nextMillis = Math.min(LinkLimits.LONGEST_PAUSE_MILLIS, 2 * nextMillis);
  }

  void reset() {
    nextMillis = LinkLimits.FIRST_PAUSE_MILLIS;
  }
}
