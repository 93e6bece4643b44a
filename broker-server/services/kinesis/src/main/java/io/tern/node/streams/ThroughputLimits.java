package io.tern.node.streams;

/** AWS's limits for one shard, and the load at which an on-demand stream splits a shard. */
final class ThroughputLimits {
  /** Bytes of data and keys that may be written in a second. */
  static final int WRITTEN_BYTES = 1 << 20;

  /** Records that may be written in a second. */
  static final int WRITTEN_RECORDS = 1_000;

  /** Bytes that GetRecords may return in a second. */
  static final int RETURNED_BYTES = 2 << 20;

  /** Calls of GetRecords in a second, and as many of GetShardIterator. */
  static final int READ_CALLS = 5;

  /** A shard is hot while it gets more bytes than this in a second. */
  static final int HOT_BYTES = 500_000;

  /** A shard is also hot while it gets more records than this in a second. */
  static final int HOT_RECORDS = 500;

  /** The period over which the load of a shard is averaged. */
  static final long SAMPLE_MILLIS = 10_000;

  /** A shard is split when it has been hot for this many periods in a row. */
  static final int HOT_SAMPLES = 2;

  /**
   * A split never makes a shard narrower than one of this many equal ones. No split helps against a
   * single hot key, so there must be an end.
   */
  static final int GROWN_SHARDS = 256;

  private ThroughputLimits() {}
}
