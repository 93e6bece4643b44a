package io.tern.node.raft.ratis;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.metrics.RaftLogMetricsBase;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.thirdparty.com.codahale.metrics.Timer;

/**
 * What one part of Ratis counts. Of its timers, a dozen for each entry, only that of the disk runs:
 * nobody reads the others. Read by {@code LogStats} and {@code StuckFollowers}.
 */
public final class RatisMeters implements RatisMetricRegistry {
  private static final Timekeeper NO_TIMER = () -> () -> 0;
  private static final String TASK_TIMER =
      SegmentedRaftLogMetrics.RAFT_LOG_TASK_EXECUTION_TIME.formatted("");

  private final MetricRegistryInfo info;
  private final Map<String, LongCounter> counters = new ConcurrentHashMap<>();
  private final Map<String, Supplier<?>> gauges = new ConcurrentHashMap<>();
  private final Timer flushes = new Timer();

  /** Counts the starts and the ends of the tasks of a log's one writer, so it is odd during one. */
  private final AtomicLong taskEdges = new AtomicLong();

  RatisMeters(MetricRegistryInfo info) {
    this.info = info;
  }

  public Timer flushes() {
    return flushes;
  }

  /** Empty before the log is open. */
  public static Optional<RatisMeters> ofLog(RaftServer.Division division) {
    return MetricRegistries.global()
        .get(
            new MetricRegistryInfo(
                division.getMemberId().toString(),
                "ratis",
                RaftLogMetricsBase.RATIS_LOG_WORKER_METRICS,
                RaftLogMetricsBase.RATIS_LOG_WORKER_METRICS_DESC))
        .map(RatisMeters.class::cast);
  }

  /** The number of the write or sync that is running now, if there is one. */
  public Optional<Long> runningTask() {
    return Optional.of(taskEdges.get()).filter(edges -> edges % 2 == 1);
  }

  /** What a gauge shows; 0 when there is none of that name. */
  public long reading(String name) {
    Supplier<?> gauge = gauges.get(name);
    return gauge != null && gauge.get() instanceof Long value ? value : 0;
  }

  @Override
  public Timekeeper timer(String name) {
    if (name.endsWith(TASK_TIMER)) {
      Timekeeper.Context end = taskEdges::incrementAndGet;
      return () -> {
        taskEdges.incrementAndGet();
        return end;
      };
    }
    return name.equals(SegmentedRaftLogMetrics.RAFT_LOG_FLUSH_TIME)
        ? () -> flushes.time()::stop
        : NO_TIMER;
  }

  @Override
  public LongCounter counter(String name) {
    return counters.computeIfAbsent(name, _ -> new Count(new AtomicLong()));
  }

  @Override
  public <T> void gauge(String name, Supplier<Supplier<T>> gauge) {
    gauges.put(name, gauge.get());
  }

  @Override
  public boolean remove(String name) {
    return gauges.remove(name) != null || counters.remove(name) != null;
  }

  @Override
  public MetricRegistryInfo getMetricRegistryInfo() {
    return info;
  }

  private record Count(AtomicLong count) implements LongCounter {
    @Override
    public void inc(long more) {
      count.addAndGet(more);
    }

    @Override
    public void dec(long less) {
      count.addAndGet(-less);
    }

    @Override
    public long getCount() {
      return count.get();
    }
  }
}
