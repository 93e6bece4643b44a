package io.tern.node.timerstore;

import io.tern.proto.timers.Usage;

/** The limits of the timer store. Those on rows are for one partition. */
public final class TimerLimits {
  /** Timers, and the bytes of their rows. Beyond either, no schedule is created. */
  public static final long TIMERS = 1_000_000;

  public static final long TIMER_BYTES = 2L << 30;

  /** Pending deliveries, and their bytes. Timers wait at these, and events are refused earlier. */
  public static final long PENDING = 1_000_000;

  public static final long PENDING_BYTES = 2L << 30;

  /** A commit takes no more work once it has so many rows or bytes. */
  public static final int COMMIT_ROWS = 500;

  public static final int COMMIT_BYTES = 256 << 10;

  /** Calls that wait for a commit. */
  public static final int WAITING_CALLS = 4_096;

  /** Targets that are being sent to, and the deliveries and bytes on their way to each. */
  public static final int BUSY_LANES = 1_024;

  public static final int LANE_ROWS = 32;
  public static final int LANE_BYTES = 32 << 10;

  /** AWS's default retry policy. Dead letters wait as long for their queue. */
  public static final int RETRIES = 185;

  public static final int AGE_SECONDS = 86_400;

  /** Missed occurrences of one timer that are counted. Any further ones are only skipped. */
  public static final int COUNTED_MISSES = 10_000;

  /** Clocks agree within this, and a greater jump counts once it has lasted the second time. */
  public static final long CLOCK_TOLERANCE_MILLIS = 1_000;

  public static final long CLOCK_JUMP_MILLIS = 30_000;

  private TimerLimits() {}

  /** Whether the pending deliveries have reached one part in so many of their limits. */
  public static boolean isFilled(Usage usage, int parts) {
    return usage.getPending() >= PENDING / parts
        || usage.getPendingBytes() >= PENDING_BYTES / parts;
  }

  /** Whether an owner has more than its share of the room for pending deliveries. */
  public static boolean exceedsShare(Usage own, Usage total) {
    return isFilled(own, 8) || (isFilled(own, 256) && isFilled(total, 3));
  }
}
