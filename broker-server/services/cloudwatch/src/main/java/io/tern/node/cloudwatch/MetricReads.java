package io.tern.node.cloudwatch;

import io.tern.node.api.Replies;
import io.tern.node.metricmath.Budget;
import io.tern.node.metricmath.DataPage;
import io.tern.node.metricmath.Labels;
import io.tern.node.metricmath.Queries;
import io.tern.node.metricmath.ReadRange;
import io.tern.node.metricmath.Samples;
import io.tern.node.metricmath.SeriesName;
import io.tern.node.metricstore.MetricLimits;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.series.MetricReader;
import io.tern.node.series.MetricWindow;
import io.tern.node.targets.Members;
import io.tern.proto.cloudwatch.Datapoint;
import io.tern.proto.cloudwatch.GetMetricDataRequest;
import io.tern.proto.cloudwatch.GetMetricDataResult;
import io.tern.proto.cloudwatch.GetMetricStatisticsRequest;
import io.tern.proto.cloudwatch.GetMetricStatisticsResult;
import io.tern.proto.cloudwatch.ListMetricsRequest;
import io.tern.proto.cloudwatch.ListMetricsResult;
import io.tern.proto.cloudwatch.Metric;
import io.tern.proto.cloudwatch.MetricStat;
import io.tern.proto.metrics.ForwardedRequest;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.support.rpc.SameFields;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Answers the three reads of metrics, at the leader of the metric store. It blocks. */
record MetricReads(MetricReader.Factory readers) {
  /** The end of the year 9999. */
  private static final long LAST_MILLIS = 253_402_300_799_000L;

  /** Three hours, and the hour by which an index row can lag. */
  private static final long RECENT_SECONDS = 4 * 3_600;

  private static MetricWindow window(
      MetricReader reader, ForwardedRequest scope, long start, long end, Budget budget) {
    return new MetricWindow(
        reader,
        new MetricWindow.Range(scope.getRegion(), scope.getAccount(), start, end, false),
        budget);
  }

  private ReadRange range(
      MetricReader reader, ForwardedRequest scope, long startMillis, long endMillis) {
    if (startMillis >= endMillis) {
      throw Replies.invalid("The parameter StartTime must be less than the parameter EndTime.");
    }
    return new ReadRange(
        bounded(startMillis) / 1_000,
        Math.ceilDiv(bounded(endMillis), 1_000),
        readers.timers().nowMillis() / 1_000,
        (start, end, budget) -> window(reader, scope, start, end, budget));
  }

  private static long bounded(long millis) {
    return Math.clamp(millis, 0, LAST_MILLIS);
  }

