package io.tern.node.catalogue;

import io.tern.state.PartitionId;
import io.tern.state.catalogue.QueueDefinition;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * How many queues, or parts of them, each partition and each account has. Kept by {@link
 * CatalogueMirror}, read by anyone.
 */
final class QueueSpread {
  private final Map<PartitionId, Long> queues = new ConcurrentHashMap<>();
  private final Map<String, Long> ofAccounts = new ConcurrentHashMap<>();

  /** A definition took the place of another; null for none. */
  void replace(@Nullable QueueDefinition before, @Nullable QueueDefinition after) {
    if (before == null && after != null) {
      ofAccounts.merge(after.name().account(), 1L, Long::sum);
    } else if (before != null && after == null) {
      ofAccounts.computeIfPresent(before.name().account(), (_, had) -> had == 1 ? null : had - 1);
    }
    if (before != null) {
      before.usedPartitions().forEach(partition -> queues.merge(partition, -1L, Long::sum));
    }
    if (after != null) {
      after.usedPartitions().forEach(partition -> queues.merge(partition, 1L, Long::sum));
    }
  }

  long of(String account) {
    return ofAccounts.getOrDefault(account, 0L);
  }

  long in(PartitionId partition) {
    return queues.getOrDefault(partition, 0L);
  }
}
