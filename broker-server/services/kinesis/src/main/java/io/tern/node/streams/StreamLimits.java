package io.tern.node.streams;

import io.tern.node.shards.ShardLimits;

/** The limits of streams outside the rules of shards, which have {@link ShardLimits}. */
public final class StreamLimits {
  /** Open shards of one account in one region. */
  public static final int ACCOUNT_SHARDS = 10_000;

  /** Open shards of one stream. */
  public static final int STREAM_SHARDS = 1_000;

  /** On-demand streams of one account in one region. */
  public static final int ON_DEMAND_STREAMS = 1_000;

  /** The shortest retention period, which is also that of a new stream. */
  public static final int LEAST_RETENTION_HOURS = 24;

  /** The longest retention period. */
  public static final int RETENTION_HOURS = 8_760;

  /** Registered consumers of one stream. */
  public static final int CONSUMERS = 20;

  /** The same for an on-demand stream whose account has a billing commitment. */
  public static final int COMMITTED_CONSUMERS = 50;

  /** The highest warm throughput of a stream. */
  public static final int WARM_THROUGHPUT_MIBPS = 10_240;

  /** The tag that, with the value {@code true}, gives a stream's shards AWS's throughput limits. */
  public static final String THROUGHPUT_TAG = "tern:throughput-limits";

  /** The resource policy of one stream or consumer. */
  public static final int POLICY_CHARACTERS = 20_480;

  /** Shards in one answer of ListShards. */
  public static final int PAGE_SHARDS = 1_000;

  /** Entries in one page of the other lists. */
  public static final int PAGE_ENTRIES = 100;

  /** How long a NextToken is valid. */
  public static final long PAGE_TOKEN_MILLIS = 300_000;

  /** A stream's definition, with its closed shards, consumers, tags and policies. */
  public static final int DEFINITION_BYTES = 180 * 1_024;

  /** The records of one PutRecords or GetRecords, with their keys. */
  public static final int CALL_BYTES = 10 << 20;

  /** Records are put together into a chunk of up to this size; a larger record is alone. */
  static final int CHUNK_BYTES = 256 * 1_024;

  /** The chunks of one command. A record of 1 MiB fits without being cut into pieces. */
  static final int COMMAND_BYTES = ShardLimits.PIECE_BYTES + 64 * 1_024;

  /** What one read takes from disk, unless its first block is larger. */
  public static final int READ_BYTES = 4 << 20;

  /** A read up to this size needs no turn. */
  static final int SMALL_READ_BYTES = 64 * 1_024;

  /** A node runs one larger read at a time for each this much of its heap. */
  static final long HEAP_BYTES_PER_READ = 64L << 20;

  /** Larger reads that may wait for their turn on one node. */
  static final int QUEUED_READS = 2_000;

  /** Reads that may wait for records at the leader of one partition. */
  static final int WAITING_READS = 20_000;

  /** How often a request follows a stream that changes under it. */
  static final int ATTEMPTS = 16;

  /** The pause between two rounds of a leader's upkeep. */
  static final long UPKEEP_MILLIS = 5_000;

  /** Segments that one command deletes. */
  static final int TRIMMED_SEGMENTS = 256;

  /** Shards whose segments one round of upkeep looks at. */
  static final int UPKEEP_SHARDS = 256;

  /** The pause before a deletion of segments that had no effect is proposed again. */
  static final long TRIM_RETRY_MILLIS = 300_000;

  /**
   * An idle partition with streams logs its clock this often, or a new leader would set it back.
   */
  static final long CLOCK_TICK_MILLIS = 60_000;

  /** How far the clocks of clients and nodes may differ. */
  public static final long CLOCK_SKEW_MILLIS = 300_000;

  /** How long a shard iterator is valid. */
  public static final long ITERATOR_MILLIS = 300_000;

  private StreamLimits() {}
}
