package io.tern.state.limits;

/** When the largest queues and topics are throttled, and what finding them may cost. */
public final class BacklogLimits {
  /** Between two rounds in which a node asks the leaders for the sizes of backlogs. */
  public static final long BACKLOG_ROUND_MILLIS = 1_000;

  /** A larger cluster's partitions are asked in turn. */
  public static final int PARTITIONS_PER_ROUND = 64;

  /** After deleted queues were erased to make room, the reports get so many rounds to show it. */
  public static final int ROUNDS_PER_ERASURE = 5;

  /** For how many rounds a report, a node's headroom or a dead letter counts. */
  public static final int REMEMBERED_ROUNDS = 30;

  /** The queues and topics that a leader reports for each reason to throttle. */
  public static final int REPORTED_BACKLOGS = 512;

  /** The time in each round for sampling the messages that a leader has taken over. */
  public static final long SAMPLING_MILLIS = 50;

  /** The messages that are sampled at each end of such a queue. */
  public static final int SAMPLED_MESSAGES = 16;

  /** During a shortage, an account may hold this multiple of what is still free. */
  public static final int HEADROOM_MULTIPLE = 2;

  /** A queue or topic up to this size is never throttled for being among the largest. */
  public static final long SMALL_BACKLOG_BYTES = 1L << 20;

  /**
   * A disk is short with less than a tenth above its reserve, or less than this up to a quarter.
   */
  public static final long SHORT_DISK_BYTES = 1L << 30;

  /** Memory is short when less than this part of its limit is free. */
  public static final int SHORT_MEMORY_PERCENT = 20;

  /** By how much changed settings may grow the catalogue while memory is full. */
  public static final long SETTINGS_ALLOWANCE_BYTES = 2L << 20;

  /** The same for changes of access, which therefore still work when settings have used theirs. */
  public static final long ACCESS_ALLOWANCE_BYTES = 2 * SETTINGS_ALLOWANCE_BYTES;

  private BacklogLimits() {}
}
