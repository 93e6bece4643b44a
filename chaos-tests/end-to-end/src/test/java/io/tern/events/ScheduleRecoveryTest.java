package io.tern.events;

import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.EventClients.at;
import static io.tern.events.EventClients.request;
import static io.tern.events.EventClients.target;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.FileTrees;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.chaos.container.ShiftedClock;
import io.tern.commandline.Tern;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Schedules through a wrong clock, a long stop, a restore and a full backlog. */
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
          .as("the first call waits for the logic level")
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
      tern.run("schedule", "resume").done();
      assertThat(collect(aws, 25)).hasSize(25).containsOnlyOnce("once");
      await()
          .atMost(WITHIN)
          .untilAsserted(() ->
              assertThat(node.metrics())
                  .containsPattern("tern_connector_discarded_records_total.* 48.0"));
    }
  }

  /** The node has no --lambda-url. Without the trimming, the 540th event would be throttled. */
  @Test
  void aDeadTargetWithAFullBacklogHoldsUpNoOtherRule() {
    try (TernCluster cluster =
            TernCluster.start(ClusterSpec.ofNodes("full-backlog", 1).partitions(1).leavesAtOnce());
        EventClients aws = clients(cluster)) {
      aws.rule(
          "till",
          t ->
              t.arn(EventClients.arn("lambda", "function:dead"))
                  .deadLetterConfig(d -> d.arn(aws.queue("letters"))));
      aws.rule("other", t -> t.arn(aws.queue("q")).inputPath("$.id"));
      aws.events().putRule(r -> r.name("other").eventPattern("{\"source\":[\"till\"]}"));
      String detail = "{\"a\":\"" + "x".repeat(1_000_000) + "\"}";
      IntStream.range(0, 560)
          .forEach(_ -> assertThat(aws.put("till", detail).errorCode()).isNull());
      assertThat(collect(aws, 560)).hasSize(560);
      assertThat(
              aws.sqs()
                  .receiveMessage(
                      r -> r.queueUrl("letters").messageAttributeNames("All").waitTimeSeconds(20))
                  .messages())
          .map(each -> EventClients.attributes(each).get("ERROR_CODE"))
          .containsExactly("THROTTLING");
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
