package io.tern.simulator.healing;

import org.jspecify.annotations.Nullable;

/** A log, named by its last entry. It never changes, so replicas and messages share it. */
final class Log {
  /** Who votes, one bit for each peer. During a change both sets must agree. */
  record Members(int before, int after) {
    boolean areJoint() {
      return before != after;
    }

    boolean include(int peer) {
      return ((before | after) & 1 << peer) != 0;
    }

    boolean agreeBy(int peers) {
      return 2 * Integer.bitCount(peers & before) > Integer.bitCount(before)
          && 2 * Integer.bitCount(peers & after) > Integer.bitCount(after);
    }
  }

  final int index;
  final int term;
  final Members members;
  private final @Nullable Log shorter;

  Log(@Nullable Log shorter, int term, Members members) {
    this.shorter = shorter;
    this.index = shorter == null ? 0 : shorter.index + 1;
    this.term = term;
    this.members = members;
  }

  boolean holds(Log other) {
    Log part = this;
    while (part != null && part.index > other.index) {
      part = part.shorter;
    }
    return other.equals(part);
  }

  boolean isBehind(Log other) {
    return term < other.term || (term == other.term && index < other.index);
  }
}
