package io.tern.node.tables;

import io.tern.node.expressions.Values;
import io.tern.node.tables.TableItems.Item;
import java.util.List;
import java.util.Map;

/** Deletes the items that have expired, and those of tables that the catalogue no longer has. */
final class TableUpkeep {
  private TableUpkeep() {}

  /**
   * Adds a bounded number of deletions to the store's pending writes.
   *
   * @param defined the tables by id, from a mirror that has caught up if it lacks one of the
   *     store's
   * @return how many of the users' items expired
   */
  static int run(ItemStore store, Map<Long, Table> defined, long wallMillis) {
    int expired = 0;
    for (long id : List.copyOf(store.tables().keySet())) {
      Table table = defined.get(id);
      if (id == Transaction.TOKENS.id()) {
        expire(store, Transaction.TOKENS, wallMillis / 1_000);
      } else if (table != null) {
        expired += expire(store, table, wallMillis / 1_000);
      } else if (store.pendingWrites() < TableLimits.UPKEEP_DELETIONS) {
        store.drop(id);
      }
    }
    return expired;
  }

  private static int expire(ItemStore store, Table table, long nowSeconds) {
    String from = Values.sortable(Values.number(nowSeconds - TableLimits.EXPIRY_AGE_SECONDS));
    String to = Values.sortable(Values.number(nowSeconds));
    List<Item> due =
        table.expiry().stream()
            .flatMap(expiry -> store.items(table).by(expiry).subMap(from, to).values().stream())
            .limit(TableLimits.UPKEEP_DELETIONS - store.pendingWrites())
            .toList();
    due.forEach(item -> store.write(table, item.key(), Map.of()));
    return due.size();
  }
}
