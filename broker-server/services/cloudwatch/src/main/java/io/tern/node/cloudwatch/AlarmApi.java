package io.tern.node.cloudwatch;

import com.google.protobuf.Message;
import io.tern.node.alarms.Alarm;
import io.tern.node.alarms.AlarmName;
import io.tern.node.alarms.AlarmStore;
import io.tern.node.alarms.CloudWatchError;
import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.Tags;
import io.tern.node.config.RandomIds;
import io.tern.node.metricmath.Queries;
import io.tern.node.metricmath.SeriesName;
import io.tern.node.metricstore.MetricLimits;
import io.tern.node.series.CollectionSwitch;
import io.tern.node.service.DefinitionReader.Stored;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.node.targets.Members;
import io.tern.node.targets.TargetAccess;
import io.tern.node.targets.TargetKind;
import io.tern.node.timers.Timers;
import io.tern.proto.cloudwatch.DeleteAlarmsRequest;
import io.tern.proto.cloudwatch.DescribeAlarmHistoryRequest;
import io.tern.proto.cloudwatch.DescribeAlarmsForMetricRequest;
import io.tern.proto.cloudwatch.DescribeAlarmsForMetricResult;
import io.tern.proto.cloudwatch.DescribeAlarmsRequest;
import io.tern.proto.cloudwatch.DescribeAlarmsResult;
import io.tern.proto.cloudwatch.DisableAlarmActionsRequest;
import io.tern.proto.cloudwatch.EmptyResult;
import io.tern.proto.cloudwatch.EnableAlarmActionsRequest;
import io.tern.proto.cloudwatch.ListTagsForResourceRequest;
import io.tern.proto.cloudwatch.ListTagsForResourceResult;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.cloudwatch.PutMetricAlarmRequest;
import io.tern.proto.cloudwatch.SetAlarmStateRequest;
import io.tern.proto.cloudwatch.TagResourceRequest;
import io.tern.proto.cloudwatch.UntagResourceRequest;
import io.tern.proto.metrics.StoredAlarm;
import io.tern.protocols.JsonValue;
import io.tern.state.limits.Limits;
import io.tern.support.rpc.SameFields;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The operations on alarms. */
record AlarmApi(
    NodeContext node,
    Timers timers,
    Definitions<Alarm> alarms,
    AlarmStore store,
    CollectionSwitch collection,
    RequestAuthorizer authorizer) {
  private static final EmptyResult DONE = EmptyResult.getDefaultInstance();
  private static final Tags TAGS =
      new Tags(
          key -> Replies.invalid("The tag key " + key + " must not begin with aws:."),
          () -> Replies.invalid("An alarm can have at most " + Limits.TAGS + " tags."));

  void addTo(OperationHandlers table) {
    table.add("PutMetricAlarm", PutMetricAlarmRequest.class, this::put);
    table.add("DescribeAlarms", DescribeAlarmsRequest.class, this::describe);
    table.add("DescribeAlarmsForMetric", DescribeAlarmsForMetricRequest.class, this::forMetric);
    table.add(
        "DescribeAlarmHistory",
        DescribeAlarmHistoryRequest.class,
        (caller, request) ->
            caller.bringHome(
                visible(caller, request, "DescribeAlarmHistory")
                    .thenCompose(all ->
                        store.history(
                            hasMetricAlarms(request.getAlarmTypesList()) ? all.toList() : List.of(),
                            request))));
    table.add("SetAlarmState", SetAlarmStateRequest.class, this::setState);
    table.add(
        "DeleteAlarms",
        DeleteAlarmsRequest.class,
        (caller, request) -> editEach(caller, request, alarms::removal));
    table.add("EnableAlarmActions", EnableAlarmActionsRequest.class, this::switchActions);
    table.add("DisableAlarmActions", DisableAlarmActionsRequest.class, this::switchActions);
    table.add("TagResource", TagResourceRequest.class, this::tag);
    table.add("UntagResource", UntagResourceRequest.class, this::tag);
    table.add(
        "ListTagsForResource",
        ListTagsForResourceRequest.class,
        (caller, request) ->
            find(caller, request)
                .thenApply(alarm ->
                    Tags.list(
                        ListTagsForResourceResult.newBuilder(),
                        alarm.map(Alarm::tags).orElse(Map.of()))));
  }

  private CompletableFuture<Optional<Alarm>> find(Caller caller, Message request) {
    return alarms
        .upToDate(caller.home())
        .thenApply(_ -> alarms.known(AlarmName.of(caller, request).getFirst()));
  }

  /** If the history cannot be written now, the alarm's next change writes it. */
  private CompletableFuture<EmptyResult> put(Caller caller, PutMetricAlarmRequest request) {
    Alarm wanted = AlarmChecks.check(AlarmName.of(caller, request).getFirst(), request);
    Map<String, String> tags = TAGS.after(Map.of(), request);
    return collection
        .turnOn(caller)
        .thenCompose(_ -> alarms.decide(caller, () -> decision(caller, request, wanted, tags)))
        .thenCompose(alarm ->
            caller.bringHome(
                store
                    .write(alarm, SetAlarmStateRequest.getDefaultInstance())
                    .exceptionally(_ -> DONE)));
  }

  private Edit<Alarm> decision(
      Caller caller, Message request, Alarm wanted, Map<String, String> tags) {
    long nowMillis = timers.nowMillis();
    Stored<Alarm> current = alarms.stored(wanted.name().key()).orElse(null);
    StoredAlarm.Builder next =
        current == null
            ? StoredAlarm.newBuilder()
                .setId(RandomIds.next().getMostSignificantBits())
                .setCreatedMillis(nowMillis)
                .putAllTags(tags)
            : current.definition().stored().toBuilder().clearRoutes();
    next.setSettings(
        wanted.settings().toBuilder()
            .setAlarmConfigurationUpdatedTimestamp(
                Math.max(
                    nowMillis, next.getSettings().getAlarmConfigurationUpdatedTimestamp() + 1)));
    for (String action : wanted.actions()) {
      if (TargetKind.TOPIC.matches(action) || TargetKind.FUNCTION.matches(action)) {
        next.addRoutes(
            new TargetAccess(node)
                .grant(
                    caller,
                    authorizer,
                    request,
                    wanted.newRoute(action),
                    CloudWatchError.VALIDATION));
      }
    }
    Alarm alarm = new Alarm(wanted.name(), next.build());
    return current == null ? alarms.creation(alarm.name(), alarm) : alarms.update(current, alarm);
  }

  /**
   * The alarms that the request names, or else all for which the caller may call the operation; by
   * name.
   */
  private CompletableFuture<Stream<Alarm>> visible(
      Caller caller, Message request, String operation) {
    List<AlarmName> names = AlarmName.of(caller, request);
    return alarms
        .upToDate(caller.home())
        .thenApplyAsync(
            _ ->
                names.isEmpty()
                    ? alarms.list(caller).stream()
                        .filter(each ->
                            authorizer.allows(
                                caller, alarms.about("cloudwatch:" + operation, each.name())))
                        .toList()
                        .stream()
                    : names.stream()
                        .sorted(Comparator.comparing(AlarmName::name))
                        .flatMap(each -> alarms.known(each).stream()),
            Thread::startVirtualThread);
  }

  private static boolean hasMetricAlarms(List<String> types) {
    return types.isEmpty() || types.contains("MetricAlarm");
  }

  private CompletableFuture<DescribeAlarmsResult> describe(
      Caller caller, DescribeAlarmsRequest request) {
    if (request.hasAlarmNamePrefix() && request.getAlarmNamesCount() > 0) {
      throw Queries.invalid("AlarmNames and AlarmNamePrefix cannot be used together.");
    }
    String first = Members.position(request.getNextToken());
    boolean hasAny =
        hasMetricAlarms(request.getAlarmTypesList())
            && !request.hasChildrenOfAlarmName()
            && !request.hasParentsOfAlarmName();
    Predicate<Alarm> isWanted =
        each ->
            hasAny
                && each.displayName().startsWith(request.getAlarmNamePrefix())
                && each.displayName().compareTo(first) >= 0
                && (!request.hasActionPrefix()
                    || each.actions().stream()
                        .anyMatch(action -> action.startsWith(request.getActionPrefix())));
    return caller.bringHome(
        visible(caller, request, "DescribeAlarms")
            .thenCompose(all -> store.describe(all.filter(isWanted).toList(), request)));
  }

  private CompletableFuture<DescribeAlarmsForMetricResult> forMetric(
      Caller caller, DescribeAlarmsForMetricRequest request) {
    SeriesName series =
        SeriesName.of(request.getNamespace(), request.getMetricName(), request.getDimensionsList());
    Predicate<MetricAlarm> isWanted =
        each ->
            SeriesName.of(each.getNamespace(), each.getMetricName(), each.getDimensionsList())
                    .equals(series)
                && !request.hasExtendedStatistic()
                && (!request.hasStatistic() || request.getStatistic().equals(each.getStatistic()))
                && (!request.hasPeriod() || request.getPeriod() == each.getPeriod())
                && (!request.hasUnit() || request.getUnit().equals(each.getUnit()));
    DescribeAlarmsRequest page =
        DescribeAlarmsRequest.newBuilder().setMaxRecords(MetricLimits.LISTED_METRICS).build();
    return caller
        .bringHome(
            visible(caller, request, "DescribeAlarmsForMetric")
                .thenCompose(all ->
                    store.describe(
                        all.filter(each -> isWanted.test(each.settings())).toList(), page)))
        .thenApply(found -> {
          if (found.hasNextToken()) {
            throw CloudWatchError.LIMIT.with(
                "The metric has too many alarms for one answer. Use DescribeAlarms.");
          }
          return SameFields.copy(found, DescribeAlarmsForMetricResult.newBuilder()).build();
        });
  }

  private CompletableFuture<EmptyResult> setState(Caller caller, SetAlarmStateRequest request) {
    if (!request.getStateReasonData().isEmpty()
        && JsonValue.parse(request.getStateReasonData()).isEmpty()) {
      throw CloudWatchError.FORMAT.with("StateReasonData must be JSON.");
    }
    return find(caller, request)
        .thenCompose(alarm ->
            caller.bringHome(
                store.write(alarm.orElseThrow(() -> CloudWatchError.NO_ALARM.with("")), request)));
  }

  private CompletableFuture<EmptyResult> switchActions(Caller caller, Message request) {
    return editEach(
        caller,
        request,
        current -> {
          StoredAlarm.Builder next = current.definition().stored().toBuilder();
          next.getSettingsBuilder().setActionsEnabled(request instanceof EnableAlarmActionsRequest);
          return alarms.update(current, new Alarm(current.definition().name(), next.build()));
        });
  }

  /** Ignores names that do not exist. */
  private CompletableFuture<EmptyResult> editEach(
      Caller caller, Message request, Function<Stored<Alarm>, Edit<Alarm>> edit) {
    return CompletableFuture.allOf(
            AlarmName.of(caller, request).stream()
                .map(name ->
                    alarms.decide(
                        caller,
                        () ->
                            alarms
                                .stored(name.key())
                                .map(edit)
                                .orElseGet(() ->
                                    Edit.none(new Alarm(name, StoredAlarm.getDefaultInstance())))))
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> DONE);
  }

  private CompletableFuture<EmptyResult> tag(Caller caller, Message request) {
    return alarms
        .edit(
            caller,
            AlarmName.of(caller, request).getFirst(),
            alarm ->
                CompletableFuture.completedFuture(
                    new Alarm(
                        alarm.name(),
                        alarm.stored().toBuilder()
                            .clearTags()
                            .putAllTags(TAGS.after(alarm.tags(), request))
                            .build())))
        .thenApply(_ -> DONE);
  }
}
