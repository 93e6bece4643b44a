package io.tern.disk;

import io.tern.state.limits.DiskLimits;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;

/**
 * Merges neighbouring small files of a table. A backlog that grows slowly gets a file from each
 * compaction, which overlaps no other, so RocksDB never merges it. Used by {@link StoreSpace}.
 */
final class SmallFiles {
  private SmallFiles() {}

  static void merge(RocksDB open, ColumnFamilyHandle family) throws RocksDBException {
    for (LevelMetaData level : open.getColumnFamilyMetaData(family).levels()) {
      // RocksDB itself limits the number of files in level 0.
      if (level.level() > 0) {
        merge(open, family, level.level(), firstRun(level.files()));
      }
    }
  }

  /** The names of the first small neighbours that are worth merging, if there are any. */
  private static List<String> firstRun(List<SstFileMetaData> inKeyOrder) {
    List<String> run = new ArrayList<>();
    for (SstFileMetaData file : inKeyOrder) {
      if (file.size() < DiskLimits.SMALL_FILE_BYTES && run.size() < DiskLimits.MOST_MERGED_FILES) {
        run.add(file.fileName());
      } else if (run.size() >= DiskLimits.LEAST_MERGED_FILES) {
        break;
      } else {
        run.clear();
      }
    }
    return run.size() >= DiskLimits.LEAST_MERGED_FILES ? run : List.of();
  }

  private static void merge(RocksDB open, ColumnFamilyHandle family, int level, List<String> files)
      throws RocksDBException {
    if (files.isEmpty()) {
      return;
    }
    try (CompactionOptions options = new CompactionOptions()) {
      options.setCompression(CompressionType.LZ4_COMPRESSION);
      var _ = open.compactFiles(options, family, files, level, 0, null);
    } catch (RocksDBException failure) {
      Status status = failure.getStatus();
      boolean anotherCompactionTookThem =
          status != null
              && (status.getCode() == Status.Code.Aborted
                  || status.getCode() == Status.Code.InvalidArgument);
      if (!anotherCompactionTookThem) {
        throw failure;
      }
    }
  }
}
