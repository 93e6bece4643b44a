package io.tern.state.limits;

/** How queues are packed into partitions, and when and how they move. */
public final class QueueMoveLimits {

  /** One apply thread keeps about so many cores of a node busy. */
  public static final int CORES_PER_PARTITION = 4;

  /** More queues than this are not packed into one partition, whose checkpoints list them all. */
  public static final int QUEUES_PER_PARTITION = 10_000;

  /** A partition is relieved when it has been saturated for this long. */
  public static final long SATURATED_MILLIS = 15_000;

  /** From the end of the planner's moves to its next plan, which must see their effect. */
  public static final long PLAN_MILLIS = 20_000;

  /**
   * Queues are gathered by the highest load of this time, and only if they have not moved in it.
   */
  public static final long CALM_MILLIS = 300_000;

  /**
   * Queues are gathered into a partition only while its apply thread stays below this share of its
   * time. The distance to {@link LoadLimits#SATURATED} keeps them from moving back and forth.
   */
  public static final double ROOM = 0.4;

  /** A queue that takes this share of an apply thread's time by itself is widened. */
  public static final double HOT = 0.55;

  /** A node with fewer idle cores is short of CPU, and more partitions would only cost it more. */
  public static final double IDLE_CORES = 0.4;

  /** The moves of one plan, and the reports about parts that a node sends at a time. */
  public static final int QUEUE_MOVES = 200;

  /** Between two steps of a move, so that every node's mirror has the first one. */
  public static final long STEP_MILLIS = 1_000;

  /** A move that has not ended after so many commands is given up. */
  public static final int STEP_TRIES = 15;

  /** Between two looks of a leader at its closed and idle parts. */
  public static final long PART_ROUND_MILLIS = 1_000;

  /** A closed part becomes idle when it has been empty for this long. */
  public static final long EMPTY_MILLIS = 10_000;

  /** A receive that was told to stop waiting is cancelled if it has no answer after this time. */
  public static final long END_WAIT_MILLIS = 2_000;

  private QueueMoveLimits() {}
}
