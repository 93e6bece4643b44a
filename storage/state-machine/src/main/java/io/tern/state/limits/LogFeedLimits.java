package io.tern.state.limits;

/** The numbers of the log feed and of the log archive, beside {@link Limits}. */
public final class LogFeedLimits {
  /** Readers for which a cluster retains its logs. */
  public static final int READERS = 8;

  /** Characters of a reader's name, and of its cursor. */
  public static final int READER_TEXT_CHARACTERS = 1_024;

  /** Feeds that one node serves at once. */
  public static final int FEEDS = 2 * ClusterLimits.PARTITIONS;

  /** Bytes of the entries in one batch, unless a single entry is larger. */
  public static final int BATCH_BYTES = 1_048_576;

  /** How long a feed that has sent everything lets new entries gather. */
  public static final long GATHER_MILLIS = 200;

  /** The time between two heartbeats of a feed. */
  public static final long HEARTBEAT_MILLIS = 1_000;

  /** A reader connects again when a feed has sent nothing for this long. */
  public static final long SILENCE_MILLIS = 10_000;

  /** The time between two objects of the archive, and between two reports of its position. */
  public static final long OBJECT_MILLIS = 5_000;

  /** An object is written early at this size. With its last batch it still fits into one PUT. */
  public static final int OBJECT_BYTES = ClusterLimits.BACKUP_PIECE_BYTES / 2;

  /** Objects that a restore or a verification reads at once. */
  public static final int OBJECT_READS = 4;

  /** The pause after the backup that an archive begins with has failed. */
  public static final long BACKUP_PAUSE_MILLIS = 60_000;

  /** How long the metrics report that a reader has lost entries. */
  public static final long GAP_REPORT_MILLIS = 3_600_000;

  private LogFeedLimits() {}
}