  private static void check(GetMetricStatisticsRequest request) {
    if (request.getExtendedStatisticsCount() > 0) {
      throw Samples.unsupported(request.getExtendedStatistics(0));
    }
    if (request.getStatisticsCount() == 0) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_COMBINATION,
          "At least one of the parameters Statistics and ExtendedStatistics must be specified.");
    }
    long points =
        (bounded(request.getEndTime()) - bounded(request.getStartTime()))
            / 1_000
            / request.getPeriod();
    if (points > MetricLimits.STATISTICS_POINTS) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_COMBINATION,
          "You have requested up to %d datapoints, which exceeds the limit of %d. You may reduce the datapoints requested by increasing Period, or decreasing the time range."
              .formatted(points, MetricLimits.STATISTICS_POINTS));
    }
    Queries.checkPeriod(request.getPeriod());
    MetricData.checkUnit(request.getUnit(), "Unit");
  }

  GetMetricStatisticsResult statistics(
      LeaderTerm term, ForwardedRequest scope, GetMetricStatisticsRequest request) {
    check(request);
    MetricReader reader = readers.open(term);
    ReadRange range = range(reader, scope, request.getStartTime(), request.getEndTime());
    MetricWindow window =
        window(reader, scope, range.roundedStart(request.getPeriod()), range.end(), new Budget());
    MetricStat query =
        SameFields.copy(request, MetricStat.newBuilder())
            .setMetric(SameFields.copy(request, Metric.newBuilder()))
            .build();
    window.prepare(List.of(SeriesName.of(query.getMetric())));
    Map<Long, Map<String, Samples>> periods = new TreeMap<>();
    window.read(
        query,
        (seconds, unit, samples) ->
            periods
                .computeIfAbsent(seconds, _ -> new TreeMap<>())
                .merge(unit, samples, Samples::plus));
    GetMetricStatisticsResult.Builder result =
        GetMetricStatisticsResult.newBuilder().setLabel(request.getMetricName());
    periods.forEach((seconds, units) ->
        units.forEach((unit, samples) -> {
          Datapoint.Builder point =
              Datapoint.newBuilder().setTimestamp(1_000 * seconds).setUnit(unit);
          Datapoint.getDescriptor().getFields().stream()
              .filter(field -> request.getStatisticsList().contains(field.getJsonName()))
              .forEach(field -> point.setField(field, samples.get(field.getJsonName())));
          result.addDatapoints(point);
        }));
    return result.build();
  }

  GetMetricDataResult data(LeaderTerm term, ForwardedRequest scope, GetMetricDataRequest request) {
    if (request.getMetricDataQueriesCount() == 0) {
      throw MetricData.required("MetricDataQueries");
    }
    Queries.check(request.getMetricDataQueriesList(), "MetricDataQueries", scope.getAccount());
    String token = Members.position(request.getNextToken());
    ReadRange range =
        range(readers.open(term), scope, request.getStartTime(), request.getEndTime());
    String zone = request.getLabelOptions().getTimezone();
    Labels labels =
        new Labels(
            scope.getRegion(),
            scope.getAccount(),
            zone.matches("[-+](0\\d|1[0-7])[0-5]\\d") ? ZoneOffset.of(zone) : ZoneOffset.UTC,
            range.now());
    return new DataPage(
            request, range, labels, token.isEmpty() ? Long.MIN_VALUE : Long.parseLong(token))
        .read(position -> Members.token(Long.toString(position)));
  }

  ListMetricsResult list(LeaderTerm term, ForwardedRequest scope, ListMetricsRequest request) {
    if (request.hasOwningAccount() && !request.getOwningAccount().equals(scope.getAccount())) {
      return ListMetricsResult.getDefaultInstance();
    }
    long sinceSeconds =
        request.hasRecentlyActive() ? readers.timers().nowMillis() / 1_000 - RECENT_SECONDS : 0;
    List<SeriesName> found =
        readers
            .open(term)
            .names(
                scope.getRegion(),
                scope.getAccount(),
                Members.position(request.getNextToken()),
                sinceSeconds,
                new Budget())
            .filter(name -> matches(name, request))
            .limit(MetricLimits.LISTED_METRICS + 1L)
            .toList();
    ListMetricsResult.Builder result = ListMetricsResult.newBuilder();
    long bytes = 0;
    for (SeriesName name : found) {
      if (result.getMetricsCount() == MetricLimits.LISTED_METRICS || bytes > Limits.MESSAGE_BYTES) {
        return result
            .setNextToken(
                Members.token(readers.position(scope.getRegion(), scope.getAccount(), name)))
            .build();
      }
      Metric metric = name.toMetric();
      bytes += metric.getSerializedSize();
      result.addMetrics(metric);
      if (request.getIncludeLinkedAccounts()) {
        result.addOwningAccounts(scope.getAccount());
      }
    }
    return result.build();
  }

  private static boolean matches(SeriesName name, ListMetricsRequest request) {
    return (!request.hasNamespace() || request.getNamespace().equals(name.namespace()))
        && (!request.hasMetricName() || request.getMetricName().equals(name.metric()))
        && request.getDimensionsList().stream()
            .allMatch(each ->
                each.hasValue()
                    ? each.getValue().equals(name.dimensions().get(each.getName()))
                    : name.dimensions().containsKey(each.getName()));
  }
}
