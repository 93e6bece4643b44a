package io.tern.state.index;

import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Rows in a sorted map, for a machine that has no storage. Any thread may use it. */
public final class MemoryRows implements IndexRows {
  private final TreeMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);

  @Override
  public synchronized byte @Nullable [] get(byte[] key) {
    return rows.get(key);
  }

  @Override
  public synchronized List<byte[]> scan(byte[] from, byte[] end, int limit, boolean isDescending) {
    NavigableMap<byte[], byte[]> range = rows.subMap(from, true, end, false);
    return (isDescending ? range.descendingMap() : range).values().stream().limit(limit).toList();
  }

  @Override
  public synchronized void put(byte[] key, byte[] value) {
    rows.put(key, value);
  }

  @Override
  public synchronized void delete(byte[] key) {
    rows.remove(key);
  }

  @Override
  public synchronized void deleteRange(byte[] from, byte[] end) {
    rows.subMap(from, end).clear();
  }
}
