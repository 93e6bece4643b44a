package io.tern.node.config;

/**
 * Lets a test shrink the limits of outgoing calls and waiting deliveries, with the same value on
 * all nodes.
 */
public final class ScaledLimits {
  private static final int DIVISOR = Integer.getInteger("tern.test.limitDivisor", 1);

  private static final long INDEX_CACHE_BYTES =
      Long.getLong("tern.test.indexCacheBytes", Long.MAX_VALUE);

  private static final int PLANNER_SPEED = Integer.getInteger("tern.test.plannerSpeed", 1);

  private ScaledLimits() {}

  /** A time as the planner of queues sees it, whose clock a test can make run faster. */
  public static long ofPlannerTime(long millis) {
    return millis * PLANNER_SPEED;
  }

  /** Nodes may differ in this one. */
  public static long ofIndexCache(long bytes) {
    return Math.min(bytes, INDEX_CACHE_BYTES);
  }

  public static int of(int limit) {
    return Math.ceilDiv(limit, DIVISOR);
  }
}
