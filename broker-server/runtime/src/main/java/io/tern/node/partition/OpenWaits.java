package io.tern.node.partition;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The polls of this node's clients that wait, here or at another leader. A node that leaves ends
 * them early, so that no client is cut off while it waits. Used by {@link PartitionRouter}.
 */
@SuppressWarnings({"UndefinedEquals", "CollectionUndefinedEquality"}) // That very future is meant.
final class OpenWaits {
  /** The question of each. */
  private final Map<CompletableFuture<Void>, Object> open = new ConcurrentHashMap<>();

  private volatile long longestMillis = Long.MAX_VALUE;

  /** How long a poll may wait that asks for so long. */
  long allowed(long waitMillis) {
    return Math.min(waitMillis, longestMillis);
  }

  /** Done when this poll should wait no longer. */
  CompletableFuture<Void> begin(long waitMillis, Object question) {
    CompletableFuture<Void> enough = new CompletableFuture<>();
    if (waitMillis > 0) {
      open.put(enough, question);
      if (waitMillis > longestMillis) {
        enough.complete(null);
      }
    }
    return enough;
  }

  void ended(CompletableFuture<Void> enough) {
    open.remove(enough);
  }

  /** Ends all waits; from now on they are that long at most. */
  void shorten(long toMillis) {
    longestMillis = toMillis;
    end(_ -> true);
  }

  void end(Predicate<Object> questions) {
    open.forEach((enough, question) -> {
      if (questions.test(question)) {
        enough.complete(null);
      }
    });
  }
}
