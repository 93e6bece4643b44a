package io.tern.node.tables;

import com.google.protobuf.ByteString;
import io.tern.disk.ServiceRows;
import io.tern.node.config.HeapBudget;
import io.tern.node.expressions.DynamoError;
import io.tern.node.items.ItemCodec;
import io.tern.node.secrets.Keyring;
import io.tern.node.tables.TableItems.Item;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.tables.Commit;
import io.tern.proto.tables.SlotWrite;
import io.tern.proto.tables.SlotWriteOrBuilder;
import io.tern.proto.tables.StoredItem;
import io.tern.protocols.TernException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The leader's decrypted copy of all items as of one revision, with the writes that it has made
 * since. These become one commit, or are rolled back. Beyond a share of the heap it keeps only
 * keys, and reads contents from the rows. One thread uses it.
 */
final class ItemStore {
  /** A write that is not committed yet. */
  private record Pending(SlotWrite write, @Nullable Item item, boolean addsItem, Runnable undo) {}

  private final Keyring keyring;
  private final ServiceRows rows;
  private final HeapBudget heap;
  private final Map<Long, TableItems> tables = new HashMap<>();
  private final List<Pending> pending = new ArrayList<>();
  private long revision;
  private long pendingBytes;
  private boolean hasMissedRow;

  /**
   * Reads a replica's rows; it blocks. Should a commit come between, the copy has an outdated
   * revision, and so nothing that is computed from it is confirmed.
   */
  ItemStore(ServiceRows rows, Keyring keyring, HeapBudget heap) {
    this.rows = rows;
    this.heap = heap;
    this.keyring = keyring;
    this.revision = ItemCodec.readRevision(rows);
    AtomicLong loadedBytes = new AtomicLong();
    ItemCodec.readItems(
        rows,
        write -> {
          Item item = new Item(write.getSlot(), ItemCodec.parse(StoredItem.parser(), plain(write)));
          tables.computeIfAbsent(write.getTable(), _ -> new TableItems()).set(item.key(), item);
          if (loadedBytes.addAndGet(item.heldBytes()) > heap.tableCacheBytes()) {
            evict(write.getTable(), item);
          }
        });
  }

  private ByteString plain(SlotWrite write) {
    return write.hasEncrypted()
        ? ByteString.copyFrom(keyring.decrypt(owner(write), write.getEncrypted().toByteArray()))
        : write.getPlain();
  }

  /** Reading the item never throws, because a rollback must not fail. */
  private void evict(long table, Item item) {
    item.evict(() -> {
      try {
        return plain(ItemCodec.readItem(rows, table, item.slot()).orElseThrow());
      } catch (RuntimeException outdatedOrUnreadable) {
        hasMissedRow = true;
        return ByteString.EMPTY;
      }
    });
  }

  /**
   * If so, nothing that was computed from this copy counts. Loading a new one reports a lasting
   * failure.
   */
  boolean hasMissedRow() {
    return hasMissedRow;
  }

  private long heldBytes() {
    return tables.values().stream().mapToLong(TableItems::heldBytes).sum();
  }

  /** An encrypted item can be decrypted only in its own table and slot. */
  private static byte[] owner(SlotWriteOrBuilder write) {
    return ItemCodec.key(write.getTable(), write.getSlot()).array();
  }

  long revision() {
    return revision;
  }

  /** By id: the tables that have items, or were used since the rows were read. */
  Map<Long, TableItems> tables() {
    return Collections.unmodifiableMap(tables);
  }

  TableItems items(Table table) {
    TableItems items = tables.computeIfAbsent(table.id(), _ -> new TableItems());
    items.follow(table);
    return items;
  }

  /**
   * An index of a table. Tables can exceed their limit, because earlier versions added indexes
   * unchecked. Other indexes then give way, and are built again when they are used.
   */
  NavigableMap<String, Item> index(Table table, KeySchema schema) {
    TableItems items = items(table);
    long bytes = items.bytesToBuild(schema);
    if (bytes > 0
        && residentBytes() + bytes > Math.max(heap.tableItemBytes(), TableLimits.TOTAL_BYTES)) {
      tables.values().forEach(TableItems::discardBuiltIndexes);
    }
    return items.by(schema);
  }

