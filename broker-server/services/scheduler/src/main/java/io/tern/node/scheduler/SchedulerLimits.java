package io.tern.node.scheduler;

/** The limits of Scheduler. Those on the number of schedules are in {@code TimerLimits}. */
final class SchedulerLimits {
  /** For an account in a region, as on AWS. */
  static final int GROUPS = 500;

  /** As on AWS. */
  static final int INPUT_BYTES = 256 << 10;

  /** How far a StartDate may be in the past, as on AWS. */
  static final long PAST_START_MILLIS = 300_000;

  /**
   * Schedules on a page, and how often a list asks the partitions before it returns a shorter one.
   */
  static final int PAGE = 100;

  static final int PAGE_READS = 20;

  /** Next occurrences that are shown. */
  static final int OCCURRENCES = 5;

  /** How long a ClientToken is remembered at least, even if its schedule has deleted itself. */
  static final long TOKEN_MILLIS = 300_000;

  private SchedulerLimits() {}
}
