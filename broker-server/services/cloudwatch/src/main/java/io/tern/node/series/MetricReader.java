package io.tern.node.series;

import static io.tern.node.metricstore.MetricKeys.HOUR_SECONDS;

import io.tern.disk.MessageCodec;
import io.tern.disk.ServiceRows;
import io.tern.node.api.Replies;
import io.tern.node.metricmath.Budget;
import io.tern.node.metricmath.SeriesName;
import io.tern.node.metricstore.MetricKeys;
import io.tern.node.metricstore.MetricLimits;
import io.tern.node.metricstore.MetricMachine;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.NodeContext;
import io.tern.node.timers.Timers;
import io.tern.node.timerstore.TimerKeys;
import io.tern.proto.metrics.Aggregate;
import io.tern.proto.metrics.CurrentQuestion;
import io.tern.proto.metrics.IndexRow;
import io.tern.proto.metrics.PointRow;
import io.tern.proto.metrics.PointWrite;
import io.tern.proto.metrics.SeriesId;
import io.tern.state.Arn;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the metric store at its leader, for one request or one round of alarms. It blocks, and one
 * thread uses it.
 */
public final class MetricReader {
  private static final int SCAN_ROWS = 512;

  /** What a search for a key and what a row cost, in the steps of a {@link Budget}. */
  private static final int SEEK_STEPS = 50;

  private static final int ROW_STEPS = 10;

  /** What the readers of a node share. */
  public record Factory(NodeContext node, Timers timers, Collector collector, OwnSeries own) {
    /** Where a list that begins with this series starts. */
    public String position(String region, String account, SeriesName name) {
      return own.position(region, account, name)
          .orElseGet(() -> "%016x".formatted(name.id(region).getId()));
    }

