package io.tern.disk;

import io.tern.disk.TableSpace.DeletedRange;
import io.tern.state.limits.DiskLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Finds ranges of a table whose files hold mostly deleted rows, however they were deleted. At the
 * start of each owner and each file, it compares a sample of live rows with the space that their
 * range takes. Used by {@link TableSpace}.
 */
final class TableSweep {
  /** What a row and a seek count towards the bytes of a sample and of a step. */
  private static final int ROW_BYTES = 100;

  private static final int SEEK_BYTES = 16 * 1024;

  private final TableSpace table;
  private int pauseRounds = DiskLimits.RECLAIM_SWEEP_ROUNDS;

  /** Where the next step begins. */
  private byte[] cursor = TableSpace.END;

  /** The table's state when the last pass began. An idle table is not swept again. */
  private List<Long> sweptState = List.of();

  TableSweep(TableSpace table) {
    this.table = table;
  }

  /**
   * Called in each round. Some rounds take a step, which reads a bounded amount of live rows.
   *
   * @param state figures that change when rows or files do
   */
  List<DeletedRange> round(RocksDB open, List<Long> state) throws RocksDBException {
    pauseRounds = Math.max(0, pauseRounds - 1);
    if (pauseRounds > 0 || (isAtEnd() && state.equals(sweptState))) {
      return List.of();
    }
    pauseRounds = DiskLimits.RECLAIM_SWEEP_ROUNDS;
    if (isAtEnd()) {
      cursor = new byte[1];
      sweptState = state;
    }
    NavigableSet<byte[]> fileStarts = new TreeSet<>(Arrays::compareUnsigned);
    table.files(open).forEach(file -> fileStarts.add(file.smallestKey()));
    List<DeletedRange> found = new ArrayList<>();
    try (RocksIterator rows = table.rows(open)) {
      for (long readBytes = 0; readBytes < DiskLimits.RECLAIM_SWEEP_BYTES && !isAtEnd(); ) {
        readBytes += SEEK_BYTES + sample(open, rows, fileStarts, found);
      }
    }
    return found;
  }

  /** Judges the range at the cursor, and moves on. Returns the bytes that it read in vain. */
  private long sample(
      RocksDB open, RocksIterator rows, NavigableSet<byte[]> fileStarts, List<DeletedRange> found)
      throws RocksDBException {
    rows.seek(cursor);
    byte[] to = TableSpace.keyOf(rows);
    byte[] nextOwner = table.nextOwner(to);
    long liveBytes = 0;
    if (table.bytesInFiles(open, to, nextOwner) >= DiskLimits.RECLAIM_RANGE_BYTES) {
      byte[] firstByte = new byte[1];
      while (liveBytes < DiskLimits.RECLAIM_SAMPLE_BYTES && isBefore(to, nextOwner)) {
        liveBytes += ROW_BYTES + rows.value(firstByte);
        rows.next();
        to = TableSpace.keyOf(rows);
      }
    }
    long deletedBytes = table.bytesInFiles(open, cursor, to) - liveBytes;
    if (deletedBytes < DiskLimits.RECLAIM_RANGE_BYTES) {
      byte[] nextFile = fileStarts.higher(to);
      cursor = nextFile != null && isBefore(nextFile, nextOwner) ? nextFile : nextOwner;
      return liveBytes;
    }
    // Neighbouring ranges are joined, so that a file is rewritten once.
    DeletedRange before =
        !found.isEmpty() && Arrays.equals(found.getLast().to(), cursor)
            ? found.removeLast()
            : new DeletedRange(cursor, cursor, 0);
    found.add(new DeletedRange(before.from(), to, before.bytes() + deletedBytes));
    cursor = to;
    return 0;
  }

  private boolean isAtEnd() {
    return !isBefore(cursor, TableSpace.END);
  }

  private static boolean isBefore(byte[] key, byte[] other) {
    return Arrays.compareUnsigned(key, other) < 0;
  }
}
