package io.tern.simulator;

import io.tern.state.index.IndexCache;
import io.tern.state.index.IndexRows;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The index rows of one simulated replica. */
record SimulatedIndex(SortedMap<byte[], byte[]> rows) implements IndexRows {
  /** It keeps no row from one change to the next, whatever the level is. */
  static IndexCache withoutCaching() {
    IndexCache cache =
        new IndexCache(new SimulatedIndex(new TreeMap<>(Arrays::compareUnsigned)), () -> 0, 4);
    cache.startPaging();
    return cache;
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    return rows.get(key);
  }

  @Override
  public void put(byte[] key, byte[] value) {
    rows.put(key, value);
  }

  @Override
  public void delete(byte[] key) {
    rows.remove(key);
  }

  @Override
  public void deleteRange(byte[] from, byte[] end) {
    rows.subMap(from, end).clear();
  }
}
