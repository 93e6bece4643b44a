package io.tern.node.raft.log;

import io.tern.state.limits.CatchUpLimits;
import java.util.List;

/**
 * Decides how far a partition's log may be purged, given what other members still need of it. Pure;
 * {@link LogRetention} gathers the facts.
 *
 * @param stateBytes the size of the newest checkpoint
 * @param freeBytes usable space on the disk; 0 when the disk is low
 * @param entryBudget how many entries the heap has room for
 */
record RetentionRule(long stateBytes, long freeBytes, long entryBudget) {

  /** A closed file of the log. */
  record Segment(long firstIndex, long lastIndex, long bytes) {}

  /**
   * Another member needs the log after an entry.
   *
   * @param index the last entry that it has, or will have from a checkpoint
   * @param catchingUp whether it is known to be working on it, rather than away
   */
  record Need(long index, boolean catchingUp) {}

  /**
   * The last entry that may be purged. A need that exceeds its limit, or that the log can no longer
   * meet, retains nothing: that member has to fetch a checkpoint anyway.
   *
   * @param unneeded the last entry that this replica does not need itself
   */
  long purgeUpTo(long unneeded, List<Segment> log, List<Need> needs) {
    List<Segment> purgeable = log.stream().filter(each -> each.lastIndex() <= unneeded).toList();
    if (purgeable.isEmpty()) {
      return unneeded;
    }
    long diskLimit =
        freeBytes == 0 ? 0 : (freeBytes + bytes(purgeable, 0)) / CatchUpLimits.FREE_DISK_DIVISOR;
    long upTo = unneeded;
    for (Need need : needs) {
      if (need.index() + 1 >= purgeable.getFirst().firstIndex()
          && unneeded - need.index() <= entryBudget
          && bytes(purgeable, need.index()) <= Math.min(limit(need), diskLimit)) {
        // The member's last entry stays too: an append names the entry before its first.
        upTo = Math.min(upTo, need.index() - 1);
      }
    }
    return upTo;
  }

  private long limit(Need need) {
    return need.catchingUp()
        ? Math.clamp(
            stateBytes,
            CatchUpLimits.CATCHING_UP_MIN_LOG_BYTES,
            CatchUpLimits.CATCHING_UP_MAX_LOG_BYTES)
        : Math.min(stateBytes / CatchUpLimits.AWAY_STATE_DIVISOR, CatchUpLimits.AWAY_LOG_BYTES);
  }

  private static long bytes(List<Segment> segments, long fromIndex) {
    return segments.stream()
        .filter(each -> each.lastIndex() >= fromIndex)
        .mapToLong(Segment::bytes)
        .sum();
  }
}
