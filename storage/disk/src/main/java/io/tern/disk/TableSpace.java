package io.tern.disk;

import io.tern.state.limits.DiskLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.SstFileMetaData;

/**
 * Removes deleted rows from the files of one table whose keys are an owner (a queue, a topic or a
 * destination) and a number. It only flushes and compacts, so a wrong estimate costs time and never
 * a row. Used by {@link StoreSpace}.
 */
final class TableSpace {
  /** Follows every key. */
  static final byte[] END = HexFormat.of().parseHex("ff".repeat(Keys.MAX_BYTES));

  private final int ownerBytes;
  private final ColumnFamilyHandle family;
  private final RocksSettings settings;
  private final TableSweep sweep = new TableSweep(this);

  /** True at first: a checkpoint may hold rows that were deleted before the store was opened. */
  private final AtomicBoolean rangeDeleted = new AtomicBoolean(true);

  /** What the last search found and left, because it was too little. */
  private long leftBytes;

  private int searchPauseRounds;
  private int flushPauseRounds;

  /** A range of keys, and the bytes that its deleted rows still take in files. */
  @SuppressWarnings("ArrayRecordComponent") // Keys as RocksDB takes them; never compared.
  record DeletedRange(byte[] from, byte[] to, long bytes) {}

  TableSpace(ColumnFamilyHandle family, int ownerBytes, RocksSettings settings) {
    this.ownerBytes = ownerBytes;
    this.family = family;
    this.settings = settings;
  }

  /** On the apply thread, after a range delete was written. */
  void rangeWasDeleted() {
    rangeDeleted.set(true);
  }

  /** One round; returns about how many bytes it compacted away. */
  long compact(RocksDB open, long leastBytes, CompactRangeOptions options) throws RocksDBException {
    searchPauseRounds = Math.max(0, searchPauseRounds - 1);
    flushPauseRounds = Math.max(0, flushPauseRounds - 1);
    long fileBytes = open.getLongProperty(family, "rocksdb.live-sst-files-size");
    if (fileBytes < leastBytes) {
      return 0;
    }
    long deletes = open.getLongProperty(family, "rocksdb.num-deletes-active-mem-table");
    if (flushPauseRounds == 0 && bytesDeletedInMemory(open, deletes) >= leastBytes) {
      // RocksDB compacts a file of mostly deletes by itself; see RocksSettings.
      open.flush(settings.flushOptions(), family);
      flushPauseRounds = DiskLimits.RECLAIM_TABLE_PAUSE_ROUNDS;
    }
    long compactedBytes = compactRangeDeletes(open, leastBytes, options);
    // RocksDB counts deletes, not their bytes, and overlooks large messages among small ones.
    List<Long> state = List.of(fileBytes, deletes, Long.highestOneBit(leastBytes));
    return compactedBytes + compact(open, sweep.round(open, state), leastBytes, options);
  }

  private long compactRangeDeletes(RocksDB open, long leastBytes, CompactRangeOptions options)
      throws RocksDBException {
    if (searchPauseRounds > 0 || !(rangeDeleted.getAndSet(false) || leftBytes >= leastBytes)) {
      return 0;
    }
    // Should the search or a compaction fail, a later round tries again.
    leftBytes = Long.MAX_VALUE;
    searchPauseRounds = DiskLimits.RECLAIM_TABLE_PAUSE_ROUNDS;
    List<DeletedRange> ranges = new ArrayList<>();
    int seeks = search(open, ranges);
    long compactedBytes = compact(open, ranges, leastBytes, options);
    leftBytes = bytesOf(ranges) - compactedBytes;
    searchPauseRounds = Math.min(searchPauseRounds, seeks / DiskLimits.RECLAIM_SEEKS_PER_ROUND);
    return compactedBytes;
  }

  private long compact(
      RocksDB open, List<DeletedRange> ranges, long leastBytes, CompactRangeOptions options)
      throws RocksDBException {
    if (bytesOf(ranges) < leastBytes) {
      return 0;
    }
    for (DeletedRange range : ranges) {
      open.compactRange(family, range.from(), range.to(), options);
    }
    return bytesOf(ranges);
  }

  private static long bytesOf(List<DeletedRange> ranges) {
    return ranges.stream().mapToLong(DeletedRange::bytes).sum();
  }

  /**
   * An upper estimate of what the single deletes in the memtable remove from files. Under steady
   * traffic there are as many new rows as deletes, and it is zero.
   */
  private long bytesDeletedInMemory(RocksDB open, long deletes) throws RocksDBException {
    long puts = open.getLongProperty(family, "rocksdb.num-entries-active-mem-table") - deletes;
    if (deletes <= puts) {
      return 0;
    }
    long rowBytes =
        files(open)
            .filter(file -> file.numEntries() > 0)
            .mapToLong(file -> file.size() / file.numEntries())
            .max()
            .orElse(0);
    return (deletes - puts) * rowBytes;
  }

  Stream<SstFileMetaData> files(RocksDB open) {
    return open.getColumnFamilyMetaData(family).levels().stream()
        .flatMap(level -> level.files().stream());
  }

  RocksIterator rows(RocksDB open) {
    return open.newIterator(family, settings.scanOptions());
  }

  /**
   * A range delete removes the oldest rows of an owner, so they lie before its first live row.
   * Seeks once for each owner that has rows, and returns how often.
   */
  private int search(RocksDB open, List<DeletedRange> found) throws RocksDBException {
    try (RocksIterator rows = rows(open)) {
      int seeks = 0;
      for (byte[] from = new byte[ownerBytes]; !Arrays.equals(from, END); seeks++) {
        rows.seek(from);
        byte[] to = keyOf(rows);
        long bytes = bytesInFiles(open, from, to);
        if (bytes >= DiskLimits.RECLAIM_RANGE_BYTES) {
          found.add(new DeletedRange(from, to, bytes));
        }
        from = nextOwner(to);
      }
      return seeks;
    }
  }

  /** The current key, or {@link #END} after the last row. */
  static byte[] keyOf(RocksIterator rows) throws RocksDBException {
    if (rows.isValid()) {
      return rows.key();
    }
    rows.status();
    return END;
  }

  /** The first key after all keys of the same owner, or {@link #END}. */
  byte[] nextOwner(byte[] key) {
    byte[] owner = Arrays.copyOf(key, ownerBytes);
    for (int i = owner.length - 1; i >= 0; i--) {
      if (++owner[i] != 0) {
        return owner;
      }
    }
    return END;
  }

  long bytesInFiles(RocksDB open, byte[] from, byte[] to) {
    try (Slice start = new Slice(from);
        Slice limit = new Slice(to)) {
      List<Range> range = List.of(new Range(start, limit));
      return open.getApproximateSizes(family, range, SizeApproximationFlag.INCLUDE_FILES)[0];
    }
  }
}
