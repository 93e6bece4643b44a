package io.tern.node.timerstore;

import io.tern.node.config.ScaledLimits;
import io.tern.proto.timers.Usage;

/** The limits of the timer store. Those on rows are for one partition. */
public final class TimerLimits {
  /** Timers, and the bytes of their rows. Beyond either, no schedule is created. */
  public static final long TIMERS = 1_000_000;

  public static final long TIMER_BYTES = 2L << 30;

  /** Pending deliveries, and their bytes. See {@link #hasRoom} for the share of each owner. */
  public static final long PENDING = ScaledLimits.of(1_000_000);

  public static final long PENDING_BYTES = (long) ScaledLimits.of(2 << 10) << 20;

  /** A target is down if all its attempts have failed for so long. */
  public static final long DOWN_MILLIS = 60_000;

  /** Jumps of the clock and stops that a partition remembers. */
  public static final int CLOCK_GAPS = 16;

  /** A commit takes no more work once it has so many rows or bytes. */
  public static final int COMMIT_ROWS = 500;

  public static final int COMMIT_BYTES = 256 << 10;

  /** Calls that wait for a commit. */
  public static final int WAITING_CALLS = 4_096;

  /** The deliveries and bytes that are on their way from one owner to one target. */
  public static final int LANE_ROWS = 32;

  public static final int LANE_BYTES = 32 << 10;

  /** After this time, one request of a redrive begins no further delivery. */
  public static final long REDRIVE_MILLIS = 5_000;

  /** AWS's default retry policy. Dead letters wait as long for their queue. */
  public static final int RETRIES = 185;

  public static final int AGE_SECONDS = 86_400;

  /** Missed occurrences of one timer that are counted. Any further ones are only skipped. */
  public static final int COUNTED_MISSES = 10_000;

  /** The different routes of schedules that a leader counts: for one group, and in all. */
  public static final int GROUP_ROUTES = 1_000;

  public static final int ROUTES = 4_000;

  /**
   * The schedules and targets whose failures a leader remembers: for one owner, and in all. Each
   * owner can have one.
   */
  public static final int OWNER_FAILURES = 500;

  public static final int FAILURES = 2_000;

  /**
   * The failed occurrences of one schedule that are remembered, and for how long after the last.
   */
  public static final int FAILED_OCCURRENCES = 5;

  public static final long FAILURE_MILLIS = 8 * 86_400_000;

  /** The copies of one event normally enter their queues within this time. */
  public static final long FAN_OUT_MILLIS = 1_000;

  /** How often at most a leader saves its unresolved failures, and how many bytes of them. */
  public static final long SAVE_FAILURES_MILLIS = 5_000;

  public static final int SAVED_FAILURE_BYTES = 128 << 10;

  /** The failures in the status of one owner. */
  public static final int SHOWN_FAILURES = 20;

  /** The failures that a leader logs in a minute. */
  public static final int LOGGED_FAILURES = 100;

  /** Clocks agree within this, and a greater jump counts once it has lasted the second time. */
  public static final long CLOCK_TOLERANCE_MILLIS = 1_000;

  public static final long CLOCK_JUMP_MILLIS = 30_000;

  private TimerLimits() {}

  /** Whether the pending deliveries have reached one part in so many of their limits. */
  public static boolean isFilled(Usage usage, int parts) {
    return usage.getPending() >= PENDING / parts
        || usage.getPendingBytes() >= PENDING_BYTES / parts;
  }

  /**
   * Whether an owner may add deliveries. It may hold a third as much as is still free, so the
   * largest owners wait first, and one with nothing pending never does.
   */
  public static boolean hasRoom(Usage own, Usage total) {
    return isBelow(own, 3, total);
  }

  /** Whether an owner has used about half of its share. */
  public static boolean isShortOfRoom(Usage own, Usage total) {
    return !isBelow(own, 7, total);
  }

  private static boolean isBelow(Usage own, int parts, Usage total) {
    return own.getPending() == 0
        || (parts * own.getPending() < PENDING - total.getPending()
            && parts * own.getPendingBytes() < PENDING_BYTES - total.getPendingBytes());
  }
}
