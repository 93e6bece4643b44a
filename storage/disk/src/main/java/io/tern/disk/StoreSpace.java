package io.tern.disk;

import io.tern.state.QueueId;
import io.tern.state.TopicId;
import io.tern.state.limits.DiskLimits;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The disk space of one partition's rows: measures it, and compacts deleted rows away. One
 * background thread calls the public methods, which throw {@link StoreClosed}.
 */
public final class StoreSpace {
  private final Database database;
  private final Map<Table, TableSpace> tables = new EnumMap<>(Table.class);
  private final ServiceSpace services;
  private final ServiceSpace index;
  private final AtomicLong writtenBytes = new AtomicLong();
  private final CompactRangeOptions compaction =
      new CompactRangeOptions()
          .setExclusiveManualCompaction(false)
          .setAllowWriteStall(true)
          // Deleted rows go when their tombstone reaches them; the last level needs no second pass.
          .setBottommostLevelCompaction(BottommostLevelCompaction.kSkip);
  private volatile boolean cancelled;
  private long rounds;

  StoreSpace(Database database, RocksSettings settings) {
    this.database = database;
    this.services = new ServiceSpace(database, Table.SERVICES, settings);
    this.index = new ServiceSpace(database, Table.INDEX, settings);
    for (Table table :
        List.of(Table.MESSAGES, Table.BODIES, Table.DELIVERIES, Table.DEDUPLICATION)) {
      tables.put(table, new TableSpace(database.family(table), Long.BYTES, settings));
    }
    tables.put(
        Table.OUTBOX, new TableSpace(database.family(Table.OUTBOX), Integer.BYTES, settings));
  }

  void wrote(long bytes) {
    writtenBytes.addAndGet(bytes);
  }

  void rangeWasDeleted(Table table) {
    TableSpace space = tables.get(table);
    if (space != null) {
      space.rangeWasDeleted();
    }
  }

  void serviceRangesWereDeleted(List<ServiceSpace.KeyRange> ranges) {
    services.remember(ranges);
  }

  void indexRangeWasDeleted(ServiceSpace.KeyRange range) {
    index.remember(List.of(range));
  }

  /** The bytes of rows and deletes that were written since the last call. */
  public long takeWrittenBytes() {
    return writtenBytes.getAndSet(0);
  }

  /** The size of the table files that the open database uses. */
  public long fileBytes() {
    return database.use(
        "measure its files", open -> open.getAggregatedLongProperty("rocksdb.live-sst-files-size"));
  }

  /** About what a queue's messages between two numbers take in files. For any thread. */
  public long messageBytes(QueueId queue, long first, long last) {
    return bytesInFiles(Table.MESSAGES, Keys.message(queue, first), Keys.message(queue, last + 1));
  }

  /** About what a topic's bodies from that number on take in files. For any thread. */
  public long bodyBytes(TopicId topic, long first) {
    return bytesInFiles(Table.BODIES, Keys.body(topic, first), Keys.afterTopic(topic));
  }

  private long bytesInFiles(Table table, byte[] from, byte[] to) {
    return database.use(
        "measure a backlog",
        open -> Objects.requireNonNull(tables.get(table)).bytesInFiles(open, from, to));
  }

  /** The size of the table files that the open database has dropped and checkpoints still hold. */
  public long bytesOnlyIn(Checkpoints checkpoints) {
    Set<String> live =
        database.use("list the tables", RocksDB::getLiveFilesMetaData).stream()
            .map(table -> String.valueOf(Path.of(table.fileName()).getFileName()))
            .collect(Collectors.toSet());
    return checkpoints.tableBytesBesides(live);
  }

  /**
   * One round of compacting, in the tables whose files hold at least that many bytes of deleted
   * rows. Deleted ranges are gone when it returns; rows that were deleted one by one go soon after.
   * Some rounds also merge small files.
   *
   * @return about how many bytes are gone
   */
  public long compactDeleted(long leastBytes) {
    return database.use(
        "compact deleted rows",
        open -> {
          try {
            if (++rounds % DiskLimits.RECLAIM_TABLE_PAUSE_ROUNDS == 0) {
              for (ColumnFamilyHandle family : database.allFamilies()) {
                SmallFiles.merge(open, family);
              }
            }
            long bytes = 0;
            for (TableSpace table : tables.values()) {
              bytes += table.compact(open, leastBytes, compaction);
            }
            return bytes
                + services.compact(open, leastBytes, compaction)
                + index.compact(open, leastBytes, compaction);
          } catch (RocksDBException failure) {
            if (cancelled) {
              throw new StoreClosed();
            }
            throw failure;
          }
        });
  }

  /** Ends a running compaction, so that closing the database need not wait for it. */
  synchronized void cancel() {
    if (!cancelled) {
      cancelled = true;
      compaction.setCanceled(true);
    }
  }

  /** After the database is closed. */
  void close() {
    compaction.close();
  }
}
