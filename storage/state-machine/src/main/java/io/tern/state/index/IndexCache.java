package io.tern.state.index;

import io.tern.state.limits.IndexLimits;
import java.util.function.LongSupplier;

/**
 * The decoded rows of one partition's index. It writes late, so a message that is consumed soon
 * costs no row. What it holds never affects a decision.
 */
public final class IndexCache {
  private final IndexRows rows;
  private final LongSupplier capacity;
  private final int pageEntries;
  private final RowList clean = new RowList();
  private final RowList dirty = new RowList();
  private final RecentKeys recentKeys = new RecentKeys(this);
  private long accesses;
  private long capacityBytes;

  /**
   * @param capacity in bytes of heap; it is asked for each entry
   */
  public IndexCache(IndexRows rows, LongSupplier capacity) {
    this(rows, capacity, IndexLimits.PAGE_ENTRIES);
  }

  /** Small pages let a test build deep trees from few messages. */
  public IndexCache(IndexRows rows, LongSupplier capacity, int pageEntries) {
    this.rows = rows;
    this.capacity = capacity;
    this.pageEntries = pageEntries;
  }

  /** For a machine without storage. */
  public static IndexCache inMemory() {
    return new IndexCache(new MemoryRows(), () -> Long.MAX_VALUE);
  }

  /** How many rows it has read, written or deleted so far. */
  public long accesses() {
    return accesses;
  }

  /** An estimate of the heap that it takes. */
  public long bytes() {
    return clean.bytes() + dirty.bytes();
  }

  public RecentKeys recentKeys() {
    return recentKeys;
  }

  /** Called at a start and for each entry, with its queue time. */
  public void advance(long nowMillis) {
    capacityBytes = capacity.getAsLong();
    recentKeys.advance(nowMillis);
  }

  /** Shrinks it to its capacity. No caller may go on to change a row that it got earlier. */
  public void trim() {
    shrink(Math.min(capacityBytes / 2, IndexLimits.DIRTY_BYTES));
  }

  /** Writes all changed rows, for a checkpoint. */
  public void flush() {
    shrink(0);
  }

  private void shrink(long dirtyBytes) {
    while (dirty.bytes() > dirtyBytes) {
      CachedRow row = dirty.oldest();
      row.space.store(row);
      dirty.remove(row);
      row.isDirty = false;
      clean.add(row);
    }
    while (bytes() > capacityBytes) {
      CachedRow row = clean.oldest();
      row.space.evict(row);
    }
  }

  RowList listOf(CachedRow row) {
    return row.isDirty ? dirty : clean;
  }

  /** For the catalogue, which bypasses the cache because other threads read its rows. */
  public IndexRows uncachedRows() {
    return rows;
  }

  IndexRows rows() {
    accesses++;
    return rows;
  }

  int pageEntries() {
    return pageEntries;
  }
}
