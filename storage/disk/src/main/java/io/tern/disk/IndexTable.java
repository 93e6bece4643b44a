package io.tern.disk;

import io.tern.state.Bytes;
import io.tern.state.index.IndexFailure;
import io.tern.state.index.IndexRows;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * The rows of {@link Table#INDEX}, which the machine writes on the apply thread. They bypass the
 * entry's batch, because the same entry may read them.
 */
record IndexTable(Database database, RocksSettings settings, StoreSpace space)
    implements IndexRows {
  @FunctionalInterface
  private interface Write {
    void to(RocksDB open, ColumnFamilyHandle family) throws RocksDBException;
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    try {
      return database.get(Table.INDEX, key);
    } catch (RuntimeException failure) {
      throw new IndexFailure(failure);
    }
  }

  @Override
  public List<byte[]> scan(byte[] from, byte[] end, int limit, boolean isDescending) {
    try {
      return database.use(
          "scan the index",
          open -> {
            List<byte[]> values = new ArrayList<>();
            if (!database.has(Table.INDEX)) {
              return values;
            }
            try (Slice lower = new Slice(from);
                Slice upper = new Slice(end);
                ReadOptions options =
                    RocksSettings.scanOptionsUpTo(upper)
                        .setIterateLowerBound(lower)
                        .setFillCache(true);
                RocksIterator rows = open.newIterator(database.family(Table.INDEX), options)) {
              Runnable start = isDescending ? rows::seekToLast : rows::seekToFirst;
              Runnable step = isDescending ? rows::prev : rows::next;
              for (start.run(); rows.isValid() && values.size() < limit; step.run()) {
                values.add(rows.value());
              }
              rows.status();
            }
            return values;
          });
    } catch (RuntimeException failure) {
      throw new IndexFailure(failure);
    }
  }

  @Override
  public void put(byte[] key, byte[] value) {
    write((open, family) -> open.put(family, settings.writeOptions(), key, value));
  }

  @Override
  public void delete(byte[] key) {
    write((open, family) -> open.delete(family, settings.writeOptions(), key));
  }

  @Override
  public void deleteRange(byte[] from, byte[] end) {
    if (database.has(Table.INDEX)) {
      write((open, family) -> open.deleteRange(family, settings.writeOptions(), from, end));
      space.indexRangeWasDeleted(new ServiceSpace.KeyRange(Bytes.of(from), Bytes.of(end)));
    }
  }

  private void write(Write write) {
    try {
      database.<@Nullable Void>use(
          "write a row of the index",
          open -> {
            write.to(open, database.familyForWriting(Table.INDEX));
            return null;
          });
    } catch (RuntimeException failure) {
      throw new IndexFailure(failure);
    }
  }
}