  long residentBytes() {
    return tables.values().stream().mapToLong(TableItems::residentBytes).sum();
  }

  /**
   * Counts the indexes of a proposed revision of a table.
   *
   * @throws TernException if they grow it beyond a limit
   */
  void checkIndexes(Table proposed) {
    TableItems items = tables.computeIfAbsent(proposed.id(), _ -> new TableItems());
    Set<KeySchema> current = items.indexSchemas();
    long before = items.heldBytes();
    items.follow(proposed);
    try {
      if (items.heldBytes() > before) {
        checkRoom(proposed, items);
      }
    } catch (TernException full) {
      items.follow(current);
      throw DynamoError.LIMIT_EXCEEDED.with(
          "There is no room for this index or time to live. " + full.detail());
    }
  }

  /**
   * Stores an item; an empty one is deleted.
   *
   * @throws TernException if it grows the table beyond a limit; the caller must then roll back
   */
  void write(Table table, String key, Map<String, AttributeValue> attributes) {
    TableItems items = items(table);
    Item old = items.byKey().get(key);
    if (old == null && attributes.isEmpty()) {
      return;
    }
    SlotWrite.Builder write =
        SlotWrite.newBuilder()
            .setTable(table.id())
            .setSlot(old == null ? items.freeSlot() : old.slot());
    Item item =
        attributes.isEmpty()
            ? null
            : new Item(
                write.getSlot(),
                StoredItem.newBuilder().setKey(key).putAllAttributes(attributes).build());
    if (item == null) {
      write.setDelete(true);
    } else if (keyring.seals()) {
      write.setEncrypted(
          ByteString.copyFrom(keyring.encrypt(owner(write), item.encoded().toByteArray())));
    } else {
      write.setPlain(item.encoded());
    }
    long before = items.heldBytes();
    items.set(key, item);
    add(new Pending(write.build(), item, old == null, () -> items.set(key, old)));
    if (items.heldBytes() > before) {
      checkRoom(table, items);
    }
  }

  private void checkRoom(Table table, TableItems items) {
    if (items.heldBytes() > TableLimits.TABLE_BYTES) {
      throw full("The table " + table.name().name() + " has", TableLimits.TABLE_BYTES);
    }
    if (heldBytes() > TableLimits.TOTAL_BYTES) {
      throw full("The tables of the cluster have", TableLimits.TOTAL_BYTES);
    }
  }

  private static TernException full(String subject, long limit) {
    return DynamoError.invalid(
        "%s reached the size limit of %d MiB. Tern's tables are for leases, locks and checkpoints."
            .formatted(subject, limit >> 20));
  }

  /** Deletes all items of a table. */
  void drop(long table) {
    TableItems items = Objects.requireNonNull(tables.remove(table));
    if (!items.byKey().isEmpty()) {
      add(
          new Pending(
              SlotWrite.newBuilder().setTable(table).setDropTable(true).build(),
              null,
              false,
              () -> tables.put(table, items)));
    }
  }

  private void add(Pending write) {
    pending.add(write);
    pendingBytes += write.write().getSerializedSize();
  }

  int pendingWrites() {
    return pending.size();
  }

  long pendingBytes() {
    return pendingBytes;
  }

  /** Whether one of the pending writes after that many creates an item. */
  boolean addsItems(int after) {
    return pending.subList(after, pending.size()).stream().anyMatch(Pending::addsItem);
  }

  /** Takes back all pending writes but the first that many. */
  void rollBack(int kept) {
    while (pending.size() > kept) {
      Pending last = pending.removeLast();
      last.undo().run();
      pendingBytes -= last.write().getSerializedSize();
    }
  }

  /** The pending writes as a command. */
  Commit toCommit() {
    return Commit.newBuilder()
        .setRevision(revision)
        .setAddsItems(addsItems(0))
        .addAllWrites(pending.stream().map(Pending::write).toList())
        .build();
  }

  /** That command has been applied. */
  void committed() {
    revision++;
    if (heldBytes() > heap.tableCacheBytes()) {
      for (Pending each : pending) {
        Item item = each.item();
        if (item != null) {
          evict(each.write().getTable(), item);
        }
      }
    }
    pending.clear();
    pendingBytes = 0;
  }
}
