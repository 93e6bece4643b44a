package io.tern.node.tables;

import com.google.protobuf.ByteString;
import io.tern.node.expressions.Values;
import io.tern.node.items.ItemCodec;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.tables.StoredItem;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The items of one table in the leader's memory, ordered by their key and by each index. */
final class TableItems {
  /** An item. It stays encoded, because parsed items take several times the memory. */
  static final class Item {
    private final long slot;
    private final String key;
    private final int encodedBytes;
    private final long billedBytes;
    private Supplier<ByteString> content;

    Item(long slot, StoredItem stored) {
      ByteString encoded = stored.toByteString();
      this.slot = slot;
      this.key = stored.getKey();
      this.encodedBytes = encoded.size();
      this.billedBytes = Values.bytes(stored.getAttributesMap());
      this.content = () -> encoded;
    }

    long slot() {
      return slot;
    }

    String key() {
      return key;
    }

    /** A {@link StoredItem}. */
    ByteString encoded() {
      return content.get();
    }

    int encodedBytes() {
      return encodedBytes;
    }

    /** Its size as DynamoDB counts it. */
    long billedBytes() {
      return billedBytes;
    }

    /** Frees its content, which is read from its row from now on. */
    void evict(Supplier<ByteString> row) {
      content = row;
    }

    Map<String, AttributeValue> attributes() {
      return ItemCodec.parse(StoredItem.parser(), encoded()).getAttributesMap();
    }

    long heldBytes() {
      return (long) TableLimits.ITEM_OVERHEAD_BYTES + key.length() + encodedBytes;
    }
  }

  private final NavigableMap<String, Item> byKey = new TreeMap<>();

  /** An index is always counted, but built only when it is used. */
  private static final class Index {
    int entries;
    long bytes;

    /** Ordered by the key of the index, and then by that of the table. */
    @Nullable NavigableMap<String, Item> built;
  }

  private final Map<KeySchema, Index> indexes = new HashMap<>();

  private long nextSlot;
  private long heldBytes;
  private long billedBytes;

  /** Makes its indexes those of this definition. */
  void follow(Table table) {
    follow(table.indexSchemas());
  }

  Set<KeySchema> indexSchemas() {
    return Set.copyOf(indexes.keySet());
  }

  void follow(Set<KeySchema> wanted) {
    if (wanted.equals(indexes.keySet())) {
      return;
    }
    indexes.clear();
    wanted.forEach(schema -> indexes.put(schema, new Index()));
    heldBytes = 0;
    billedBytes = 0;
    byKey.values().forEach(item -> account(item, true));
  }

  NavigableMap<String, Item> byKey() {
    return Collections.unmodifiableNavigableMap(byKey);
  }

  /** An index of the definition that it follows. */
  NavigableMap<String, Item> by(KeySchema schema) {
    Index index = index(schema);
    if (index.built == null) {
      index.built = new TreeMap<>();
      for (Item item : byKey.values()) {
        String indexKey = schema.keyOf(item.attributes());
        if (indexKey != null) {
          index.built.put(indexKey + item.key(), item);
        }
      }
    }
    return Collections.unmodifiableNavigableMap(index.built);
  }

  int entries(KeySchema schema) {
    return index(schema).entries;
  }

  /** The memory that {@link #by} would add. */
  long bytesToBuild(KeySchema schema) {
    Index index = index(schema);
    return index.built == null ? index.bytes : 0;
  }

  /** The most memory of its items, and of the indexes that are built. */
  long residentBytes() {
    return heldBytes - indexes.keySet().stream().mapToLong(this::bytesToBuild).sum();
  }

  void discardBuiltIndexes() {
    indexes.values().forEach(index -> index.built = null);
  }

  private Index index(KeySchema schema) {
    return Objects.requireNonNull(indexes.get(schema));
  }

  /** The attributes of an item; empty if there is none. */
  Map<String, AttributeValue> get(String key) {
    Item item = byKey.get(key);
    return item == null ? Map.of() : item.attributes();
  }

  /** Stores an item, or with null removes it. */
  void set(String key, @Nullable Item item) {
    Item old = item == null ? byKey.remove(key) : byKey.put(key, item);
    if (old != null) {
      account(old, false);
    }
    if (item != null) {
      account(item, true);
      nextSlot = Math.max(nextSlot, item.slot() + 1);
    }
  }

  private void account(Item item, boolean isAdded) {
    long bytes = item.heldBytes();
    Map<String, AttributeValue> attributes = indexes.isEmpty() ? Map.of() : item.attributes();
    for (Map.Entry<KeySchema, Index> each : indexes.entrySet()) {
      String indexKey = each.getKey().keyOf(attributes);
      if (indexKey != null) {
        Index index = each.getValue();
        if (index.built != null) {
          index.built.compute(indexKey + item.key(), (_, _) -> isAdded ? item : null);
        }
        long entryBytes =
            (long) TableLimits.INDEX_OVERHEAD_BYTES + indexKey.length() + item.key().length();
        index.entries += isAdded ? 1 : -1;
        index.bytes += isAdded ? entryBytes : -entryBytes;
        bytes += entryBytes;
      }
    }
    heldBytes += isAdded ? bytes : -bytes;
    billedBytes += isAdded ? item.billedBytes() : -item.billedBytes();
  }

  /** A slot that no item has. */
  long freeSlot() {
    return nextSlot;
  }

  /** An estimate of its memory with all indexes built, which the size limits apply to. */
  long heldBytes() {
    return heldBytes;
  }

  long billedBytes() {
    return billedBytes;
  }
}
