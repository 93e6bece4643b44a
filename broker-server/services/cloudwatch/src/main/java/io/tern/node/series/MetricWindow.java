package io.tern.node.series;

import static io.tern.node.metricstore.MetricKeys.HOUR_SECONDS;
import static io.tern.node.series.Collector.MINUTE_SECONDS;

import io.tern.node.metricmath.Budget;
import io.tern.node.metricmath.MetricSource;
import io.tern.node.metricmath.Samples;
import io.tern.node.metricmath.SeriesName;
import io.tern.node.metrics.AwsMetric;
import io.tern.node.metricstore.MetricMachine;
import io.tern.proto.cloudwatch.MetricStat;
import io.tern.proto.metrics.Aggregate;
import io.tern.proto.metrics.PointWrite;
import io.tern.proto.metrics.SeriesId;
import io.tern.proto.metrics.SeriesKind;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.PartState;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the rows of one account and one range of time into samples. Times are in seconds. */
public final class MetricWindow implements MetricSource {
  /** Points may be two weeks old when they are written, and stay for 15 days. */
  private static final long LONGEST_SECONDS = 30 * 24 * HOUR_SECONDS;

  /** A queue's counters are zero instead of missing from this age on. */
  private static final long ZEROS_SECONDS = 4 * MINUTE_SECONDS;

  /**
   * What is read. Alarms see each point at its second, but the API sees those of standard
   * resolution at their minute.
   */
  public record Range(String region, String account, long start, long end, boolean isForAlarm) {}

  /** Gets the samples of one unit, with the start of their period. */
  @FunctionalInterface
  public interface Receiver {
    void accept(long seconds, String unit, Samples samples);
  }

  private final MetricReader reader;
  private final Range range;
  private final Budget budget;
  private final long watchedSince;
  private final Set<Long> dropped = new HashSet<>();
  private long lastGap;
  private long lastIncomplete;

  /** One of the windows of a request, which share its budget. */
  public MetricWindow(MetricReader reader, Range range, Budget budget) {
    this(reader, range, Long.MAX_VALUE, budget);
  }

  /** For an alarm that has watched its series since that second. */
  public MetricWindow(MetricReader reader, Range range, long watchedSince) {
    this(reader, range, watchedSince, new Budget());
  }

  private MetricWindow(MetricReader reader, Range range, long watchedSince, Budget budget) {
    this.budget = budget;
    this.watchedSince = watchedSince;
    this.reader = reader;
    this.range = range;
  }

  @Override
  public long start() {
    return range.start();
  }

  @Override
  public long end() {
    return range.end();
  }

  @Override
  public Budget budget() {
    return budget;
  }

  /** For an alarm, the minutes in which Tern may have dropped data that it reads. */
  public Set<Long> dropped() {
    return dropped;
  }

  /**
   * The newest minute that a partition has not reported for a series that was read; 0 if there is
   * none.
   */
  public long lastGap() {
    return lastGap;
  }

  /** The same, or a later one whose counters may be too low because its leader changed. */
  public long lastIncomplete() {
    return lastIncomplete;
  }

  @Override
  public void prepare(List<SeriesName> names) {
    List<OwnSeries.Found> own = names.stream().flatMap(name -> find(name).stream()).toList();
    if (!own.isEmpty() || range.isForAlarm()) {
      reader.fetch(end() > reader.currentMinute() ? own : List.of(), budget);
    }
  }

  @Override
  public Stream<SeriesName> names() {
    return reader.names(range.region(), range.account(), "", 0, budget);
  }

  @Override
  public NavigableMap<Long, Samples> read(MetricStat query) {
    NavigableMap<Long, Samples> periods = new TreeMap<>();
    read(
        query,
        (seconds, _, samples) -> {
          periods.merge(seconds, samples, Samples::plus);
          Budget.checkLength(periods.size());
        });
    return periods;
  }

  /** The same without merging anything. */
  public void read(MetricStat query, Receiver receiver) {
    Receiver inRange =
        (seconds, unit, samples) -> {
          if (seconds >= start()
              && seconds < end()
              && (query.getUnit().isEmpty() || query.getUnit().equals(unit))) {
            receiver.accept(seconds - (seconds - start()) % query.getPeriod(), unit, samples);
          }
        };
    SeriesName name = SeriesName.of(query.getMetric());
    Optional<OwnSeries.Found> own = find(name);
    SeriesId id = name.id(range.region());
    long to =
        Math.min(minuteOf(end() + MINUTE_SECONDS - 1), reader.currentMinute() + 3 * HOUR_SECONDS);
    long from = Math.max(minuteOf(start()), to - LONGEST_SECONDS);
    while (from < to) {
      long next = Math.min(to, (from / HOUR_SECONDS + 1) * HOUR_SECONDS);
      if (own.isPresent()) {
        readOwn(own.get(), from, next, inRange);
        findDrops(MetricMachine.OWN, from, next);
      }
      if (!reader.own().isExclusive(name.namespace())) {
        readCustom(id, from, next, inRange);
        findDrops(range.account(), from, next);
      }
      from = next;
    }
  }

  private Optional<OwnSeries.Found> find(SeriesName name) {
    return reader.own().find(range.region(), range.account(), name);
  }