    /** A reader that sees every resource and every point that has been acknowledged. */
    public MetricReader open(LeaderTerm term) {
      var _ =
          CompletableFuture.allOf(
                  timers.upToDate(), node.partitionBarrier().apply(term.partition()))
              .orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS)
              .join();
      return new MetricReader(this, MetricMachine.STORAGE.rows(term.rows()));
    }
  }

  private record Hour(SeriesId series, long hour) {}

  private record Slot(long seconds, long writer) {}

  private final Factory parts;
  private final ServiceRows rows;
  private final Map<Hour, Long> minutes = new HashMap<>();
  private final Map<SeriesId, List<PointWrite>> current = new HashMap<>();
  private boolean hasAsked;

  private MetricReader(Factory parts, ServiceRows rows) {
    this.parts = parts;
    this.rows = rows;
  }

  OwnSeries own() {
    return parts.own();
  }

  /**
   * Those whose leaders must have reported a minute before counters of any node are complete. A
   * test clock skips minutes, and loses nothing by that.
   */
  List<PartitionId> reportingPartitions() {
    return parts.node().config().testMode() ? List.of() : parts.timers().partitions();
  }

  long currentMinute() {
    return parts.collector().currentMinute();
  }

  /**
   * Has the leaders write the minutes that have ended, and fetches the current minute of these
   * series.
   */
  void fetch(List<OwnSeries.Found> series, Budget budget) {
    CurrentQuestion.Builder question = CurrentQuestion.newBuilder();
    for (OwnSeries.Found each : series) {
      QueueDefinition queue = each.queue();
      if (current.putIfAbsent(each.id(), new ArrayList<>()) != null) {
        continue;
      }
      hasAsked = false;
      if (queue == null || !each.metric().isGauge()) {
        question.addCounters(each.id());
      } else {
        queue
            .activeParts()
            .forEach(part ->
                question
                    .addPartsBuilder()
                    .setQueue(part.queue().number())
                    .setPartition(part.partition().number())
                    .setFifo(Arn.isFifo(queue.name().name())));
      }
    }
    if (!hasAsked) {
      hasAsked = true;
      budget.spend(series.isEmpty() ? 0 : MetricLimits.REQUEST_STEPS / 50);
      parts
          .node()
          .askLeaders(
              parts.timers().partitions().stream(),
              parts.collector().call(),
              question.build(),
              MetricLimits.CURRENT_MILLIS)
          .join()
          .values()
          .stream()
          .flatMap(answer -> answer.getPointsList().stream())
          .forEach(point ->
              current.computeIfAbsent(point.getSeries(), _ -> new ArrayList<>()).add(point));
    }
  }

  /**
   * A bit for each minute of the hour in which a series of markers has a row, stored or fetched.
   */
  long minutes(SeriesId series, long hour, Budget budget) {
    return minutes.computeIfAbsent(
        new Hour(series, hour),
        _ ->
            ownPoints(series, hour * HOUR_SECONDS, (hour + 1) * HOUR_SECONDS, budget)
                .keySet()
                .stream()
                .filter(seconds -> seconds / HOUR_SECONDS == hour)
                .mapToLong(MetricReader::bit)
                .reduce(0, (one, other) -> one | other));
  }

  static long bit(long seconds) {
    return 1L << (seconds % HOUR_SECONDS / Collector.MINUTE_SECONDS);
  }

  /** The stored and the fetched points of one of Tern's series, within one hour, by minute. */
  Map<Long, List<PointWrite>> ownPoints(SeriesId series, long from, long to, Budget budget) {
    Map<Slot, PointWrite> newest = new HashMap<>();
    Stream.concat(
            current.getOrDefault(series, List.of()).stream(),
            points(MetricMachine.OWN, series, from, to, budget))
        .forEach(point ->
            newest.merge(
                new Slot(point.getSeconds(), point.getWriter()),
                point,
                (one, other) -> sampleCount(one) > sampleCount(other) ? one : other));
    return newest.values().stream().collect(Collectors.groupingBy(PointWrite::getSeconds));
  }

  /** Of two versions of a writer's counters, the newer has more samples. */
  private static double sampleCount(PointWrite point) {
    return point.getRow().getAggregatesList().stream().mapToDouble(Aggregate::getCount).sum();
  }

  /** The stored points of a range within one hour. */
  Stream<PointWrite> points(String account, SeriesId series, long from, long to, Budget budget) {
    long hour = from / HOUR_SECONDS;
    long start = hour * HOUR_SECONDS;
    return scan(
            MetricKeys.point(account, hour, series, from - start, 0),
            MetricKeys.point(account, hour, series, to - start, 0),
            budget)
        .map(row ->
            Collector.point(
                series,
                start + MetricKeys.second(row.key()),
                MetricKeys.lastNumber(row.key()),
                MessageCodec.parse(PointRow.parser(), row.value().array())));
  }

  /**
   * The series of an account: Tern's own, and then the custom ones.
   *
   * @param from a {@link Factory#position}, or empty
   * @param sinceSeconds leaves out the custom series that had no data since then
   */
  public Stream<SeriesName> names(
      String region, String account, String from, long sinceSeconds, Budget budget) {
    if (!from.matches("|[0-7][0-9a-f]{15}|[0-9]{1,3} \\S+ \\S+")) {
      throw Replies.invalid("The NextToken is not valid.");
    }
    boolean isCustom = !from.isEmpty() && !from.contains(" ");
    Stream<SeriesName> own = isCustom ? Stream.empty() : own().names(region, account, from);
    Stream<SeriesName> custom =
        scan(
                MetricKeys.index(account, isCustom ? Long.parseLong(from, 16) : 0),
                MetricKeys.index(account, -1),
                budget)
            .map(row -> MessageCodec.parse(IndexRow.parser(), row.value().array()))
            .filter(
                row -> row.getRegion().equals(region) && row.getWrittenSeconds() >= sinceSeconds)
            .map(row -> SeriesName.of(row.getMetric()))
            .filter(name -> own().position(region, account, name).isEmpty());
    // Stream.concat would buffer all series of a namespace.
    return Stream.of(own, custom).flatMap(each -> each);
  }

  private Stream<ServiceRows.Row> scan(Bytes from, Bytes to, Budget budget) {
    Function<Bytes, List<ServiceRows.Row>> page =
        first -> {
          List<ServiceRows.Row> found = rows.scan(first, to, SCAN_ROWS, MetricLimits.COMMAND_BYTES);
          budget.spend(
              SEEK_STEPS
                  + found.stream().mapToLong(row -> ROW_STEPS + row.value().size() / 64L).sum());
          return found;
        };
    return Stream.iterate(
            page.apply(from),
            found -> !found.isEmpty(),
            found -> page.apply(TimerKeys.after(found.getLast().key())))
        .flatMap(List::stream);
  }
}
