package io.tern.node.raft.transport;

import java.util.concurrent.TimeUnit;

/**
 * Lets the idle partitions of a node send their heartbeats in the same moments, so that they share
 * the waking of threads on both sides. Used by the thread of one {@link PeerAppender}.
 */
final class HeartbeatTicks {
  private final long tickNanos;
  private long tick;
  private boolean idle;

  /**
   * @param tickMillis the time between two heartbeats of Ratis
   */
  HeartbeatTicks(long tickMillis) {
    this.tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis);
  }

  /** Entries do for a heartbeat. */
  void entriesSent() {
    idle = false;
  }

  /** Until the next tick; 0, once, when a heartbeat is due. */
  long waitMillis(long nowNanos) {
    long now = Math.floorDiv(nowNanos, tickNanos);
    boolean due = idle && now != tick;
    idle |= now != tick;
    tick = now;
    long leftNanos = tickNanos - Math.floorMod(nowNanos, tickNanos);
    return due ? 0 : Math.ceilDiv(leftNanos, TimeUnit.MILLISECONDS.toNanos(1));
  }
}
