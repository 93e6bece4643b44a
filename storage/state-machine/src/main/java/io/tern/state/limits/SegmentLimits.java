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

  /** Between two rounds of syncing and scrubbing. */
  public static final long ROUND_MILLIS = 500;

  /** A store's segments are synced in the background once this much was appended. */
  public static final long UNSYNCED_BYTES = 16L << 20;

  /** Or once this much was appended to each changed file, on average. */
  public static final long UNSYNCED_FILE_BYTES = 512 * 1_024;

  /** A sync in the background has one thread for this many files. */
  public static final int FILES_PER_BACKGROUND_SYNC = 16;

  /** Bytes for segments count towards the next checkpoint divided by this. */
  public static final int CHECKPOINT_WEIGHT_DIVISOR = 8;

  /** That adds at most this much log between two checkpoints, which a start may have to replay. */
  public static final long EXTRA_LOG_BYTES = 448L << 20;

  /** It also adds at most the size of the disk divided by this. */
  public static final int EXTRA_LOG_DISK_DIVISOR = 256;

  /** A log is not preallocated while its entries are this large on average. */
  public static final long BULK_ENTRY_BYTES = 32 * 1_024;

  /** Free space above the disk's reserve that segments leave to queues and topics. */
  public static final long QUEUE_ROOM_BYTES = 1L << 30;

  /** On a small disk, that is its size divided by this. */
  public static final int QUEUE_ROOM_DISK_DIVISOR = 8;

  /** How fast a node reads segments to verify them. */
  public static final long SCRUB_BYTES_PER_SECOND = 8L << 20;

  /** The scrub turns to the next partition after the segment in which it has read this much. */
  public static final long SCRUB_TURN_BYTES = 64L << 20;

  /** Between two passes of the scrub over a replica's segments. */
  public static final long SCRUB_PAUSE_MILLIS = 24 * 3_600_000L;

  private SegmentLimits() {}
}
