package io.tern.protocols;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * What was last read from texts that callers repeat in each request. Only for values that follow
 * from their keys alone, so none is ever outdated. Each key has one slot and takes it from whatever
 * is there. Any number of threads may ask.
 */
public final class Memo<K, V> {
  private record Slot<K, V>(K key, V value) {}

  private final AtomicReferenceArray<Slot<K, V>> slots;

  public Memo(int slotCount) {
    this.slots = new AtomicReferenceArray<>(slotCount);
  }

  public @Nullable V find(K key) {
    Slot<K, V> slot = slots.get(place(key));
    return slot != null && slot.key().equals(key) ? slot.value() : null;
  }

  public void keep(K key, V value) {
    slots.set(place(key), new Slot<>(key, value));
  }

  private int place(K key) {
    return Math.floorMod(key.hashCode(), slots.length());
  }
}
