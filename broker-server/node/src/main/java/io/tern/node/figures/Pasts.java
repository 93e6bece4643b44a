package io.tern.node.figures;

import io.tern.proto.console.Series;
import io.tern.proto.readings.Past;
import io.tern.proto.readings.Recollection;
import io.tern.state.QueueId;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** Adds up what the nodes recall, from the newest reading backwards, and makes it short enough. */
final class Pasts {
  private Pasts() {}

  /** Of one queue. */
  static Series ofQueue(List<Recollection> all, QueueId queue, int points, long endMillis) {
    List<Past> pasts = new ArrayList<>();
    for (Recollection each : all) {
      pasts.add(each.getQueuesOrDefault(queue.number(), Past.getDefaultInstance()));
    }
    return series(pasts, points, endMillis);
  }

  /** Where a point stands for several readings, it has the highest level and the mean rate. */
  static Series series(List<Past> pasts, int points, long endMillis) {
    float[] visible = sum(pasts, History.VISIBLE);
    int span = Math.max(1, Math.ceilDiv(visible.length, points));
    Series.Builder series = Series.newBuilder();
    shorten(visible, span, true, series::addVisible);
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

  private static float[] sum(List<Past> pasts, int column) {
    float[] sum = {};
    for (Past past : pasts) {
      if (column < past.getColumnsCount()) {
        float[] one = new float[past.getColumns(column).size() / Float.BYTES];
        past.getColumns(column).asReadOnlyByteBuffer().asFloatBuffer().get(one);
        sum = one.length > sum.length ? addTo(one, sum, column) : addTo(sum, one, column);
      }
    }
    return sum;
  }

  private static float[] addTo(float[] longer, float[] shorter, int column) {
    int at = longer.length - shorter.length;
    for (float value : shorter) {
      longer[at] = column == History.OLDEST ? Math.max(longer[at], value) : longer[at] + value;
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
