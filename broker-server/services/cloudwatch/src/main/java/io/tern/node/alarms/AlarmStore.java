package io.tern.node.alarms;

import com.google.common.collect.Comparators;
import com.google.protobuf.Message;
import io.tern.node.api.Replies;
import io.tern.node.metrics.Metric;
import io.tern.node.metricstore.MetricLimits;
import io.tern.node.metricstore.MetricMachine;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.series.HomeCall;
import io.tern.node.series.MetricReader;
import io.tern.node.service.Definitions;
import io.tern.node.service.ScanPool;
import io.tern.node.targets.Members;
import io.tern.node.timers.TimerOwner;
import io.tern.node.timers.Timers;
import io.tern.proto.cloudwatch.DescribeAlarmHistoryRequest;
import io.tern.proto.cloudwatch.DescribeAlarmHistoryResult;
import io.tern.proto.cloudwatch.DescribeAlarmsRequest;
import io.tern.proto.cloudwatch.DescribeAlarmsResult;
import io.tern.proto.cloudwatch.EmptyResult;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.cloudwatch.SetAlarmStateRequest;
import io.tern.proto.metrics.AlarmRecord;
import io.tern.proto.metrics.ForwardedRequest;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the state and the history of alarms, at the leader of the metric store. */
public final class AlarmStore implements LeaderComponent {
  private static final Metric LATE =
      new Metric("cloudwatch_alarm_late_seconds", "How long the evaluation of an alarm is overdue");
  private static final Metric BYTES =
      new Metric(
          "cloudwatch_stored_bytes",
          "Bytes of metric data before compression, at the leader of the metric store");
  private static final int PAGE = 50;

  /** The place of an item in the history of several alarms. */
  private record Position(long millis, long alarm) {}

  private final Definitions<Alarm> alarms;
  private final MetricReader.Factory readers;
  private final BiPredicate<String, String> isMatched;
  private final HomeCall<DescribeAlarmsRequest, DescribeAlarmsResult> states;
  private final HomeCall<DescribeAlarmHistoryRequest, DescribeAlarmHistoryResult> history;
  private final HomeCall<SetAlarmStateRequest, EmptyResult> write;

  /**
   * @param isMatched whether a rule of a bus wants an event
   */
  public AlarmStore(
      Definitions<Alarm> alarms,
      MetricReader.Factory readers,
      ScanPool threads,
      BiPredicate<String, String> isMatched) {
    this.alarms = alarms;
    this.readers = readers;
    this.isMatched = isMatched;
    states =
        new HomeCall<>(
            "alarms.states",
            DescribeAlarmsRequest.parser(),
            DescribeAlarmsResult.parser(),
            threads,
            this::readStates);
    history =
        new HomeCall<>(
            "alarms.history",
            DescribeAlarmHistoryRequest.parser(),
            DescribeAlarmHistoryResult.parser(),
            threads,
            this::readHistory);
    write =
        new HomeCall<>(
            "alarms.write",
            SetAlarmStateRequest.parser(),
            EmptyResult.parser(),
            threads,
            this::writeState);
    readers.node().metrics().gauge(LATE, () -> task().map(AlarmTask::lateMillis).orElse(0L) / 1e3);
    readers.node().metrics().gauge(BYTES, () -> task().map(AlarmTask::storedBytes).orElse(0L));
  }

  Definitions<Alarm> alarms() {
    return alarms;
  }

  MetricReader.Factory readers() {
    return readers;
  }

  /** The first page of those alarms that have the request's state, with their settings. */
  public CompletableFuture<DescribeAlarmsResult> describe(
      List<Alarm> some, DescribeAlarmsRequest request) {
    return some.isEmpty()
        ? CompletableFuture.completedFuture(DescribeAlarmsResult.getDefaultInstance())
        : ask(states, some, request)
            .thenApply(page -> {
              Map<String, MetricAlarm> settings =
                  some.stream().collect(Collectors.toMap(Alarm::arn, Alarm::settings));
              DescribeAlarmsResult.Builder result = page.toBuilder();
              result
                  .getMetricAlarmsBuilderList()
                  .forEach(each ->
                      each.mergeFrom(Objects.requireNonNull(settings.get(each.getAlarmArn()))));
              return result.build();
            });
  }

  public CompletableFuture<DescribeAlarmHistoryResult> history(
      List<Alarm> some, DescribeAlarmHistoryRequest request) {
    return some.isEmpty()
        ? CompletableFuture.completedFuture(DescribeAlarmHistoryResult.getDefaultInstance())
        : ask(history, some, request);
  }

  /** Sets the state, if the request has one, and adds new settings to the history. */
  public CompletableFuture<EmptyResult> write(Alarm alarm, SetAlarmStateRequest request) {
    return ask(write, List.of(alarm), request);
  }

  private <Q extends Message, A extends Message> CompletableFuture<A> ask(
      HomeCall<Q, A> call, List<Alarm> some, Q request) {
    return call.ask(
        readers.node().router(),
        ForwardedRequest.newBuilder().addAllAlarms(some.stream().map(Alarm::id).toList()),
        request);
  }

  /** Those that still exist. Rows and definitions are up to date afterwards. */
  private Stream<Alarm> named(LeaderTerm term, ForwardedRequest scope) {
    var _ = readers.open(term);
    Map<Long, TimerOwner> owners = readers.timers().owners();
    return scope.getAlarmsList().stream().flatMap(id -> Stream.ofNullable((Alarm) owners.get(id)));
  }

