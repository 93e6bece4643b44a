package io.tern.node.cloudwatch;

import io.tern.node.alarms.Alarm;
import io.tern.node.alarms.AlarmName;
import io.tern.node.alarms.Comparison;
import io.tern.node.metricmath.Budget;
import io.tern.node.metricmath.MetricSource;
import io.tern.node.metricmath.Queries;
import io.tern.node.metricmath.Samples;
import io.tern.node.metricmath.SeriesName;
import io.tern.node.metricstore.MetricLimits;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.cloudwatch.MetricDataQuery;
import io.tern.proto.cloudwatch.MetricStat;
import io.tern.proto.cloudwatch.PutMetricAlarmRequest;
import io.tern.proto.metrics.StoredAlarm;
import io.tern.state.Arn;
import io.tern.support.rpc.SameFields;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks the settings of PutMetricAlarm, and refuses by name what Tern does not have. */
final class AlarmChecks {
  private static final long DAY_SECONDS = 86_400;

  /** A source without data, on which expressions show their mistakes. */
  private record NoData(long start, long end, Budget budget) implements MetricSource {
    @Override
    public void prepare(List<SeriesName> names) {}

    @Override
    public NavigableMap<Long, Samples> read(MetricStat query) {
      return new TreeMap<>();
    }

    @Override
    public Stream<SeriesName> names() {
      throw Queries.invalid("SEARCH is not supported on Metric Alarms.");
    }
  }

  private AlarmChecks() {}

  /** The alarm that the request describes, without id, times, tags and routes. */
  static Alarm check(AlarmName name, PutMetricAlarmRequest request) {
    refuseUnsupported(request);
    require(
        request.toBuilder().clearTags().build().getSerializedSize() <= MetricLimits.ALARM_BYTES,
        "The settings of an alarm can have at most " + MetricLimits.ALARM_BYTES + " bytes.");
    require(
        !name.name().isBlank() && name.name().chars().noneMatch(Character::isISOControl),
        "AlarmName must not be blank or have control characters.");
    require(
        request.hasEvaluationPeriods() && request.hasThreshold() && request.hasComparisonOperator(),
        "EvaluationPeriods, Threshold and ComparisonOperator are required.");
    var _ = MetricData.checked(request.getThreshold(), "Threshold");
    require(
        request.getDatapointsToAlarm() <= request.getEvaluationPeriods(),
        "DatapointsToAlarm must be less than or equal to EvaluationPeriods.");
    require(
        request.getTreatMissingData().matches("|breaching|notBreaching|ignore|missing"),
        "TreatMissingData must be breaching, notBreaching, ignore or missing.");
    if (request.getMetricsCount() == 0) {
      require(
          request.hasMetricName()
              && request.hasNamespace()
              && request.hasPeriod()
              && request.hasStatistic(),
          "An alarm needs either Metrics, or MetricName, Namespace, Period and Statistic.");
    } else {
      checkMath(name, request);
    }
    Alarm alarm =
        new Alarm(
            name,
            StoredAlarm.newBuilder()
                .setSettings(
                    SameFields.copy(request, MetricAlarm.newBuilder().setActionsEnabled(true))
                        .setAlarmArn(name.arn()))
                .build());
    checkSettings(alarm);
    return alarm;
  }

  private static void checkSettings(Alarm alarm) {
    var _ = Comparison.of(alarm.settings());
    Queries.stats(alarm.queries()).forEach(each -> MetricData.checkUnit(each.getUnit(), "Unit"));
    int period = alarm.periodSeconds();
    require(
        period % 60 == 0 || List.of(10, 20, 30).contains(period),
        "Period must be 10, 20, 30 or a multiple of 60");
    require(
        alarm.spanSeconds() <= (period >= 3_600 ? 7 : 1) * DAY_SECONDS,
        "EvaluationPeriods * Period must be at most a day, or seven days for a period of an hour or more.");
    alarm
        .actions()
        .forEach(action ->
            require(
                Arn.split(action).isPresent() && action.matches("[!-~]+"),
                "Invalid arn syntax: " + action));
  }

  private static void refuseUnsupported(PutMetricAlarmRequest request) {
    if (request.hasExtendedStatistic()) {
      throw Samples.unsupported(request.getExtendedStatistic());
    }
    require(!request.hasThresholdMetricId(), "Tern does not support anomaly detection.");
    require(
        !request.hasEvaluationCriteria() && !request.hasEvaluationInterval(),
        "Tern does not support PromQL alarms.");
    require(!request.hasWarmUpConfiguration(), "Tern does not support WarmUpConfiguration.");
    require(
        !request.getEvaluationWindow().hasWallClockWindow(),
        "Tern does not support WallClockWindow.");
  }

  private static void checkMath(AlarmName name, PutMetricAlarmRequest request) {
    require(
        !request.hasMetricName()
            && !request.hasNamespace()
            && !request.hasPeriod()
            && !request.hasStatistic()
            && !request.hasUnit()
            && request.getDimensionsCount() == 0,
        "An alarm with Metrics cannot have MetricName, Namespace, Dimensions, Period, Statistic or Unit.");
    List<MetricDataQuery> queries = request.getMetricsList();
    List<MetricStat> stats = Queries.stats(queries);
    require(
        Math.max(stats.size(), queries.size() - stats.size()) <= MetricLimits.ALARM_QUERIES,
        "An alarm can have at most %1$d metrics and %1$d expressions."
            .formatted(MetricLimits.ALARM_QUERIES));
    Queries.check(queries, "Metrics", name.account());
    require(
        Queries.evaluate(queries, new NoData(0, 1, new Budget())).size() == 1,
        "Exactly one element of the metrics list should return data.");
    require(
        queries.stream().noneMatch(each -> each.getExpression().contains("REMOVE_EMPTY")),
        "REMOVE_EMPTY is not supported on Metric Alarms.");
    require(
        !stats.isEmpty()
            && queries.stream()
                    .filter(each -> each.hasMetricStat() || each.hasPeriod())
                    .map(each ->
                        each.hasMetricStat() ? each.getMetricStat().getPeriod() : each.getPeriod())
                    .distinct()
                    .count()
                == 1,
        "An alarm needs at least one metric, and the same period for all.");
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw Queries.invalid(message);
    }
  }
}
