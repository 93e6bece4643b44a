package io.tern.state;

import io.tern.state.Change.NumbersSkipped;
import io.tern.state.limits.ClusterLimits;

/**
 * Decides where the counters of a restored partition continue; both machines call it for the first
 * entry after a restore.
 *
 * <p>The backup does not show what was given out after it, by the original cluster or by another
 * one restored from it. The counters therefore jump to a number computed from the entry's wall
 * clock, which grows faster than any cluster counts. See docs/design/backup.md.
 */
public final class RestoreRules {
  private static final long SECOND_MILLIS = 1_000;

  private RestoreRules() {}

  /**
   * For the catalogue's ids.
   *
   * @param backup the time of the last entry in the backup
   */
  public static NumbersSkipped skipIds(long next, EntryTime backup, EntryTime now) {
    return skip(next, ClusterLimits.RESTORE_IDS_PER_SECOND, backup, now);
  }

  /**
   * For the message numbers of a data partition.
   *
   * @param next the highest of its counters
   */
  public static NumbersSkipped skipNumbers(long next, EntryTime backup, EntryTime now) {
    return skip(next, ClusterLimits.RESTORE_NUMBERS_PER_SECOND, backup, now);
  }

  private static NumbersSkipped skip(long next, long perSecond, EntryTime backup, EntryTime now) {
    long millis = now.wallMillis() - ClusterLimits.RESTORE_EPOCH_MILLIS;
    boolean isPlausible =
        now.wallMillis() > backup.wallMillis()
            && millis > 0
            && millis < ClusterLimits.RESTORE_SPAN_MILLIS;
    long byClock = isPlausible ? Math.multiplyExact(millis, perSecond) / SECOND_MILLIS : 0;
    return new NumbersSkipped(
        byClock > next ? byClock : next + perSecond * ClusterLimits.RESTORE_FALLBACK_SECONDS);
  }
}
