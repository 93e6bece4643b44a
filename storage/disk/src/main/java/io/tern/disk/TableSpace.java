package io.tern.disk;

import io.tern.state.limits.DiskLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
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
  private final int ownerBytes;
  private final ColumnFamilyHandle family;
  private final RocksSettings settings;

  /** True at first: a checkpoint may hold rows that were deleted before the store was opened. */
  private final AtomicBoolean rangeDeleted = new AtomicBoolean(true);

  /** What the last search found and left, because it was too little. */
  private long leftBytes;

  private int searchPauseRounds;
  private int flushPauseRounds;
  private int sweepPauseRounds = DiskLimits.RECLAIM_SWEEP_ROUNDS;

  /** What the last sweep depended on. An idle table is not swept again. */
  private List<Long> sweptState = List.of();

  /** Keys without a live row, and the bytes that they still take in files. */
  @SuppressWarnings("ArrayRecordComponent") // Keys as RocksDB takes them; never compared.
  private record DeletedRange(byte[] from, byte[] to, long bytes) {}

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
    sweepPauseRounds = Math.max(0, sweepPauseRounds - 1);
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
    // RocksDB counts deletes, not their bytes, and overlooks large messages among small ones.
    List<Long> state = List.of(fileBytes, deletes, Long.highestOneBit(leastBytes));
    boolean sweeps = sweepPauseRounds == 0 && !state.equals(sweptState);
    if (searchPauseRounds > 0
        || !(rangeDeleted.getAndSet(false) || leftBytes >= leastBytes || sweeps)) {
      return 0;
    }
    // Should the search or a compaction fail, a later round tries again.
    leftBytes = Long.MAX_VALUE;
    searchPauseRounds = DiskLimits.RECLAIM_TABLE_PAUSE_ROUNDS;
    List<DeletedRange> ranges = new ArrayList<>();
    NavigableSet<byte[]> fileStarts = new TreeSet<>(Arrays::compareUnsigned);
    if (sweeps) {
      files(open).forEach(file -> fileStarts.add(file.smallestKey()));
    }
    int seeks = search(open, fileStarts, ranges);
    long foundBytes = ranges.stream().mapToLong(DeletedRange::bytes).sum();
    long compactedBytes = foundBytes >= leastBytes ? foundBytes : 0;
    if (compactedBytes > 0) {
      for (DeletedRange range : ranges) {
        open.compactRange(family, range.from(), range.to(), options);
      }
    }
    leftBytes = foundBytes - compactedBytes;
    searchPauseRounds = Math.min(searchPauseRounds, seeks / DiskLimits.RECLAIM_SEEKS_PER_ROUND);
    if (sweeps) {
      sweptState = state;
      sweepPauseRounds =
          DiskLimits.RECLAIM_SWEEP_ROUNDS + seeks / DiskLimits.RECLAIM_SWEEP_SEEKS_PER_ROUND;
    }
    return compactedBytes;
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

  private Stream<SstFileMetaData> files(RocksDB open) {
    return open.getColumnFamilyMetaData(family).levels().stream()
        .flatMap(level -> level.files().stream());
  }

  /**
   * A range delete removes the oldest rows of an owner, so they lie before its first live row.
   * Seeks once for each owner that has rows and for each of those further keys, and returns how
   * often.
   */
  private int search(RocksDB open, NavigableSet<byte[]> further, List<DeletedRange> found)
      throws RocksDBException {
    byte[] end = new byte[Keys.MAX_BYTES];
    Arrays.fill(end, (byte) 0xff);
    try (RocksIterator rows = open.newIterator(family, settings.scanOptions())) {
      byte[] from = new byte[ownerBytes];
      for (int seeks = 1; ; seeks++) {
        rows.seek(from);
        rows.status();
        byte[] to = rows.isValid() ? rows.key() : end;
        long bytes = bytesInFiles(open, from, to);
        if (bytes >= DiskLimits.RECLAIM_RANGE_BYTES) {
          found.add(new DeletedRange(from, to, bytes));
        }
        from = Arrays.copyOf(to, ownerBytes);
        if (!increment(from)) {
          return seeks;
        }
        byte[] next = further.higher(to);
        if (next != null && Arrays.compareUnsigned(next, from) < 0) {
          from = next;
        }
      }
    }
  }

  /** Makes it the next owner; false if there can be none. */
  private static boolean increment(byte[] owner) {
    for (int i = owner.length - 1; i >= 0; i--) {
      if (++owner[i] != 0) {
        return true;
      }
    }
    return false;
  }

  long bytesInFiles(RocksDB open, byte[] from, byte[] to) {
    try (Slice start = new Slice(from);
        Slice limit = new Slice(to)) {
      List<Range> range = List.of(new Range(start, limit));
      return open.getApproximateSizes(family, range, SizeApproximationFlag.INCLUDE_FILES)[0];
    }
  }
}
