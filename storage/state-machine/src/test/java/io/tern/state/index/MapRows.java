package io.tern.state.index;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Rows in a sorted map, for tests without a disk. It counts its calls, and can fail. */
public final class MapRows implements IndexRows {
  private final TreeMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
  long calls;
  boolean fails;

  /** With pages of four entries. */
  public IndexCache cache(long bytes) {
    return new IndexCache(this, () -> bytes, 4);
  }

  public List<String> content() {
    HexFormat hex = HexFormat.of();
    return rows.entrySet().stream()
        .map(row -> hex.formatHex(row.getKey()) + "=" + hex.formatHex(row.getValue()))
        .toList();
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    return counted().get(key);
  }

  @Override
  public List<byte[]> scan(byte[] from, byte[] end, int limit, boolean isDescending) {
    throw new AssertionError("the index of messages needs no scan");
  }

  @Override
  public void put(byte[] key, byte[] value) {
    counted().put(key, value);
  }

  @Override
  public void delete(byte[] key) {
    counted().remove(key);
  }

  @Override
  public void deleteRange(byte[] from, byte[] end) {
    counted().subMap(from, end).clear();
  }

  private SortedMap<byte[], byte[]> counted() {
    calls++;
    if (fails) {
      throw new IndexFailure(new IllegalStateException("the disk has failed"));
    }
    return rows;
  }
}
