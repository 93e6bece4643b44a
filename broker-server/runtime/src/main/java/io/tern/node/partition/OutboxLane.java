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

  /** The newest crossing that somebody waits for. */
  private long urgentNumber;

  /** The last crossing of the newest load. */
  private long loadedNumber;

  /** Entries of the log that brought crossings since the newest load was taken. */
  private int newEntries;

  private boolean loadWasOfSeveralEntries;
  private boolean gathers;

  void append(OutboxEntry entry, boolean mayGather) {
    if (entry.number() > lastNumber) {
      lastNumber = entry.number();
      urgentNumber = mayGather ? urgentNumber : lastNumber;
      waiting.add(new OutboxEntry(entry.number(), entry.crossing().withoutRow()));
    }
  }

  /** An entry of the log has appended all that it had. */
  void entryEnded() {
    newEntries++;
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

  /**
   * The next entries; the lane is busy with them until it is freed. Empty when it already is, or
   * gathers.
   */
  List<OutboxEntry> takeLoad() {
    if (busy || waiting.isEmpty() || (gathers && !isPressed())) {
      return List.of();
    }
    List<OutboxEntry> load = waiting.stream().limit(Limits.CROSSINGS_PER_CALL).toList();
    busy = true;
    loadedNumber = load.getLast().number();
    loadWasOfSeveralEntries = newEntries > 1;
    newEntries = 0;
    return load;
  }

  /** A call would be full, or the last one was, or somebody waits. */
  private boolean isPressed() {
    return waiting.size() >= Limits.CROSSINGS_PER_CALL
        || waiting.element().number() <= Math.max(urgentNumber, loadedNumber);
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

  /**
   * After a call: begins to gather if crossings come faster than calls go. Whoever is told true
   * ends it.
   */
  boolean beginGathering() {
    boolean begins = !gathers && (newEntries > 0 || loadWasOfSeveralEntries);
    gathers |= begins;
    return begins;
  }

  void endGathering() {
    gathers = false;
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
