package io.tern.state.limits;

/** The limits of the segment files in which services keep sequences of records. */
public final class SegmentLimits {
  /** The longest name of a segment. */
  public static final int NAME_CHARACTERS = 200;

  /** A store keeps one segment open for writing for this many open files of its database. */
  public static final int DATABASE_FILES_PER_SEGMENT = 4;

  /** Segments are written and verified in pieces of this size. */
  public static final int BUFFER_BYTES = 256 * 1_024;

  /**
   * Files that one store syncs at the same time, so that the file system can commit them as one.
   */
  public static final int PARALLEL_SYNCS = 8;

  /** Rows of segments that are read at once. */
  public static final int PAGE_ROWS = 1_024;

  /** Rounds of reclaiming for which a deleted segment waits for regular checkpoints. */
  public static final int RECLAIM_WAIT_ROUNDS = 10;

  private SegmentLimits() {}
}
