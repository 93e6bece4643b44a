package io.tern.state.placement;

import io.tern.state.PartitionId;
import io.tern.state.limits.LoadLimits;
import io.tern.state.limits.QueueMoveLimits;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The loads of the partitions' apply threads over the calm period, for one controller's term. */
public final class ApplyHistory {

  private record Sample(ApplyLoad load, long atMillis) {}

  private static final class Track {
    /** Each is higher than all later ones, so the first is the peak and the last the newest. */
    private final ArrayDeque<Sample> peaks = new ArrayDeque<>();

    private long sinceMillis;
    private long unsaturatedAtMillis;
    private long avoidedUntilMillis = Long.MIN_VALUE;

    boolean isSaturated() {
      return peaks.getLast().atMillis() - unsaturatedAtMillis >= QueueMoveLimits.SATURATED_MILLIS;
    }
  }

  private final SortedMap<PartitionId, Track> tracks = new TreeMap<>();

  /** Takes the load of a partition that has a leader. */
  public void measured(PartitionId partition, ApplyLoad load, long nowMillis) {
    Track track = tracks.computeIfAbsent(partition, _ -> new Track());
    if (track.peaks.isEmpty()) {
      track.sinceMillis = nowMillis;
    }
    if (track.peaks.isEmpty() || load.busy() <= LoadLimits.SATURATED) {
      track.unsaturatedAtMillis = nowMillis;
    }
    while (!track.peaks.isEmpty() && track.peaks.getLast().load().busy() <= load.busy()) {
      track.peaks.removeLast();
    }
    track.peaks.addLast(new Sample(load, nowMillis));
    while (track.peaks.getFirst().atMillis() < nowMillis - QueueMoveLimits.CALM_MILLIS) {
      track.peaks.removeFirst();
    }
    if (track.isSaturated()) {
      track.avoidedUntilMillis = nowMillis + QueueMoveLimits.CALM_MILLIS;
    }
  }

  /** The partitions that were saturated within the calm period. */
  public List<PartitionId> recentlySaturated(long nowMillis) {
    return tracks.entrySet().stream()
        .filter(each -> each.getValue().avoidedUntilMillis > nowMillis)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Of a partition that has been measured. */
  public PartitionUse use(PartitionId partition, boolean isCrowded, boolean hasIdleCores) {
    Track track = Objects.requireNonNull(tracks.get(partition));
    Sample newest = track.peaks.getLast();
    return new PartitionUse(
        newest.load(),
        track.peaks.getFirst().load(),
        track.isSaturated(),
        newest.atMillis() - track.sinceMillis >= QueueMoveLimits.CALM_MILLIS,
        isCrowded,
        hasIdleCores);
  }
}
