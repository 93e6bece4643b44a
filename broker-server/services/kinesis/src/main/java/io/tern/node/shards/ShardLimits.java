package io.tern.node.shards;

/** The limits of shards in a data partition. Rules use them, so a change needs a level of logic. */
public final class ShardLimits {
  /** A segment is closed before it would grow beyond this size. */
  public static final long SEGMENT_BYTES = 128L << 20;

  /** A segment is also closed when it spans this fraction of the retention period. */
  public static final int SEGMENTS_PER_RETENTION = 24;

  /** A segment has an index row for about this many bytes. */
  public static final int BLOCK_BYTES = 256 * 1_024;

  /** A chunk that is too large for one log entry is uploaded in pieces of this size. */
  public static final int PIECE_BYTES = 1 << 20;

  /** The pieces of one upload; with its last part, that is room for a record of 10 MiB. */
  public static final int PIECES = 10;

  /** Uploads that a partition holds in memory at once. */
  public static final int UPLOADS = 4;

  /** An upload is abandoned when its next piece has not come for this long. */
  public static final long UPLOAD_MILLIS = 20_000;

  /** How long a partition remembers a deleted stream; far longer than any command travels. */
  public static final long DELETED_MILLIS = 600_000;

  /** Deleted streams that a partition remembers. Beyond this, it forgets the oldest. */
  public static final int DELETED_STREAMS = 10_000;

  /** Gaps in its numbers that a shard remembers. Each restore leaves one. */
  static final int GAPS = 16;

  private ShardLimits() {}
}
