package io.tern.node.series;

import io.tern.node.metrics.AwsMetric;
import io.tern.node.metricstore.MetricLimits;
import io.tern.proto.metrics.MetricCommand;
import io.tern.proto.metrics.PointRow;
import io.tern.proto.metrics.PointWrite;
import io.tern.proto.metrics.SeriesId;
import io.tern.proto.metrics.SeriesKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The minutes in which this node has dropped metric data, by account. They are stored as markers,
 * so that no alarm takes a gap for good news.
 */
final class Drops {
  /** The newest markers, and whether each is stored. */
  private final SequencedMap<PointWrite, Boolean> markers = new LinkedHashMap<>();

  static SeriesId series(String account, boolean isWatched) {
    return SeriesId.newBuilder()
        .setKind(isWatched ? SeriesKind.WATCHED_DROPPED : SeriesKind.DROPPED)
        .setId(AwsMetric.totalOf("", account))
        .build();
  }

  private static PointWrite marker(String account, boolean isWatched, long seconds) {
    return Collector.point(
        series(account, isWatched),
        MetricWindow.minuteOf(seconds),
        0,
        PointRow.getDefaultInstance());
  }

  /**
   * Marks the minutes of the points, which may be late or early. Returns the markers that are not
   * stored yet.
   */
  synchronized List<PointWrite> add(MetricCommand dropped) {
    List<PointWrite> unstored =
        dropped.getPointsList().stream()
            .map(point -> MetricWindow.minuteOf(point.getSeconds()))
            .distinct()
            .sorted(Comparator.reverseOrder())
            .limit(MetricLimits.COMMAND_MARKERS)
            .map(minute -> marker(dropped.getAccount(), dropped.getWatched(), minute))
            .filter(each -> !markers.getOrDefault(each, false))
            .toList();
    unstored.forEach(this::remember);
    return unstored;
  }

  synchronized void add(String account, boolean isWatched, long seconds) {
    remember(marker(account, isWatched, seconds));
  }

  private void remember(PointWrite marker) {
    markers.putIfAbsent(marker, false);
    if (markers.size() > MetricLimits.DROP_MARKERS) {
      var _ = markers.pollFirstEntry();
    }
  }

  synchronized List<PointWrite> unstored() {
    return markers.entrySet().stream()
        .filter(each -> !each.getValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  synchronized void stored(List<PointWrite> written) {
    written.forEach(each -> markers.replace(each, true));
  }

  synchronized void clear() {
    markers.clear();
  }
}
