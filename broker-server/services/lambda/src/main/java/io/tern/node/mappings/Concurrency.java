package io.tern.node.mappings;

import io.tern.node.config.WallClock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * How many calls the mapping of a queue makes at once. The limit grows while all calls are busy and
 * the last one has succeeded, and is halved by a failure.
 */
final class Concurrency {
  private final AtomicInteger nodeCalls;
  private final WallClock clock;
  private int limit = MappingLimits.FIRST_CONCURRENCY;
  private int running;
  private int waitingForMemory;
  private boolean mayGrow = true;
  private long grewNanos;

  /**
   * @param nodeCalls counts the calls of all mappings of queues on the node
   */
  Concurrency(AtomicInteger nodeCalls, WallClock clock) {
    this.nodeCalls = nodeCalls;
    this.clock = clock;
    this.grewNanos = clock.monotonicNanos();
  }

  /** Waits until another call may begin. */
  synchronized void begin(int maximum) throws InterruptedException {
    while (!tryBegin(maximum)) {
      wait(MappingLimits.GROWTH_MILLIS);
    }
  }

  synchronized boolean tryBegin(int maximum) {
    if (running >= maximum
        || waitingForMemory > 0
        || (running > 0 && nodeCalls.get() >= MappingLimits.NODE_CONCURRENCY)) {
      return false;
    }
    long nowNanos = clock.monotonicNanos();
    if (running == limit
        && mayGrow
        && nowNanos - grewNanos >= TimeUnit.MILLISECONDS.toNanos(MappingLimits.GROWTH_MILLIS)) {
      limit++;
      grewNanos = nowNanos;
    }
    if (running >= limit) {
      return false;
    }
    running++;
    return true;
  }

  /** A function that is throttled or unreachable gets one call at a time. */
  synchronized void learn(CallOutcome outcome, boolean failedEntirely) {
    mayGrow = !failedEntirely;
    if (!outcome.ran()) {
      limit = Math.max(1, limit / 2);
    } else if (failedEntirely) {
      limit = Math.max(MappingLimits.FIRST_CONCURRENCY, limit / 2);
    }
  }

  synchronized void end() {
    running--;
    nodeCalls.decrementAndGet();
    notifyAll();
  }

  /** Counts a batch that has its messages, as opposed to a poll that waits for some. */
  void started() {
    nodeCalls.incrementAndGet();
  }

  /** No call begins while a batch waits for memory. */
  synchronized void waitsForMemory(boolean waits) {
    waitingForMemory += waits ? 1 : -1;
    notifyAll();
  }
}
