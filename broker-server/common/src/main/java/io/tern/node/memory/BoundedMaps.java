package io.tern.node.memory;

import com.google.common.cache.CacheBuilder;
import java.util.concurrent.ConcurrentMap;

/** Makes maps that forget the entry which was read or written least recently when they are full. */
public final class BoundedMaps {
  private BoundedMaps() {}

  /** A map for any number of threads. Its entries have no order. */
  public static <K, V> ConcurrentMap<K, V> of(int mostEntries) {
    // With several segments, each would forget entries before the map is full.
    return CacheBuilder.newBuilder()
        .concurrencyLevel(1)
        .maximumSize(mostEntries)
        .<K, V>build()
        .asMap();
  }
}
