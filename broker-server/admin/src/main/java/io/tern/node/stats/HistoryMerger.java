package io.tern.node.stats;

import io.tern.proto.console.Series;
import io.tern.proto.readings.Past;
import io.tern.proto.readings.Recollection;
import io.tern.state.QueueId;
import io.tern.state.limits.Limits;
import io.tern.state.limits.StatsLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;

/** Adds up what the nodes recall, from the newest reading backwards, and makes it short enough. */
final class HistoryMerger {
  private HistoryMerger() {}

  /** Of one queue. */
  static Series ofQueue(List<Recollection> all, QueueId queue, int points, long endMillis) {
    List<Past> pasts = new ArrayList<>();
    for (Recollection each : all) {
      pasts.add(each.getQueuesOrDefault(queue.number(), Past.getDefaultInstance()));
    }
    return series(pasts, points, endMillis);
  }

  /**
   * Where a point stands for several readings, it has the highest level and the mean rate. It is a
   * gap if any node could not know the level.
   */
  static Series series(List<Past> pasts, int points, long endMillis) {
    float[] visible = sum(pasts, History.VISIBLE);
    int span = Math.max(1, Math.ceilDiv(visible.length, points));
    Series.Builder series = Series.newBuilder();
    shorten(visible, span, true, series::addVisible);
    for (int at = visible.length % span; at < visible.length; at++) {
      int point = (at - visible.length % span) / span;
      if (Float.isNaN(visible[at]) && !series.getGapsList().contains(point)) {
        series.addGaps(point);
      }
    }
    shorten(sum(pasts, History.IN_FLIGHT), span, true, series::addInFlight);
    shorten(sum(pasts, History.OLDEST), span, true, series::addOldestSeconds);
    shorten(sum(pasts, History.SENT), span, false, series::addSent);
    shorten(sum(pasts, History.RECEIVED), span, false, series::addReceived);
    shorten(sum(pasts, History.DELETED), span, false, series::addDeleted);
    long stepMillis = span * Limits.METERS_MILLIS;
    return series
        .setStepMillis((int) stepMillis)
        .setFirstMillis(endMillis - Math.max(0, series.getVisibleCount() - 1) * stepMillis)
        .build();
  }

  /**
   * The day that all nodes recall, from its first recorded step. Each step has the time of its
   * start.
   */
  static Series day(List<Recollection> all, long endMillis) {
    float[][] sums = new float[History.COLUMNS][StatsLimits.DAY_STEPS];
    Arrays.stream(sums).forEach(sum -> Arrays.fill(sum, Float.NaN));
    for (Recollection each : all) {
      for (int column = 0;
          column < Math.min(sums.length, each.getDay().getColumnsCount());
          column++) {
        float[] one = floats(each.getDay(), column);
        for (int at = 0; at < Math.min(one.length, StatsLimits.DAY_STEPS); at++) {
          float sum = sums[column][at];
          sums[column][at] =
              Float.isNaN(sum) ? one[at] : Float.isNaN(one[at]) ? sum : plus(sum, one[at], column);
        }
      }
    }
    Series.Builder series = Series.newBuilder();
    for (int at = 0; at < StatsLimits.DAY_STEPS; at++) {
      if (Float.isNaN(sums[History.VISIBLE][at])) {
        if (series.getVisibleCount() == 0) {
          continue;
        }
        series.addGaps(series.getVisibleCount());
      }
      // NaN is rounded to 0.
      series
          .addVisible(Math.round((double) sums[History.VISIBLE][at]))
          .addInFlight(Math.round((double) sums[History.IN_FLIGHT][at]))
          .addOldestSeconds(Math.round((double) sums[History.OLDEST][at]))
          .addSent(Math.round((double) sums[History.SENT][at]))
          .addReceived(Math.round((double) sums[History.RECEIVED][at]))
          .addDeleted(Math.round((double) sums[History.DELETED][at]));
    }
    long firstStep = DayHistory.step(endMillis) - Math.max(0, series.getVisibleCount() - 1);
    return series
        .setStepMillis((int) StatsLimits.DAY_STEP_MILLIS)
        .setFirstMillis(firstStep * StatsLimits.DAY_STEP_MILLIS)
        .build();
  }

  private static float[] floats(Past past, int column) {
    float[] values = new float[past.getColumns(column).size() / Float.BYTES];
    past.getColumns(column).asReadOnlyByteBuffer().asFloatBuffer().get(values);
    return values;
  }

  private static float plus(float one, float other, int column) {
    return column == History.OLDEST ? Math.max(one, other) : one + other;
  }

  private static float[] sum(List<Past> pasts, int column) {
    float[] sum = {};
    for (Past past : pasts) {
      if (column < past.getColumnsCount()) {
        float[] one = floats(past, column);
        sum = one.length > sum.length ? addTo(one, sum, column) : addTo(sum, one, column);
      }
    }
    return sum;
  }

  private static float[] addTo(float[] longer, float[] shorter, int column) {
    int at = longer.length - shorter.length;
    for (float value : shorter) {
      longer[at] = plus(longer[at], value, column);
      at++;
    }
    return longer;
  }

  private static void shorten(float[] values, int span, boolean isLevel, LongConsumer points) {
    for (int from = values.length % span; from < values.length; from += span) {
      double point = 0;
      for (int at = from; at < from + span; at++) {
        point = isLevel ? Math.max(point, values[at]) : point + (double) values[at] / span;
      }
      points.accept(Math.round(point));
    }
  }
}
