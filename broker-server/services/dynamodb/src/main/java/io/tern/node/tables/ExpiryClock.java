package io.tern.node.tables;

import java.util.concurrent.TimeUnit;

/**
 * The time by which items expire. A time to live is a date, so this is the wall clock, but a jump
 * ahead counts only after it has lasted. One thread uses it.
 */
final class ExpiryClock {
  /** The two clocks are not read at the same instant. */
  private static final long NOISE_MILLIS = 1_000;

  private long offsetMillis = Long.MAX_VALUE;
  private long agreedMillis;

  long millis(long wallMillis, long monotonicNanos) {
    long steadyMillis = TimeUnit.NANOSECONDS.toMillis(monotonicNanos);
    if (wallMillis - steadyMillis - NOISE_MILLIS <= offsetMillis
        || steadyMillis - agreedMillis >= TableLimits.CLOCK_JUMP_MILLIS) {
      offsetMillis = wallMillis - steadyMillis;
      agreedMillis = steadyMillis;
    }
    return steadyMillis + offsetMillis;
  }
}
