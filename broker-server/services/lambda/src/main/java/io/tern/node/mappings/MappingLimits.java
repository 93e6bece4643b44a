package io.tern.node.mappings;

import io.tern.support.Backoff;

/** The limits of event source mappings. */
public final class MappingLimits {
  /** Mappings in the cluster. */
  public static final int MAPPINGS = 1_000;

  /** Filters of one mapping, as on AWS. */
  public static final int FILTERS = 5;

  /** Mappings in one page of a list, as on AWS. */
  public static final int PAGE_MAPPINGS = 100;

  /** How long a request waits for statistics, or for a leader to follow a change. */
  public static final long ASK_MILLIS = 3_000;

  /** Mappings with metrics of their own on a node. */
  static final int METERED_MAPPINGS = 200;

  /** Calls at once with which the mapping of a queue begins, as on AWS. */
  static final int FIRST_CONCURRENCY = 5;

  /** While all its calls are busy it gets another after this time: 300 a minute, as on AWS. */
  static final long GROWTH_MILLIS = 200;

  /** Calls at once of one mapping of a queue, whatever its MaximumConcurrency is. */
  static final int CONCURRENCY = 256;

  /** Calls of all queues on a node, beyond which each mapping has only one. */
  static final int NODE_CONCURRENCY = 512;

  /**
   * Messages that wait for memory are hidden for at least this long, and again after a third of it.
   */
  static final long WAITING_HIDDEN_MILLIS = 30_000;

  /** How often a leader compares its pollers with the catalogue, if no request tells it to. */
  static final long FOLLOW_MILLIS = 1_000;

  /** Messages stay hidden for this long after a call's time is over, for deleting them. */
  static final long DELETE_MILLIS = 1_000;

  /** The pauses before a function that could not be reached is called again. */
  static final Backoff BACKOFF = new Backoff(100, 5_000);

  /** The pause before another call, while the node has too many. */
  static final long NO_ROOM_PAUSE_MILLIS = 1_000;

  /** Records and bytes that are read from a shard at once, for all its parallel calls. */
  static final int SHARD_RECORDS = 10_000;

  static final long SHARD_BYTES = 4 << 20;

  /** How deep the JSON of a message may be nested for filters to look into it. */
  static final int FILTERED_DEPTH = 900;

  private MappingLimits() {}
}
