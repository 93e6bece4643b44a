package io.tern.node.alarms;

import io.tern.node.metricmath.Queries;
import io.tern.node.metricmath.SeriesName;
import io.tern.node.metrics.Connector;
import io.tern.node.metricstore.MetricLimits;
import io.tern.node.metricstore.MetricMachine;
import io.tern.node.outbound.Quotes;
import io.tern.node.partition.Reserve;
import io.tern.node.secrets.Keyring;
import io.tern.node.series.WatchedSeries;
import io.tern.node.service.Definition;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.node.targets.TargetFailure;
import io.tern.node.targets.Targets;
import io.tern.node.timers.TimerBatch;
import io.tern.node.timers.TimerOwner;
import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.cloudwatch.Metric;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.cloudwatch.MetricDataQuery;
import io.tern.proto.cloudwatch.MetricStat;
import io.tern.proto.metrics.StoredAlarm;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Destination;
import io.tern.proto.timers.Route;
import io.tern.proto.timers.Timer;
import io.tern.state.Arn;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.support.rpc.SameFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.Stream;

/** The definition of an alarm. Its state, history and pending actions are in the timer store. */
public record Alarm(AlarmName name, StoredAlarm stored) implements TimerOwner {
  static final String OK = "OK";
  static final String ALARM = "ALARM";
  static final String INSUFFICIENT_DATA = "INSUFFICIENT_DATA";

  public static Definitions<Alarm> definitions(NodeContext node) {
    return new Definitions<>(
        node,
        new Definitions.Storage(
            ServiceDefinitions.prefix(MetricMachine.STORAGE.number()) + AlarmName.KEY_PREFIX,
            "this alarm",
            new Definitions.Quota(
                MetricLimits.ALARMS,
                true,
                CloudWatchError.LIMIT,
                "A cluster can have at most %d alarms.")),
        Alarm::parse);
  }

  private static Alarm parse(ResourceDefinition resource) {
    StoredAlarm stored = Definition.parse(StoredAlarm.parser(), resource);
    return new Alarm(
        new AlarmName(
            resource.key().region(), resource.key().account(), stored.getSettings().getAlarmName()),
        stored);
  }

  public MetricAlarm settings() {
    return stored.getSettings();
  }

  /** An alarm on a single metric has one query too. */
  public List<MetricDataQuery> queries() {
    MetricAlarm settings = settings();
    if (settings.getMetricsCount() > 0) {
      return settings.getMetricsList();
    }
    return List.of(
        MetricDataQuery.newBuilder()
            .setId(new UUID(id(), ~id()).toString())
            .setReturnData(true)
            .setMetricStat(
                SameFields.copy(settings, MetricStat.newBuilder())
                    .setStat(settings.getStatistic())
                    .setMetric(SameFields.copy(settings, Metric.newBuilder())))
            .build());
  }

  public Stream<WatchedSeries.Watch> watches() {
    return Queries.stats(queries()).stream()
        .map(each ->
            new WatchedSeries.Watch(
                name.region(), name.account(), SeriesName.of(each.getMetric())));
  }

  /** All of its metrics have this period. */
  public int periodSeconds() {
    return settings().hasPeriod()
        ? settings().getPeriod()
        : Queries.stats(queries()).getFirst().getPeriod();
  }

  /** The time that its evaluation periods cover. */
  public long spanSeconds() {
    return (long) periodSeconds() * settings().getEvaluationPeriods();
  }

  List<String> actions(String state) {
    return switch (state) {
      case OK -> settings().getOkActionsList();
      case ALARM -> settings().getAlarmActionsList();
      default -> settings().getInsufficientDataActionsList();
    };
  }

  /** The actions of all states, each once. */
  public List<String> actions() {
    return Stream.of(ALARM, OK, INSUFFICIENT_DATA)
        .flatMap(state -> actions(state).stream())
        .distinct()
        .toList();
  }

  /** Empty for an action that Tern cannot run. */
  Optional<Route> route(String action) {
    return stored.getRoutesList().stream()
        .filter(each -> each.getTarget().getArn().equals(action))
        .findFirst();
  }

  /** A route that has no permissions yet. */
  public Route.Builder newRoute(String target) {
    return Route.newBuilder()
        .setSourceArn(arn())
        .setTarget(Destination.newBuilder().setArn(target))
        .setMaxRetries(TimerLimits.RETRIES)
        .setMaxAgeSeconds(TimerLimits.AGE_SECONDS);
  }

  String defaultBus() {
    return Arn.of("events", name.region(), name.account(), "event-bus/default");
  }

  @Override
  public long id() {
    return stored.getId();
  }

  @Override
  public String arn() {
    return settings().getAlarmArn();
  }

  @Override
  public String displayName() {
    return name.name();
  }

  @Override
  public Map<String, String> tags() {
    return stored.getTagsMap();
  }

  @Override
  public SortedMap<String, String> attributes(Keyring keyring) {
    return Definition.attributesOf(stored, id());
  }

  @Override
  public Connector connector() {
    return new Connector("alarm", name.region(), name.account(), name.name());
  }

  @Override
  public boolean isEnabled() {
    return settings().getActionsEnabled();
  }

  @Override
  public Reserve reserve() {
    return Reserve.NOTIFICATIONS;
  }

  /** None of its rows has a due time. */
  @Override
  public void fire(Timer timer, TimerBatch batch) {
    batch.put(timer, OptionalLong.empty());
  }

  @Override
  public boolean hasTarget(String target) {
    return target.equals(defaultBus()) || route(target).isPresent();
  }

  @Override
  public Optional<Route> routeTo(String sender, String target) {
    return route(target);
  }

  /** The history has the first failure of an action, and its end. */
  @Override
  public void attempted(Delivery delivery, Targets.Result result, TimerBatch batch) {
    String action = delivery.getRoute().getTarget().getArn();
    TargetFailure failure = result instanceof Targets.Failed failed ? failed.failure() : null;
    if (!action.equals(defaultBus())
        && (failure == null || delivery.getRetries() == 0 || failure.next(delivery).isEmpty())) {
      AlarmEdit edit = new AlarmEdit(this, batch);
      edit.addAction(action, failure == null ? null : Quotes.removed(failure.message()));
      edit.save();
    }
  }
}
