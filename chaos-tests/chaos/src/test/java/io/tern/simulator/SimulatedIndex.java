package io.tern.simulator;

import io.tern.state.PartitionImage;
import io.tern.state.index.IndexCache;
import io.tern.state.index.IndexRows;
import io.tern.state.partition.PartitionMachine;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The index rows of one machine, in hexadecimal so that they can be compared and printed. */
record SimulatedIndex(SortedMap<String, String> rows) implements IndexRows {
  private static final HexFormat HEX = HexFormat.of();
  private static final int PAGE_ENTRIES = 4;

  SimulatedIndex() {
    this(new TreeMap<>());
  }

  /** A machine that stores its index here. */
  PartitionMachine open(PartitionImage image, long cacheBytes) {
    IndexCache cache = new IndexCache(this, () -> cacheBytes, PAGE_ENTRIES);
    return PartitionMachine.of(image, List.of(), cache);
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    String value = rows.get(HEX.formatHex(key));
    return value == null ? null : HEX.parseHex(value);
  }

  @Override
  public List<byte[]> scan(byte[] from, byte[] end, int limit, boolean isDescending) {
    throw new AssertionError("the index of messages needs no scan");
  }

  @Override
  public void put(byte[] key, byte[] value) {
    rows.put(HEX.formatHex(key), HEX.formatHex(value));
  }

  @Override
  public void delete(byte[] key) {
    rows.remove(HEX.formatHex(key));
  }

  @Override
  public void deleteRange(byte[] from, byte[] end) {
    rows.subMap(HEX.formatHex(from), HEX.formatHex(end)).clear();
  }
}
