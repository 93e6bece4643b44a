package io.tern.example;

import io.tern.example.CounterMachine.Add;
import io.tern.node.api.Replies;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.BackgroundWork;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.node.service.RepeatedTask;
import io.tern.node.service.Routes;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.example.ScheduleDescription;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs the schedules at the leader of the counters, and reports how they are doing. */
final class ScheduleRuns implements LeaderComponent, BackgroundWork<Schedule> {
  private static final long PAUSE_MILLIS = 1_000;

  private final NodeContext node;
  private final Definitions<Schedule> schedules;

  /** Why the last run has failed, by the schedule's ARN. */
  private final Map<String, ReaderStats> failures = new ConcurrentHashMap<>();

  private final LeaderCall<ScheduleDescription, ReaderStats> health =
      LeaderCall.of(
          "counter.health",
          Codec.of(ScheduleDescription.parser()),
          Codec.of(ReaderStats.parser()),
          (_, schedule, _) ->
              CompletableFuture.completedFuture(
                  failures.getOrDefault(schedule.getArn(), ReaderStats.getDefaultInstance())));

  ScheduleRuns(NodeContext node, Definitions<Schedule> schedules) {
    this.node = node;
    this.schedules = schedules;
  }

  @Override
  public void join(LeaderTerm term) {
    if (term.partition().equals(CounterService.HOME)) {
      term.add(new RepeatedTask(node.timer(), PAUSE_MILLIS, this::runAll));
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(health);
  }

  private CompletableFuture<?> runAll() {
    List<Schedule> all = schedules.all();
    failures.keySet().retainAll(all.stream().map(Schedule::arn).collect(Collectors.toSet()));
    return CompletableFuture.allOf(
        all.stream()
            .map(each -> run(each).thenAccept(problem -> report(each, problem)))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Completes with the problem, or with an empty text. */
  private CompletableFuture<String> run(Schedule schedule) {
    Add add = new Add(schedule.description().getCounterArn(), 1);
    return node.connectors()
        .refusal(() -> Schedule.needs(schedule.description(), schedule.grant()))
        .map(CompletableFuture::completedFuture)
        .orElseGet(() ->
            node.router()
                .send(CounterService.HOME, CounterService.STORAGE.command(add))
                .thenApply(reply -> CounterService.STORAGE.reply(reply, Replies::unexpected))
                .thenApply(total -> total.isPresent() ? "" : CounterError.TOO_MANY.text()));
  }

  private void report(Schedule schedule, String problem) {
    if (problem.isEmpty()) {
      failures.remove(schedule.arn());
    } else {
      failures.put(schedule.arn(), ConnectorHealth.failing(problem, node.clock()));
    }
  }

  @Override
  public List<Schedule> all() {
    return schedules.all();
  }

  @Override
  public List<ResourceRoute> routes(Schedule schedule) {
    return List.of(Routes.between("Every second", schedule.description().getCounterArn()).build());
  }

  @Override
  public CompletableFuture<Function<Schedule, ConnectorStatus>> status(List<Schedule> wanted) {
    Map<Schedule, CompletableFuture<ReaderStats>> answers = new HashMap<>();
    wanted.forEach(each ->
        answers.put(each, node.router().ask(CounterService.HOME, health, each.description())));
    return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(_ ->
            each ->
                ConnectorHealth.status(Objects.requireNonNull(answers.get(each)).resultNow())
                    .clearBacklog()
                    .clearOldestMillis()
                    .clearTotals()
                    .build());
  }

  @Override
  public List<Schedule> failing() {
    boolean leads = node.router().term(CounterService.HOME).isPresent();
    return schedules.all().stream()
        .filter(each -> leads && failures.containsKey(each.arn()))
        .toList();
  }
}
