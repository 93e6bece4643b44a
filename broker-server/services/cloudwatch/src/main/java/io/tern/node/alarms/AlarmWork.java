package io.tern.node.alarms;

import io.tern.node.metricmath.Queries;
import io.tern.node.metricmath.SeriesName;
import io.tern.node.outbound.Quotes;
import io.tern.node.series.OwnSeries;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Routes;
import io.tern.node.targets.TargetAccess;
import io.tern.node.timers.TimerWork;
import io.tern.node.timers.Timers;
import io.tern.proto.cloudwatch.DescribeAlarmsRequest;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.cloudwatch.MetricDataQuery;
import io.tern.proto.cloudwatch.MetricStat;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.ResourceSummary;
import io.tern.proto.console.Severity;
import io.tern.state.Arn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Alarms in lists, the topology and the overview: their state, and why one cannot work. */
public record AlarmWork(AlarmStore store) implements TimerWork<Alarm> {
  @Override
  public Timers timers() {
    return store.readers().timers();
  }

  @Override
  public List<Alarm> all() {
    return store.alarms().all();
  }

  @Override
  public String item() {
    return "notification";
  }

  @Override
  public List<ResourceRoute> routes(Alarm alarm) {
    SeriesName first = SeriesName.of(Queries.stats(alarm.queries()).getFirst().getMetric());
    String source =
        store
            .readers()
            .own()
            .arn(alarm.name().region(), alarm.name().account(), first)
            .orElse("Metrics of " + first.namespace());
    String condition =
        String.join(
            " ",
            watched(alarm),
            Comparison.of(alarm.settings()).symbol(),
            Double.toString(alarm.settings().getThreshold()).replaceFirst("\\.0$", ""));
    return (alarm.actions().isEmpty() ? List.of("") : alarm.actions())
        .stream()
            .map(action -> Routes.between(source, action).setCondition(condition).build())
            .toList();
  }

  /** Alarms have no dead-letter queues, and may be many. */
  @Override
  public Stream<Entry<Alarm>> withDeadLetters() {
    return Stream.empty();
  }

  private static String watched(Alarm alarm) {
    MetricDataQuery watched =
        alarm.queries().stream().filter(Queries::returnsData).findFirst().orElseThrow();
    MetricStat stat = watched.getMetricStat();
    return watched.hasExpression()
        ? watched.getExpression()
        : stat.getStat() + " of " + stat.getMetric().getMetricName();
  }

  @Override
  public void describe(Alarm alarm, ResourceSummary.Builder summary) {
    MetricAlarm settings = alarm.settings();
    int periods = settings.getEvaluationPeriods();
    summary
        .putDetails(
            "Condition",
            "%s is %s %s in %d of %d period(s) of %d s"
                .formatted(
                    watched(alarm),
                    Comparison.of(settings).phrase(),
                    settings.getThreshold(),
                    settings.hasDatapointsToAlarm() ? settings.getDatapointsToAlarm() : periods,
                    periods,
                    alarm.periodSeconds()))
        .putDetails("Actions", settings.getActionsEnabled() ? "Enabled" : "Disabled");
  }

  @Override
  public CompletableFuture<Function<Alarm, ConnectorStatus>> status(List<Alarm> some) {
    return TimerWork.super
        .status(some)
        .thenCombine(
            store.describe(
                some, DescribeAlarmsRequest.newBuilder().setMaxRecords(some.size()).build()),
            (ofActions, described) -> {
              Map<String, MetricAlarm> states =
                  described.getMetricAlarmsList().stream()
                      .collect(Collectors.toMap(MetricAlarm::getAlarmArn, each -> each));
              return alarm ->
                  merged(
                      alarm,
                      states.getOrDefault(alarm.arn(), MetricAlarm.getDefaultInstance()),
                      ofActions.apply(alarm));
            });
  }

  private ConnectorStatus merged(Alarm alarm, MetricAlarm state, ConnectorStatus ofActions) {
    ConnectorStatus.Builder status =
        ofActions.toBuilder().setState(state.getStateValue()).removeTotals("Dead letters");
    if (ofActions.getSeverity() == Severity.BAD) {
      return status.setReason(Quotes.removed(ofActions.getLastError())).build();
    }
    boolean isRaised = state.getStateValue().equals(Alarm.ALARM);
    Optional<String> problem =
        state.hasEvaluationState()
            ? Optional.of(evaluationProblem(state.getEvaluationState()))
            : Stream.concat(
                    Queries.stats(alarm.queries()).stream().map(each -> metricProblem(alarm, each)),
                    alarm.actions().stream().map(each -> actionProblem(alarm, each)))
                .flatMap(Optional::stream)
                .findFirst();
    if (!isRaised && problem.isEmpty()) {
      return status.setSeverity(Severity.WELL).build();
    }
    problem.ifPresent(text -> status.setLastError(text).clearLastErrorMillis());
    return status
        .setSeverity(Severity.LOOK)
        .setReason(problem.orElse(state.getStateReason()))
        .build();
  }

  private static String evaluationProblem(String evaluationState) {
    return "Its state may be out of date. "
        + switch (evaluationState) {
          case "PARTIAL_DATA" ->
              "Some of its data is missing: a partition has no leader, a limit is reached, or disks or memory are full.";
          case "EVALUATION_FAILURE" ->
              "Its evaluation is overdue: disks or memory are full, or too many alarms read much data.";
          default -> "Its last evaluation has failed, probably because it reads too much data.";
        };
  }

  private Optional<String> metricProblem(Alarm alarm, MetricStat query) {
    SeriesName name = SeriesName.of(query.getMetric());
    if (!name.namespace().startsWith("AWS/")) {
      return Optional.empty();
    }
    OwnSeries.Found own =
        store
            .readers()
            .own()
            .find(alarm.name().region(), alarm.name().account(), name)
            .orElse(null);
    if (own == null) {
      return Optional.of(
          "Tern reports no metric %s in %s with the dimensions %s."
              .formatted(name.metric(), name.namespace(), name.dimensions()));
    }
    if (query.hasUnit() && !query.getUnit().equals(own.metric().unit())) {
      return Optional.of("The unit of " + name.metric() + " is " + own.metric().unit() + ".");
    }
    return alarm.spanSeconds() + 2L * query.getPeriod() < 60
        ? Optional.of("Tern's own metrics need a period of at least 60 seconds.")
        : store.readers().own().warning(alarm.name().region(), alarm.name().account(), name);
  }

  private Optional<String> actionProblem(Alarm alarm, String action) {
    NodeContext node = store.readers().node();
    return alarm
        .route(action)
        .map(route ->
            new TargetAccess(node)
                .refusal(route, route.getTarget())
                .or(() ->
                    Arn.topic(action)
                        .flatMap(topic ->
                            Arn.isFifo(action)
                                ? Optional.of("An alarm cannot publish to a FIFO topic.")
                                : node.mirror().topic(topic).isEmpty()
                                    ? Optional.of("The topic does not exist.")
                                    : Optional.empty())))
        .orElse(Optional.of(AlarmEdit.UNSUPPORTED_ACTION))
        .map(reason -> "The action " + action + " cannot run. " + reason);
  }

  @Override
  public List<Alarm> failing() {
    return Stream.concat(TimerWork.super.failing().stream(), store.failing().stream())
        .distinct()
        .toList();
  }
}
