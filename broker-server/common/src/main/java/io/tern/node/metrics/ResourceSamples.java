package io.tern.node.metrics;

import io.tern.proto.console.ReaderStats;
import io.tern.proto.metrics.Aggregate;
import io.tern.proto.metrics.PointRow;
import io.tern.proto.metrics.SeriesId;
import io.tern.proto.metrics.SeriesKind;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * The samples of the current minute for every resource with traffic on this node. Any thread may
 * add, and CloudWatch's collector takes them.
 */
public final class ResourceSamples {
  /** Count, sum, minimum and maximum. */
  private static final int STATISTICS = 4;

  /** A resource takes up to 660 bytes, so they fill at most a sixth of the heap. */
  private final long mostResources = Runtime.getRuntime().maxMemory() / 4_096;

  private final Map<Key, double[]> resources = new ConcurrentHashMap<>();
  private final AtomicLong dropped = new AtomicLong();

  private final List<Runnable> samplers = new CopyOnWriteArrayList<>();
  private final Map<String, BiConsumer<Connector, ReaderStats>> readers = new ConcurrentHashMap<>();
  private volatile Set<SeriesId> watched = Set.of();

  private record Key(SeriesKind kind, long id) {
    SeriesId series() {
      return SeriesId.newBuilder().setKind(kind).setId(id).build();
    }
  }

  /**
   * Registers what adds samples just before they are read, such as a reader's lag. It must not
   * block.
   */
  public void addSampler(Runnable sampler) {
    samplers.add(sampler);
  }

  public void runSamplers() {
    samplers.forEach(Runnable::run);
  }

  /** Sets how a service turns the lag and the new counts of its stream readers into samples. */
  public void sampleReadersWith(String service, BiConsumer<Connector, ReaderStats> sampler) {
    readers.put(service, sampler);
  }

  public void addReader(String service, Connector reader, ReaderStats stats) {
    readers.getOrDefault(service, (_, _) -> {}).accept(reader, stats);
  }

  /** These series, which alarms watch, are counted even beyond the limit. */
  public void watch(Set<SeriesId> series) {
    watched = series;
  }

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
        (key, known) -> {
          if (known == null
              && resources.size() >= mostResources
              && !watched.contains(key.series())) {
            dropped.addAndGet(times);
            return null;
          }
          int at = STATISTICS * metric.number();
          double[] all =
              known == null
                  ? new double[at + STATISTICS]
                  : known.length > at ? known : Arrays.copyOf(known, at + STATISTICS);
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
      receiver.accept(key.series(), row(Objects.requireNonNull(resources.remove(key))));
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
