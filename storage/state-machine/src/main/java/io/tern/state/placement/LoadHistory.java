package io.tern.state.placement;

import io.tern.state.PartitionId;
import io.tern.state.limits.LoadLimits;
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

  private final SortedMap<PartitionId, Track> tracks = new TreeMap<>();

  private static final class Track {
    private long weight;

    /** 1 while the load is above the tolerance, -1 while it is below, 0 otherwise. */
    private int trend;

    private long trendSinceMillis;
    private long loadSum;
    private long samples;
    private long calmAtMillis;
    private boolean isBusy;

    /** The first load counts at once, or a new controller would undo the last one's balance. */
    Track(long load, long nowMillis) {
      weight = weightOf(load);
      calmAtMillis = nowMillis;
    }

    void weigh(long load, long nowMillis) {
      int falling = load * TOLERANCE < weight ? -1 : 0;
      int now = weightOf(load) > weight * TOLERANCE ? 1 : falling;
      if (now != trend || now == 0) {
        trend = now;
        trendSinceMillis = nowMillis;
        loadSum = 0;
        samples = 0;
      }
      loadSum += load;
      samples++;
      if (nowMillis - trendSinceMillis
          >= (trend > 0 ? LoadLimits.RISE_MILLIS : LoadLimits.FALL_MILLIS)) {
        weight = weightOf(loadSum / samples);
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

  /** Takes the loads of the partitions that have a leader; the others keep their figures. */
  public void measured(SortedMap<PartitionId, Long> loads, long nowMillis) {
    double mean = loads.values().stream().mapToLong(Long::longValue).average().orElse(0);
    loads.forEach((partition, load) -> {
      Track track = tracks.computeIfAbsent(partition, _ -> new Track(load, nowMillis));
      track.weigh(load, nowMillis);
      track.compare(load, mean, nowMillis);
    });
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