  private DescribeAlarmsResult readStates(
      LeaderTerm term, ForwardedRequest scope, DescribeAlarmsRequest request) {
    AlarmRows rows = new AlarmRows(readers.timers(), term);
    int most =
        request.hasMaxRecords()
            ? request.getMaxRecords()
            : Math.max(PAGE, request.getAlarmNamesCount());
    DescribeAlarmsResult.Builder result = DescribeAlarmsResult.newBuilder();
    for (Alarm alarm : named(term, scope).toList()) {
      MetricAlarm.Builder state = rows.record(alarm).getState().toBuilder();
      if (request.hasStateValue() && !request.getStateValue().equals(state.getStateValue())) {
        continue;
      }
      if (result.getMetricAlarmsCount() == most) {
        return result.setNextToken(Members.token(alarm.displayName())).build();
      }
      Optional.of(term.leaderTask(AlarmTask.class).evaluationState(alarm))
          .filter(text -> !text.isEmpty())
          .ifPresent(state::setEvaluationState);
      result.addMetricAlarms(state.setAlarmArn(alarm.arn()));
    }
    return result.build();
  }

  private DescribeAlarmHistoryResult readHistory(
      LeaderTerm term, ForwardedRequest scope, DescribeAlarmHistoryRequest request) {
    AlarmRows rows = new AlarmRows(readers.timers(), term);
    Comparator<Position> ascending =
        Comparator.comparingLong(Position::millis).thenComparingLong(Position::alarm);
    Comparator<Position> order =
        request.getScanBy().equals("TimestampAscending") ? ascending : ascending.reversed();
    String token = Members.position(request.getNextToken());
    if (!token.matches("|[0-9a-f]{32}")) {
      throw Replies.invalid("The NextToken is not valid.");
    }
    Position first =
        token.isEmpty()
            ? null
            : new Position(
                HexFormat.fromHexDigitsToLong(token, 0, 16),
                HexFormat.fromHexDigitsToLong(token, 16, 32));
    int most = request.hasMaxRecords() ? request.getMaxRecords() : MetricLimits.HISTORY_ITEMS;
    List<Position> page =
        named(term, scope)
            .flatMap(alarm ->
                rows.record(alarm).getHistoryList().stream()
                    .filter(item -> isWanted(item, request))
                    .map(item -> new Position(item.getMillis(), alarm.id())))
            .filter(each -> first == null || order.compare(each, first) >= 0)
            .collect(Comparators.least(most + 1, order));
    DescribeAlarmHistoryResult.Builder result = DescribeAlarmHistoryResult.newBuilder();
    page.stream()
        .limit(most)
        .forEach(
            each -> rows.item(each.alarm(), each.millis()).ifPresent(result::addAlarmHistoryItems));
    if (page.size() > most) {
      result.setNextToken(
          Members.token("%016x%016x".formatted(page.getLast().millis(), page.getLast().alarm())));
    }
    return result.build();
  }

  private static boolean isWanted(AlarmRecord.Item item, DescribeAlarmHistoryRequest request) {
    return (!request.hasHistoryItemType() || request.getHistoryItemType().equals(item.getType()))
        && item.getMillis() >= request.getStartDate()
        && (!request.hasEndDate() || item.getMillis() <= request.getEndDate());
  }

  private EmptyResult writeState(
      LeaderTerm term, ForwardedRequest scope, SetAlarmStateRequest request) {
    named(term, scope)
        .forEach(alarm -> {
          if (request.hasStateValue() && !Timers.hasRoom(term, alarm)) {
            throw new TernException(
                ErrorCode.REQUEST_THROTTLED,
                "Too many messages of this alarm are waiting. Repair or remove the action that fails.");
          }
          term.leaderTask(AlarmTask.class).evaluateSoon(alarm, request.hasStateValue());
          var _ = edit(term, alarm, request, _ -> request.hasStateValue()).join();
        });
    return EmptyResult.getDefaultInstance();
  }

  /** Commits the next state if the present one meets the condition, and says whether it did. */
  CompletableFuture<Boolean> edit(
      LeaderTerm term, Alarm alarm, SetAlarmStateRequest next, Predicate<MetricAlarm> condition) {
    return Timers.edit(
        term,
        alarm,
        batch -> {
          AlarmEdit edit = new AlarmEdit(alarm, batch);
          boolean applies = condition.test(edit.state());
          if (applies) {
            edit.setState(next, isMatched);
          }
          edit.save();
          return applies;
        });
  }

  private Optional<AlarmTask> task() {
    return readers
        .node()
        .router()
        .term(MetricMachine.HOME)
        .map(term -> term.leaderTask(AlarmTask.class));
  }

  /** Those that cannot be evaluated, if this node evaluates alarms. */
  List<Alarm> failing() {
    return task()
        .map(task ->
            alarms.all().stream().filter(each -> !task.evaluationState(each).isEmpty()).toList())
        .orElse(List.of());
  }

  @Override
  public void join(LeaderTerm term) {
    if (term.partition().equals(MetricMachine.HOME)) {
      term.add(new AlarmTask(this, term));
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(states.call(), history.call(), write.call());
  }

  @Override
  public void read() {
    task().ifPresent(AlarmTask::wake);
  }
}