  /** What was dropped of unwatched series concerns an alarm only before it began to watch. */
  private void findDrops(String account, long from, long to) {
    if (!range.isForAlarm()) {
      return;
    }
    long hour = from / HOUR_SECONDS;
    long watched = reader.minutes(Drops.series(account, /* isWatched= */ true), hour, budget);
    long others = reader.minutes(Drops.series(account, /* isWatched= */ false), hour, budget);
    for (long minute = from; minute < to; minute += MINUTE_SECONDS) {
      if (((minute <= watchedSince ? watched | others : watched) & MetricReader.bit(minute)) != 0) {
        dropped.add(minute);
      }
    }
  }

  private void readCustom(SeriesId id, long from, long to, Receiver receiver) {
    reader
        .points(range.account(), id, from, to, budget)
        .forEach(point -> {
          for (Aggregate each : point.getRow().getAggregatesList()) {
            boolean isExact = range.isForAlarm() || each.getHighResolution();
            receiver.accept(
                isExact ? point.getSeconds() : minuteOf(point.getSeconds()),
                each.getUnit(),
                Samples.of(each));
          }
        });
  }

  /** The rows of the partitions are written last, so they are read first. */
  private void readOwn(OwnSeries.Found series, long from, long to, Receiver receiver) {
    AwsMetric metric = series.metric();
    QueueDefinition queue = series.queue();
    Map<PartitionId, Long> sampled =
        minutesOf(SeriesKind.SAMPLED, SeriesKind.WATCHED_SAMPLED, queue, from);
    Map<PartitionId, Long> complete =
        metric.isGauge()
            ? sampled
            : minutesOf(SeriesKind.COUNTED, SeriesKind.WATCHED_COUNTED, queue, from);
    long created = queue == null ? 0 : minuteOf(queue.createdMillis() / 1_000);
    Map<Long, List<PointWrite>> minutes = reader.ownPoints(series.id(), from, to, budget);
    for (long minute = from; minute < to; minute += MINUTE_SECONDS) {
      budget.spend(2);
      List<PointWrite> points = minutes.getOrDefault(minute, List.of());
      Optional<Samples> samples = merged(metric, points);
      if (metric.isGauge() && minute < created && created - minute <= MINUTE_SECONDS) {
        // A late sample can stand for the minute before the queue existed.
        continue;
      }
      boolean isComplete = isSampled(complete, minute, points);
      if (!isComplete && minute >= created) {
        lastIncomplete = Math.max(lastIncomplete, minute);
        lastGap = isSampled(sampled, minute, points) ? lastGap : Math.max(lastGap, minute);
      }
      boolean hasZeros =
          queue != null
              && !metric.unit().equals("Bytes")
              && minute >= created + (metric.isGauge() ? 0 : ZEROS_SECONDS);
      if (isComplete
          ? (samples.isPresent() || hasZeros)
          : (samples.isPresent() && !metric.isGauge())) {
        receiver.accept(minute, metric.unit(), samples.orElse(Samples.of(0)));
      }
    }
  }

  /**
   * The markers for watched series count only for the minutes that ended while this alarm watched.
   */
  private Map<PartitionId, Long> minutesOf(
      SeriesKind ofAll, SeriesKind ofWatched, @Nullable QueueDefinition queue, long seconds) {
    long hour = seconds / HOUR_SECONDS;
    long watched = minutesFrom(watchedSince, hour);
    ToLongFunction<PartitionId> markers =
        each ->
            reader.minutes(Collector.ofPartition(ofAll, each), hour, budget)
                | (watched & reader.minutes(Collector.ofPartition(ofWatched, each), hour, budget));
    if (queue == null) {
      return reader.reportingPartitions().stream()
          .filter(_ -> range.isForAlarm())
          .collect(Collectors.toMap(each -> each, markers::applyAsLong));
    }
    long afterMove = minutesFrom(queue.layout().movedMillis() / 1_000 + MINUTE_SECONDS, hour);
    return queue.allParts().stream()
        .collect(
            Collectors.toMap(
                QueuePart::partition,
                part -> {
                  long marked = markers.applyAsLong(part.partition());
                  // Before the queue's last move, a later part's partition may not have existed.
                  long beforeFirst =
                      part.queue().partIndex() == 0 ? 0 : Long.lowestOneBit(marked) - 1;
                  return marked
                      | (beforeFirst & ~afterMove)
                      | (queue.state(part) == PartState.IDLE ? afterMove : 0);
                }));
  }

  /** The minutes of the hour from that time on, as bits. */
  private static long minutesFrom(long seconds, long hour) {
    return -1L << Math.clamp((seconds - hour * HOUR_SECONDS) / MINUTE_SECONDS, 0, 60);
  }

  private static boolean isSampled(
      Map<PartitionId, Long> sampled, long minute, List<PointWrite> points) {
    return sampled.entrySet().stream()
        .allMatch(part ->
            (part.getValue() & MetricReader.bit(minute)) != 0
                || points.stream().anyMatch(each -> each.getWriter() == part.getKey().number()));
  }

  /** The parts of a queue make one sample of a gauge. */
  private static Optional<Samples> merged(AwsMetric metric, List<PointWrite> points) {
    Stream<Aggregate> all =
        points.stream()
            .flatMap(each -> each.getRow().getAggregatesList().stream())
            .filter(each -> each.getMetric() == metric.number());
    return metric.isGauge()
        ? all.map(Aggregate::getSum)
            .reduce(metric.unit().equals("Seconds") ? Double::max : Double::sum)
            .map(Samples::of)
        : all.map(Samples::of).reduce(Samples::plus);
  }

  /** The start of the minute. */
  public static long minuteOf(long seconds) {
    return seconds - seconds % MINUTE_SECONDS;
  }
}
