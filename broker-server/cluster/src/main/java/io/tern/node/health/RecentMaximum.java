package io.tern.node.health;

import java.util.ArrayDeque;
import java.util.Deque;

/** The highest of the values that were added within some time. */
final class RecentMaximum {
  private record Sample(long value, long atMillis) {}

  private final long windowMillis;

  /** Later ones are lower. */
  private final Deque<Sample> candidates = new ArrayDeque<>();

  RecentMaximum(long windowMillis) {
    this.windowMillis = windowMillis;
  }

  /** Adds a value, and returns the maximum. */
  long with(long value, long nowMillis) {
    candidates.removeIf(old -> old.value() <= value || nowMillis - old.atMillis() > windowMillis);
    candidates.addLast(new Sample(value, nowMillis));
    return candidates.getFirst().value();
  }
}
