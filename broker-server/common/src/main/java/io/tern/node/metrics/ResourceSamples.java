package io.tern.node.metrics;

import io.tern.proto.metrics.Aggregate;
import io.tern.proto.metrics.PointRow;
import io.tern.proto.metrics.SeriesId;
import io.tern.proto.metrics.SeriesKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * The samples of the current minute for every queue, topic, stream and delivery stream with traffic
 * on this node. Any thread may add, and CloudWatch's collector takes them.
 */
public final class ResourceSamples {
  /** Count, sum, minimum and maximum. */
  private static final int STATISTICS = 4;

  /** No kind of resource has more counters. */
  private static final int COUNTERS = 7;

  /** A resource takes about 320 bytes, so they fill at most a twelfth of the heap. */
  private final long mostResources = Runtime.getRuntime().maxMemory() / 4_096;

  private final Map<Key, double[]> resources = new ConcurrentHashMap<>();
  private final AtomicLong dropped = new AtomicLong();

  private record Key(SeriesKind kind, long id) {}

  /** Adds one sample. */
  public void add(AwsMetric metric, long resource, double value) {
    add(metric, resource, value, 1);
  }

  /** Adds the same sample several times, or not at all. */
  public void add(AwsMetric metric, long resource, double value, long times) {
    if (times == 0) {
      return;
    }
    resources.compute(
        new Key(metric.kind(), resource),
        (_, known) -> {
          if (known == null && resources.size() >= mostResources) {
            dropped.addAndGet(times);
            return null;
          }
          double[] all = known == null ? new double[STATISTICS * COUNTERS] : known;
          int at = STATISTICS * metric.number();
          all[at + 2] = all[at] == 0 ? value : Math.min(all[at + 2], value);
          all[at + 3] = Math.max(all[at + 3], value);
          all[at + 1] += value * (double) times;
          all[at] += (double) times;
          return all;
        });
  }

  /** Removes the samples of all resources, and passes them on. */
  public void drain(BiConsumer<SeriesId, PointRow> receiver) {
    for (Key key : List.copyOf(resources.keySet())) {
      receiver.accept(
          SeriesId.newBuilder().setKind(key.kind()).setId(key.id()).build(),
          row(Objects.requireNonNull(resources.remove(key))));
    }
  }

  /** The samples of one resource so far. */
  public PointRow peek(SeriesId series) {
    PointRow.Builder row = PointRow.newBuilder();
    resources.computeIfPresent(
        new Key(series.getKind(), series.getId()),
        (_, all) -> {
          row.mergeFrom(row(all));
          return all;
        });
    return row.build();
  }

  /** The samples that found no room since the last call. */
  public long takeDropped() {
    return dropped.getAndSet(0);
  }

  private static PointRow row(double[] all) {
    PointRow.Builder row = PointRow.newBuilder();
    for (int at = 0; at < all.length; at += STATISTICS) {
      if (all[at] > 0) {
        row.addAggregates(
            Aggregate.newBuilder()
                .setMetric(at / STATISTICS)
                .setCount(all[at])
                .setSum(all[at + 1])
                .setMinimum(all[at + 2])
                .setMaximum(all[at + 3]));
      }
    }
    return row.build();
  }
}
