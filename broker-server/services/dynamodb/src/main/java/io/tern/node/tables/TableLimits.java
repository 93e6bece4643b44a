package io.tern.node.tables;

/**
 * The limits of lease tables. The leader keeps all keys and indexes in memory, so tables are small.
 */
public final class TableLimits {
  /** Tables of an account in a region. */
  public static final int TABLES = 2_500;

  /** Global secondary indexes of a table. */
  public static final int INDEXES = 5;

  /** Names in an answer of ListTables. */
  public static final int LISTED_TABLES = 100;

  /** The memory that one table takes with its indexes, and that all take together. */
  static final long TABLE_BYTES = 16L << 20;

  static final long TOTAL_BYTES = 64L << 20;

  /** What an item, and its entry in an index, take in memory beside their content. */
  static final int ITEM_OVERHEAD_BYTES = 200;

  static final int INDEX_OVERHEAD_BYTES = 100;

  static final int HASH_KEY_BYTES = 2_048;
  static final int SORT_KEY_BYTES = 1_024;

  /** What one request writes, as it is stored. */
  static final int WRITTEN_BYTES = 1 << 20;

  /** A query or scan ends when it has read this much. */
  static final int PAGE_BYTES = 1 << 20;

  /**
   * It also ends when its items take this much heap once parsed, as long lists of small values do.
   */
  static final long PARSED_PAGE_BYTES = 8L << 20;

  /** What is reserved for an encoded page, which may end with an item of the largest size. */
  static final long PAGE_ANSWER_BYTES = 2L << 20;

  /** What is reserved for an answer that may have an item. */
  static final long ITEM_ANSWER_BYTES = 400L << 10;

  /** It also ends when its filter may have looked at this much, so that others get their turn. */
  static final long FILTERED_BYTES = 256L << 20;

  /** A batch takes no more requests when it has this many, or writes and answers of this size. */
  static final int BATCH_REQUESTS = 256;

  static final int BATCH_BYTES = 512 << 10;

  /** Requests that wait at the leader. More are refused with an error that SDKs retry. */
  static final int WAITING_REQUESTS = 4_096;

  /** How often the leader deletes expired items and deleted tables, and how many at most. */
  static final long UPKEEP_MILLIS = 1_000;

  static final int UPKEEP_DELETIONS = 5_000;

  /** As in DynamoDB, an expiry time that is further in the past is ignored. */
  static final long EXPIRY_AGE_SECONDS = 5 * 365 * 86_400L;

  /** How long the token of a transaction is remembered. */
  static final long TOKEN_SECONDS = 600;

  /** Tables that have series of their own in the metrics. */
  static final int METERED_TABLES = 200;

  /** How long a jump of the wall clock must last before items expire by it. */
  static final long CLOCK_JUMP_MILLIS = 3_600_000;

  private TableLimits() {}
}
