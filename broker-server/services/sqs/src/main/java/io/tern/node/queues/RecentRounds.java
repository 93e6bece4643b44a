package io.tern.node.queues;

import io.tern.state.limits.BacklogLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The newest value of each source, until the source has been silent for some rounds. Thread-safe.
 */
final class RecentRounds<K, V> {
  private record Heard<V>(V value, long round) {}

  private final Map<K, Heard<V>> heard = new HashMap<>();
  private long round;

  synchronized void put(K source, V value) {
    heard.put(source, new Heard<>(value, round));
  }

  /** Ends a round, and returns the values that still count. */
  synchronized List<V> endRound() {
    round++;
    heard.values().removeIf(each -> round - each.round() > BacklogLimits.REMEMBERED_ROUNDS);
    return heard.values().stream().map(Heard::value).toList();
  }
}
