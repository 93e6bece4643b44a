package io.tern.disk;

import io.tern.state.QueueId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Status;

/**
 * Some messages of a queue in their order, read by {@link MessageReader#peek}.
 *
 * @param complete false when the look was given up because of too many deleted rows on the way
 */
public record PeekedRows(List<PeekedRow> rows, boolean complete) {

  /** Deleted rows that one look passes by; they are there until the database is compacted. */
  private static final int DELETED_ROWS = 2_000_000;

  /**
   * Where to look and how much to take.
   *
   * @param newestFirst backwards from the newest instead of from the oldest on
   * @param beyond the number of the last message seen; 0 to begin at the end
   * @param bytes of contents, though one message at least is taken
   */
  public record Look(QueueId queue, boolean newestFirst, long beyond, int messages, long bytes) {
    /** The same look at another queue. */
    public Look in(QueueId other) {
      return new Look(other, newestFirst, beyond, messages, bytes);
    }
  }

  static PeekedRows read(RocksDB open, Database database, ReadOptions rowOptions, Look look)
      throws RocksDBException {
    List<PeekedRow> found = new ArrayList<>();
    long bytes = 0;
    try (Slice first = new Slice(Keys.message(look.queue(), 0));
        Slice end = new Slice(Keys.afterQueue(look.queue()));
        ReadOptions options =
            new ReadOptions()
                .setVerifyChecksums(true)
                .setFillCache(false)
                .setMaxSkippableInternalKeys(DELETED_ROWS)
                .setIterateLowerBound(first)
                .setIterateUpperBound(end);
        RocksIterator rows = open.newIterator(database.family(Table.MESSAGES), options)) {
      for (begin(rows, look); rows.isValid() && found.size() < look.messages(); next(rows, look)) {
        long number = Keys.numberOf(ByteBuffer.wrap(rows.key()));
        byte[] row = rows.value();
        bytes += row.length;
        if (bytes > look.bytes() && !found.isEmpty()) {
          break;
        }
        byte[] delivery =
            open.get(
                database.family(Table.DELIVERIES), rowOptions, Keys.message(look.queue(), number));
        found.add(PeekedRow.of(look.queue(), number, row, delivery));
        if (bytes >= look.bytes()) {
          // The next row would be read from the disk for nothing, and again by the next look.
          break;
        }
      }
      return new PeekedRows(found, isComplete(rows));
    }
  }

  private static void begin(RocksIterator rows, Look look) {
    if (!look.newestFirst()) {
      rows.seek(Keys.message(look.queue(), look.beyond() + 1));
    } else if (look.beyond() == 0) {
      rows.seekToLast();
    } else {
      rows.seekForPrev(Keys.message(look.queue(), look.beyond() - 1));
    }
  }

  private static void next(RocksIterator rows, Look look) {
    if (look.newestFirst()) {
      rows.prev();
    } else {
      rows.next();
    }
  }

  private static boolean isComplete(RocksIterator rows) throws RocksDBException {
    try {
      rows.status();
      return true;
    } catch (RocksDBException failure) {
      Status status = failure.getStatus();
      if (status != null && status.getCode() == Status.Code.Incomplete) {
        return false;
      }
      throw failure;
    }
  }
}
