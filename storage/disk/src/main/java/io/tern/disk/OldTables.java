package io.tern.disk;

import io.tern.disk.migration.OldRows;
import io.tern.state.QueueId;
import io.tern.state.TopicId;
import io.tern.state.queue.QueueImage.RememberedSend;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Gives the package {@code migration} the rows that only earlier releases wrote. */
record OldTables(Database database) implements OldRows {

  @Override
  public byte @Nullable [] chunk(QueueId queue, QueueList list, int chunk) {
    return database.get(Table.IMAGE, Keys.imageChunk(queue, list.number(), chunk));
  }

  @Override
  public List<RememberedSend> sends(QueueId owner, long from, int most) {
    List<RememberedSend> page = new ArrayList<>();
    database.walk(
        Table.DEDUPLICATION,
        Keys.message(owner, from),
        (key, value) -> {
          if (!Keys.queueOf(key).equals(owner) || page.size() == most) {
            return null;
          }
          page.add(RowCodec.send(Keys.numberOf(key), value));
          return Database.NEXT;
        });
    return page;
  }

  /** Checks that every deduplication ID belongs to a queue or topic that the image knows. */
  void requireOwners() {
    database.walk(
        Table.DEDUPLICATION,
        Database.NEXT,
        (key, _) -> {
          QueueId owner = Keys.queueOf(key);
          if (database.get(Table.IMAGE, Keys.imageQueue(owner)) == null
              && database.get(Table.IMAGE, Keys.imageTopic(new TopicId(owner.number()))) == null) {
            throw new UnreadableBytes(
                "The image does not know " + owner + ", which has deduplication rows.");
          }
          return Keys.afterQueue(owner);
        });
  }

  /** Deletes the deduplication IDs, which the index has by the time of a new checkpoint. */
  void deleteSends(WriteBatch batch, StoreSpace space) throws RocksDBException {
    if (!database.isEmpty(Table.DEDUPLICATION)) {
      batch.deleteRange(
          database.family(Table.DEDUPLICATION),
          Keys.message(new QueueId(0), 0),
          Keys.message(new QueueId(Long.MAX_VALUE), Long.MAX_VALUE));
      space.rangeWasDeleted(Table.DEDUPLICATION);
    }
  }
}
