package io.tern.state.index;

import io.tern.state.limits.Limits;
import java.nio.ByteBuffer;

/**
 * Finds the number of a send or a receive attempt by its key, for at least five minutes. The rows
 * begin with their period of queue time, so one range delete forgets those of all queues and
 * topics.
 */
public final class RecentKeys {
  /** No owner's number begins with this byte. */
  private static final byte PREFIX = 0x7F;

  private final IndexCache cache;
  private long period;

  RecentKeys(IndexCache cache) {
    this.cache = cache;
  }

  public void put(long owner, long high, long low, long number) {
    cache
        .rows()
        .put(key(period, owner, high, low), RowWriter.encode(out -> out.number(number)).array());
  }

  /** The last number that was put, or 0. It need not look further back than that queue time. */
  public long find(long owner, long high, long low, long sinceMillis) {
    for (long each = period; each >= Math.max(period - 1, periodOf(sinceMillis)); each--) {
      byte[] row = cache.rows().get(key(each, owner, high, low));
      if (row != null) {
        return RowReader.decode(row, RowReader::number);
      }
    }
    return 0;
  }

  void advance(long nowMillis) {
    long before = period;
    period = periodOf(nowMillis);
    if (before > 0 && period > before) {
      cache.rows().deleteRange(key(before - 1, 0, 0, 0), key(period - 1, 0, 0, 0));
    }
  }

  private static long periodOf(long millis) {
    return 1 + millis / Limits.DEDUPLICATION_MILLIS;
  }

  private static byte[] key(long period, long owner, long high, long low) {
    return ByteBuffer.allocate(1 + 4 * Long.BYTES)
        .put(PREFIX)
        .putLong(period)
        .putLong(owner)
        .putLong(high)
        .putLong(low)
        .array();
  }
}
