package io.tern.node.partition;

import io.tern.state.crossing.OutboxEntry;
import io.tern.state.limits.Limits;
import io.tern.support.Backoff;
import java.util.ArrayDeque;
import java.util.List;

/**
 * What waits for one destination of an {@link OutboxRelay}, whose lock guards it. Bounded by the
 * outbox's limit; bodies are not held here.
 */
final class OutboxLane {
  private static final Backoff BACKOFF = new Backoff(50, 2_000);

  private final ArrayDeque<OutboxEntry> waiting = new ArrayDeque<>();
  private long lastNumber;
  private boolean busy;
  private boolean complained;
  private int failures;

  void append(OutboxEntry entry) {
    if (entry.number() > lastNumber) {
      lastNumber = entry.number();
      waiting.add(new OutboxEntry(entry.number(), entry.crossing().withoutRow()));
    }
  }

  /** What has arrived waits no more. */
  void forget(long upTo) {
    while (!waiting.isEmpty() && waiting.peek().number() <= upTo) {
      waiting.remove();
    }
  }

  int waiting() {
    return waiting.size();
  }

  /** The next entries; the lane is busy with them until it is freed. Empty when it already is. */
  List<OutboxEntry> takeLoad() {
    if (busy || waiting.isEmpty()) {
      return List.of();
    }
    busy = true;
    return waiting.stream().limit(Limits.CROSSINGS_PER_CALL).toList();
  }

  void free() {
    busy = false;
  }

  void arrived(long upTo) {
    forget(upTo);
    busy = false;
    complained = false;
    failures = 0;
  }

  /** How long to wait this time; longer at each failure in a row. */
  long nextPauseMillis() {
    return BACKOFF.millis(++failures, lastNumber);
  }

  /**
   * True once in a row of failures, and not at the first: what failed then may have been settled
   * while it was under way.
   */
  boolean mayComplain() {
    boolean may = failures > 0 && !complained;
    complained |= may;
    return may;
  }
}
