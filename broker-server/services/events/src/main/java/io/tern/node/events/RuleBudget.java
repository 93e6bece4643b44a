package io.tern.node.events;

import io.tern.node.config.HeapBudget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Refuses a rule whose parsed form would not fit into the heap. An account leaves a quarter of the
 * room that others have left.
 */
final class RuleBudget {
  private final long limitBytes = HeapBudget.ofThisNode().ruleBytes();

  /** The growth of this node's changes that are not stored yet. */
  private final Map<Object, Long> changing = new HashMap<>();

  /** Throws if there is no room. A change that is decided again replaces its reservation. */
  synchronized void reserve(Object change, String account, long bytes, List<EventRule> stored) {
    changing.remove(change);
    long own = bytes + changing.values().stream().mapToLong(Long::longValue).sum();
    long others = 0;
    for (EventRule rule : stored) {
      if (rule.name().bus().account().equals(account)) {
        own += rule.storedHeapBytes();
      } else {
        others += rule.storedHeapBytes();
      }
    }
    long allowed = Math.max(0, limitBytes - others) * 3 / 4;
    if (own > allowed) {
      throw EventsError.LIMIT.with(
          "The account's rules would need more than their %d KiB of memory. Shorten their patterns, delete some, or give the nodes a larger heap."
              .formatted(allowed >> 10));
    }
    changing.put(change, bytes);
  }

  synchronized void release(Object change) {
    changing.remove(change);
  }
}
