package io.tern.definitions.setup;

import io.tern.support.Backoff;
import io.tern.support.rpc.RpcLimits;

/** The limits of {@code tern stream}, and those of the API that it checks before it begins. */
public final class StreamLimits {
  /** Open shards of one stream. */
  public static final int SHARDS = 1_000;

  public static final int LEAST_RETENTION_HOURS = 24;
  public static final int RETENTION_HOURS = 8_760;
  public static final int LEAST_RECORD_KIB = 1_024;
  public static final int RECORD_KIB = 10_240;
  public static final int RECORD_BYTES = RECORD_KIB * 1_024;
  public static final int KEY_CHARACTERS = 256;

  /** Records of one PutRecords. */
  public static final int BATCH_RECORDS = 500;

  /** Bytes of one PutRecords, unless its only record is larger. */
  public static final int BATCH_BYTES = 4 << 20;

  /** Records of one GetRecords. */
  public static final int READ_RECORDS = 1_000;

  /**
   * The pause after no shard had more records. A shard with throughput limits allows 5 reads a
   * second.
   */
  public static final long POLL_MILLIS = 500;

  /** Attempts in a row without progress. With the pauses below they take about 20 seconds. */
  public static final int ATTEMPTS = 14;

  public static final Backoff BACKOFF = new Backoff(100, 2_000);

  /** How often a stream is asked whether it is active again: for two minutes. */
  public static final int STATUS_CHECKS = 120_000 / RpcLimits.PROGRESS_MILLIS;

  private StreamLimits() {}
}
