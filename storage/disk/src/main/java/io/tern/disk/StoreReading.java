package io.tern.disk;

import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * What RocksDB tells of one partition's rows, for metrics; read by {@link MessageReader}.
 *
 * @param filesBytes of all table files
 * @param memtablesBytes rows that are in no file yet
 * @param pendingCompactionBytes what must be rewritten before the tables are in order again
 * @param writeStopped it takes no rows until compaction has caught up
 */
public record StoreReading(
    long filesBytes, long memtablesBytes, long pendingCompactionBytes, boolean writeStopped) {

  static StoreReading read(RocksDB open, Database database) throws RocksDBException {
    boolean stopped = false;
    for (ColumnFamilyHandle family : database.allFamilies()) {
      stopped |= open.getLongProperty(family, "rocksdb.is-write-stopped") != 0;
    }
    return new StoreReading(
        open.getAggregatedLongProperty("rocksdb.total-sst-files-size"),
        open.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables"),
        open.getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes"),
        stopped);
  }
}
