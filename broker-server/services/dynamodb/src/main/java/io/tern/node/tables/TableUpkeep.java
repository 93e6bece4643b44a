package io.tern.node.tables;

import io.tern.node.expressions.Values;
import io.tern.node.tables.TableItems.Item;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Deletes the items that have expired, and those of tables that the catalogue no longer has. */
final class TableUpkeep {
  private TableUpkeep() {}

  /**
   * Adds a bounded number of deletions to the store's pending writes.
   *
   * @return how many of the users' items expired
   */
  static int run(ItemStore store, List<Table> tables, long wallMillis) {
    Map<Long, Table> defined = tables.stream().collect(Collectors.toMap(Table::id, table -> table));
    int expired = 0;
    for (long id : List.copyOf(store.tables().keySet())) {
      Table table = defined.get(id);
      if (id == Transaction.TOKENS.id()) {
        expire(store, Transaction.TOKENS, wallMillis / 1_000);
      } else if (table != null) {
        // From here on its indexes count towards the limit of all tables.
        var _ = store.items(table);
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
            .flatMap(expiry -> store.index(table, expiry).subMap(from, to).values().stream())
            .limit(TableLimits.UPKEEP_DELETIONS - store.pendingWrites())
            .toList();
    due.forEach(item -> store.write(table, item.key(), Map.of()));
    return due.size();
  }
}
