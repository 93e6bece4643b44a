package io.tern.state.placement;

import io.tern.state.PartitionId;
import io.tern.state.limits.LoadLimits;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Turns the measured loads of partitions into figures that rarely change, so that the plans made
 * from them do not flap. The controller has one for its term.
 */
public final class LoadHistory {
  /** A weight stays while the load is within this factor of it. */
  private static final double TOLERANCE = 1.5;

  /** A partition becomes busy above this multiple of the mean load. */
  private static final double BUSY = 1.25;

  /** A weight is the mean of so many measurements. */
  private static final int RECENT_LOADS = 30;

  private final SortedMap<PartitionId, Track> tracks = new TreeMap<>();

  private static final class Track {
    private long weight;

    /** 1 while the load is above the tolerance, -1 while it is below, 0 otherwise. */
    private int trend;

    private long trendSinceMillis;
    private final long[] recent = new long[RECENT_LOADS];
    private long samples;
    private long calmAtMillis;
    private boolean isBusy;
    private boolean wasLoaded;

    /** The first load counts at once, or a new controller would undo the last one's balance. */
    Track(long load, long nowMillis) {
      weight = weightOf(load);
      wasLoaded = weight > 0;
      calmAtMillis = nowMillis;
    }

    /** Returns whether the load has been outside the tolerance for long enough to count. */
    boolean hasChanged(long load, long nowMillis) {
      recent[(int) (samples++ % recent.length)] = load;
      int falling = load * TOLERANCE < weight ? -1 : 0;
      int now = weightOf(load) > weight * TOLERANCE ? 1 : falling;
      if (now != trend || now == 0) {
        trend = now;
        trendSinceMillis = nowMillis;
      }
      return nowMillis - trendSinceMillis
          >= (trend > 0 ? LoadLimits.RISE_MILLIS : LoadLimits.FALL_MILLIS);
    }

    /** Takes the recent mean as the weight, except in what may be the pause of a recurring load. */
    void reweigh(long nowMillis, boolean ignoresPauses) {
      long mean = Arrays.stream(recent).sum() / Math.min(samples, recent.length);
      boolean hasFallen = trend < 0 && nowMillis - trendSinceMillis >= LoadLimits.FALL_MILLIS / 2;
      if (2 * mean >= weight || hasFallen || ignoresPauses) {
        weight = weightOf(mean);
        wasLoaded |= weight > 0;
        trend = 0;
      }
    }

    void compare(long load, double mean, long nowMillis) {
      if (weightOf(load) <= (isBusy ? mean : BUSY * mean)) {
        calmAtMillis = nowMillis;
      }
      isBusy = nowMillis - calmAtMillis >= LoadLimits.RISE_MILLIS;
    }

    private static long weightOf(long load) {
      return load < LoadLimits.LEAST_LOAD ? 0 : load;
    }
  }

  /**
   * Takes the loads of the partitions that have a leader; the others keep their figures. When one
   * weight changes, all are renewed: weights from different times would make equal loads look
   * unequal.
   */
  public void measured(SortedMap<PartitionId, Long> loads, long nowMillis) {
    double mean = loads.values().stream().mapToLong(Long::longValue).average().orElse(0);
    boolean hasChanged = false;
    // A partition that gets its first load may have taken it from the others.
    boolean isNewlyLoaded = false;
    for (Map.Entry<PartitionId, Long> each : loads.entrySet()) {
      Track track =
          tracks.computeIfAbsent(each.getKey(), _ -> new Track(each.getValue(), nowMillis));
      if (track.hasChanged(each.getValue(), nowMillis)) {
        hasChanged = true;
        isNewlyLoaded |= !track.wasLoaded;
      }
      track.compare(each.getValue(), mean, nowMillis);
    }
    if (hasChanged) {
      for (Track track : tracks.values()) {
        track.reweigh(nowMillis, isNewlyLoaded);
      }
    }
  }

  /** The lasting load of each partition; 0 for a quiet one. */
  public SortedMap<PartitionId, Long> weights() {
    SortedMap<PartitionId, Long> weights = new TreeMap<>();
    tracks.forEach((partition, track) -> weights.put(partition, track.weight));
    return weights;
  }

  /** The partitions that have been well above the mean for a while; at most half of all. */
  public List<PartitionId> busy() {
    return tracks.entrySet().stream()
        .filter(each -> each.getValue().isBusy)
        .sorted(Comparator.comparingLong(each -> -each.getValue().weight))
        .limit(tracks.size() / 2)
        .map(Map.Entry::getKey)
        .toList();
  }
}
