package io.tern.events;

import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.EventClients.at;
import static io.tern.events.EventClients.request;
import static io.tern.events.EventClients.target;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.FileTrees;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.SmallDisk;
import io.tern.chaos.TernCluster;
import io.tern.chaos.container.ShiftedClock;
import io.tern.commandline.Tern;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Schedules through a wrong clock, a long stop, a restore and a full disk. */
@Tag("recovery")
class ScheduleRecoveryTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void aLeaderThatStartsADayAheadDoesNotFireTomorrowsSchedules() {
    ShiftedClock clock = ShiftedClock.create(folder.resolve("clock"));
    clock.jump(Duration.ofDays(1));
    try (TernCluster cluster =
            TernCluster.prepare(ClusterSpec.ofNodes("day-ahead", 3).partitions(6).leavesAtOnce());
        EventClients aws = clients(cluster)) {
      cluster.node(0).start();
      cluster.node(1).start();
      cluster.node(2).startIn(clock.environment());
      cluster.nodes().forEach(NodeProcess::awaitReady);
      String queue = aws.queue("q");
      IntStream.range(0, 20)
          .forEach(i ->
              aws.schedule(
                  "late" + i,
                  at(Instant.now().plusSeconds(3_600)),
                  target(queue).input("tomorrow")));
      await("it leads a partition")
          .atMost(WITHIN)
          .untilAsserted(
              () -> assertThat(cluster.node(2).metrics()).containsPattern("tern_timers [1-9]"));
      IntStream.range(0, 20)
          .forEach(i ->
              aws.schedule(
                  "now" + i, at(Instant.now().plusSeconds(2)), target(queue).input("today")));
      assertThat(collect(aws, 20)).hasSize(20).containsOnly("today");
      assertThat(cluster.node(0).log())
          .as("the first call is not throttled")
          .content()
          .doesNotContainPattern("/late0 .*Throttling");
    }
  }

  @Test
  void aRestoreWaitsForTheOperatorAndThenCatchesUpADay() throws IOException {
    try (TernCluster cluster =
            TernCluster.start(ClusterSpec.ofNodes("late-restore", 1).leavesAtOnce());
        EventClients aws = clients(cluster)) {
      NodeProcess node = cluster.node(0);
      Tern tern = new Tern(node.address().grpc());
      String queue = aws.queue("q");
      Instant start = Instant.now().plusSeconds(1_800);
      aws.schedule("once", at(start), target(queue).input("once"));
      aws.scheduler()
          .createSchedule(
              request("hourly", "rate(1 hour)", target(queue).input("hourly"))
                  .startDate(start)
                  .build());
      tern.run("cluster", "backup", folder + "/backup").done();
      node.kill();
      FileTrees.delete(cluster.dataOf(node));
      assertThat(
              new Tern(Map.of())
                  .run("cluster", "restore", folder + "/backup", "--data=" + cluster.dataOf(node))
                  .exit())
          .isZero();
      ShiftedClock clock = ShiftedClock.create(folder.resolve("clock"));
      clock.jump(Duration.ofDays(3));
      node.startIn(clock.environment());
      node.awaitReady();
      await()
          .atMost(WITHIN)
          .untilAsserted(
              () -> assertThat(node.metrics()).containsPattern("tern_timer_late_seconds 25\\d{4}"));
      await()
          .atMost(WITHIN)
          .untilAsserted(
              () -> assertThat(tern.run("overview").out()).containsIgnoringCase("paused"));
      assertThat(aws.take("q")).isEmpty();
      assertThat(tern.run("schedule", "resume").err()).contains("tern cluster resume");
      tern.run("cluster", "resume").done();
      assertThat(collect(aws, 25)).hasSize(25).containsOnlyOnce("once");
      await()
          .atMost(WITHIN)
          .untilAsserted(() ->
              assertThat(node.metrics())
                  .containsPattern("tern_connector_discarded_records_total.* 48.0"));
    }
  }

  @Test
  void aMissedJobRunsAndRecurringOnesFollowACorrectedClock() {
    ShiftedClock clock = ShiftedClock.create(folder.resolve("clock"));
    try (TernCluster cluster =
            TernCluster.start(ClusterSpec.ofNodes("corrected", 1).partitions(1).leavesAtOnce());
        EventClients aws = clients(cluster)) {
      NodeProcess node = cluster.node(0);
      IntConsumer restartOnDay =
          days -> {
            node.kill();
            clock.jump(Duration.ofDays(days));
            node.startIn(clock.environment());
            node.awaitReady();
          };
      aws.rule("weekly", t -> t.arn(aws.queue("q")).input("1"));
      aws.events().putRule(r -> r.name("weekly").scheduleExpression("rate(7 days)"));
      aws.schedule("weekly", "rate(7 days)", target(aws.queue("q")).input("2"));
      assertThat(collect(aws, 1)).containsExactly("2");
      await().atMost(WITHIN).until(() -> node.metrics().contains("tern_timers 2.0"));

      restartOnDay.accept(31);
      assertThat(collect(aws, 2))
          .as("the last missed occurrences")
          .containsExactlyInAnyOrder("1", "2");

      restartOnDay.accept(-10);
      await("a clock that is behind is only reported")
          .atMost(WITHIN)
          .untilAsserted(
              () -> assertThat(node.metrics()).containsPattern("tern_timer_late_seconds 35\\d{5}"));

      restartOnDay.accept(1);
      await()
          .atMost(WITHIN)
          .untilAsserted(() ->
              assertThat(node.log())
                  .content()
                  .containsOnlyOnce("schedules follow the corrected clock"));
      restartOnDay.accept(8);
      assertThat(collect(aws, 2)).containsExactlyInAnyOrder("1", "2");
    }
  }

  @Test
  void aTargetThatReturnsIsServedWhileTheDiskIsFull() throws IOException {
    AtomicInteger status = new AtomicInteger(503);
    Set<String> delivered = ConcurrentHashMap.newKeySet();
    try (RecordingServer function = RecordingServer.start();
        TernCluster cluster =
            TernCluster.prepare(
                ClusterSpec.ofNodes("full-disk", 1)
                    .partitions(1)
                    .leavesAtOnce()
                    .withFlags("--lambda-url=" + function.url()));
        SmallDisk disk =
            SmallDisk.under(Files.createDirectories(cluster.dataOf(cluster.node(0))), 300L << 20)
                .orElseGet(() -> Assumptions.abort("nothing can be mounted"));
        EventClients aws = clients(cluster)) {
      function.handle(
          "/",
          exchange -> {
            String body = RecordingServer.bodyOf(exchange);
            int answer = status.get();
            if (answer == 202) {
              delivered.add(body);
            }
            RecordingServer.respond(exchange, answer, "");
          });
      cluster.node(0).start();
      cluster.node(0).awaitReady();
      aws.schedule("s", "rate(1 day)", target(aws.queue("q")));
      aws.rule("till", t -> t.arn(EventClients.arn("lambda", "function:f")));
      IntStream.range(0, 10).forEach(_ -> aws.put("till", "{}"));
      disk.fill(30L << 20);
      await()
          .atMost(WITHIN)
          .untilAsserted(() ->
              assertThatThrownBy(() -> aws.sqs().sendMessage(r -> r.queueUrl("q").messageBody("x")))
                  .hasMessageContaining("disks are full"));
      int calls = function.requests().size();
      await("an attempt whose retry cannot be stored")
          .atMost(WITHIN)
          .until(() -> function.requests().size() > calls + 1);

      status.set(202);
      await().atMost(WITHIN).until(() -> delivered.size() == 10);
      aws.scheduler().deleteSchedule(r -> r.name("s"));
    }
  }

  private static EventClients clients(TernCluster cluster) {
    return EventClients.of(cluster.endpoints().getFirst(), AwsClients.key("test"));
  }

  private static List<String> collect(EventClients aws, int count) {
    List<String> bodies = new ArrayList<>();
    await().atMost(WITHIN).until(() -> !bodies.addAll(aws.bodies("q")) && bodies.size() >= count);
    return bodies;
  }
}
