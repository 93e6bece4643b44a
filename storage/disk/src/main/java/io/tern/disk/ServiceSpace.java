package io.tern.disk;

import io.tern.state.Bytes;
import io.tern.state.limits.DiskLimits;
import io.tern.state.limits.ServiceLimits;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;

/**
 * Removes deleted rows from the files of {@link Table#SERVICES} or {@link Table#INDEX}. Any range
 * may be deleted there, so the ranges are remembered, whereas {@link TableSpace} searches for them.
 * Used by {@link StoreSpace}.
 */
final class ServiceSpace {

  /** A deleted range, with keys as the table has them. */
  record KeyRange(Bytes from, Bytes to) {}

  /** No key begins with a byte above 0x7f. */
  private static final KeyRange ALL =
      new KeyRange(Bytes.of(new byte[] {0}), Bytes.of(new byte[] {(byte) 0xff}));

  private final Database database;
  private final Table rows;
  private final RocksSettings settings;
  private final List<KeyRange> deleted = new ArrayList<>();
  private @Nullable TableSpace table;
  private int pauseRounds;

  /** Whether the files may hold deletions from before the store was opened. */
  private boolean inherited;

  ServiceSpace(Database database, Table rows, RocksSettings settings) {
    this.rows = rows;
    this.database = database;
    this.settings = settings;
    this.inherited = database.has(rows);
  }

  /** After the range deletes were written. */
  synchronized void remember(List<KeyRange> ranges) {
    deleted.addAll(ranges);
    if (deleted.size() > ServiceLimits.DELETED_RANGES) {
      deleted.clear();
      deleted.add(ALL);
    }
  }

  private synchronized List<KeyRange> take() {
    List<KeyRange> ranges = deleted.contains(ALL) ? List.of(ALL) : List.copyOf(deleted);
    deleted.clear();
    return ranges;
  }

  /** One round; returns about how many bytes it compacted away. */
  long compact(RocksDB open, long leastBytes, CompactRangeOptions options) throws RocksDBException {
    if (!database.has(rows)) {
      return 0;
    }
    ColumnFamilyHandle family = database.family(rows);
    TableSpace space = table == null ? new TableSpace(family, Integer.BYTES, settings) : table;
    table = space;
    if (inherited && hasRangeDeletes(open, family)) {
      remember(List.of(ALL));
    }
    inherited = false;
    pauseRounds = Math.max(0, pauseRounds - 1);
    // It takes care of rows that were deleted one by one.
    long bytes = space.compact(open, leastBytes, options);
    return pauseRounds > 0 ? bytes : bytes + compactRanges(open, space, leastBytes, options);
  }

  private long compactRanges(
      RocksDB open, TableSpace space, long leastBytes, CompactRangeOptions options)
      throws RocksDBException {
    List<KeyRange> ranges = take();
    List<KeyRange> left = ranges;
    try {
      long estimate =
          ranges.stream()
              .mapToLong(
                  range -> space.bytesInFiles(open, range.from().array(), range.to().array()))
              .sum();
      if (estimate == 0 || estimate < leastBytes) {
        return 0;
      }
      pauseRounds = DiskLimits.RECLAIM_TABLE_PAUSE_ROUNDS;
      ColumnFamilyHandle family = database.family(rows);
      long before = fileBytes(open, family);
      for (KeyRange range : ranges) {
        open.compactRange(family, range.from().array(), range.to().array(), options);
      }
      left = List.of();
      // The estimate includes live rows if ranges were merged or written again.
      return Math.max(0, before - fileBytes(open, family));
    } finally {
      remember(left);
    }
  }

  private static long fileBytes(RocksDB open, ColumnFamilyHandle family) throws RocksDBException {
    return open.getLongProperty(family, "rocksdb.live-sst-files-size");
  }

  private static boolean hasRangeDeletes(RocksDB open, ColumnFamilyHandle family)
      throws RocksDBException {
    return open.getPropertiesOfAllTables(family).values().stream()
        .mapToLong(TableProperties::getNumRangeDeletions)
        .anyMatch(count -> count > 0);
  }
}
