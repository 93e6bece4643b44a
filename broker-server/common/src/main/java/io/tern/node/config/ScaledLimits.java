package io.tern.node.config;

/**
 * Lets a test shrink the limits of outgoing calls and waiting deliveries, with the same value on
 * all nodes.
 */
public final class ScaledLimits {
  private static final int DIVISOR = Integer.getInteger("tern.test.limitDivisor", 1);

  private ScaledLimits() {}

  public static int of(int limit) {
    return Math.ceilDiv(limit, DIVISOR);
  }
}
