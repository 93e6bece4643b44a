package io.tern.node.readers;

import io.tern.support.Backoff;

/** The limits of the readers that Tern runs itself. */
public final class ReaderLimits {
  /** Shards that the readers of one service read in one partition; each reader counts anew. */
  static final int LANES = 10_000;

  /** What one read takes from disk, unless its first block is larger. */
  static final int PAGE_BYTES = 1 << 20;

  /** A reader's note in a batch. */
  public static final int NOTE_BYTES = 4_096;

  /** The pauses between attempts at a batch. */
  static final Backoff BACKOFF = new Backoff(500, 30_000);

  /** How long a read of an idle shard waits for records. */
  static final long IDLE_MILLIS = 20_000;

  /** The pause between two reads while a batch fills up, so that each gets many records. */
  static final long FILL_MILLIS = 100;

  /** How long such a read waits for more records. */
  static final long FILL_WAIT_MILLIS = 2_000;

  /** The pause before the cluster is asked again, after a failure or about a parent shard. */
  static final long ASK_MILLIS = 500;

  /** How often a leader looks whether the catalogue has changed. */
  static final long FOLLOW_MILLIS = 200;

  /** The pause between two rounds that delete unused positions and delivered segments. */
  static final long UPKEEP_MILLIS = 5_000;

  /**
   * The open segment of a reader's own stream is closed at this size, so that it can be deleted.
   */
  static final long BUFFER_SEGMENT_BYTES = 8 << 20;

  /** Segments of one shard that such a round deletes. */
  static final int TRIMMED_SEGMENTS = 256;

  /** How long a question for statistics waits for the leaders. */
  static final long STATS_MILLIS = 2_000;

  private ReaderLimits() {}
}
