package io.tern.events;

import static io.tern.events.AlarmClients.ofQueue;
import static io.tern.events.AlarmClients.onQueue;
import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.EventClients.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.SmallDisk;
import io.tern.chaos.TernCluster;
import io.tern.chaos.container.ShiftedClock;
import io.tern.commandline.Tern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.cloudwatch.model.Metric;

/** Alarms through a long stop and a full disk. */
@Tag("recovery")
class AlarmRecoveryTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void anOutageIsNoRecoveryAndACrashHidesNoFailure() {
    try (TernCluster cluster =
            TernCluster.prepare(ClusterSpec.ofNodes("alarm-outage", 1).leavesAtOnce());
        EventClients aws = EventClients.of(cluster.endpoints().getFirst(), AwsClients.key("test"));
        AlarmClients watch =
            AlarmClients.of(cluster.endpoints().getFirst(), AwsClients.key("test"))) {
      NodeProcess node = cluster.node(0);
      node.start();
      node.awaitReady();
      stopForADay(node, aws, watch);
    }
  }

  @Test
  void alarmsFireAndRecoverOnAFullDisk() throws IOException {
    try (TernCluster cluster =
            TernCluster.prepare(
                ClusterSpec.ofNodes("alarm-full", 1).leavesAtOnce().withFlags("--test-mode"));
        EventClients aws = EventClients.of(cluster.endpoints().getFirst(), AwsClients.key("test"));
        AlarmClients watch =
            AlarmClients.of(cluster.endpoints().getFirst(), AwsClients.key("test"))) {
      NodeProcess node = cluster.node(0);
      Optional<SmallDisk> mounted =
          SmallDisk.under(Files.createDirectories(cluster.dataOf(node)), 300L << 20);
      assumeTrue(mounted.isPresent(), "file systems can be mounted here");
      try (SmallDisk disk = mounted.get()) {
        // The test mode keeps its data in a temporary folder.
        node.startIn(
            Map.of("_JAVA_OPTIONS", "-Djava.io.tmpdir=" + cluster.dataOf(node).toAbsolutePath()));
        node.awaitReady();
        fillAndAlarm(
            disk,
            aws,
            watch,
            () ->
                Tern.execute("test", "advance", "3m", "--url=" + cluster.endpoints().getFirst())
                    .done());
        node.kill();
      }
    }
  }

  private static void fillAndAlarm(
      SmallDisk disk, EventClients aws, AlarmClients watch, Runnable threeMinutes) {
    String topic = watch.topicFor(aws.queue("inbox"));
    Metric errors = AlarmClients.metric("shop", "Errors", "Till", "a");
    for (String queue : List.of("q", "unwatched")) {
      var _ = aws.queue(queue);
      aws.sqs().sendMessage(r -> r.queueUrl(url(queue)).messageBody("waiting"));
    }
    watch
        .cloudWatch()
        .putMetricAlarm(onQueue("q").evaluationPeriods(3).alarmActions(topic).build());
    watch
        .cloudWatch()
        .putMetricAlarm(AlarmClients.onAny(errors).period(600).alarmActions(topic).build());
    aws.rule("aws.cloudwatch", t -> t.arn(aws.queue("events")));
    aws.rule("aws.cloudwatch", t -> t.id("topic").arn(watch.topicFor(aws.queue("forwarded"))));
    disk.fill(100L << 20);
    await()
        .atMost(WITHIN)
        .untilAsserted(() ->
            assertThatThrownBy(() -> watch.sns().publish(r -> r.topicArn(topic).message("a")))
                .hasMessageContaining("The disks are full"));
    watch.put(errors, Instant.now());
    threeMinutes.run();

    assertThat(aws.bodies("inbox")).filteredOn(body -> body.contains("ALARM: ")).hasSize(2);
    for (String queue : List.of("events", "forwarded")) {
      assertThat(aws.bodies(queue)).as(queue).filteredOn(body -> body.contains("ALARM")).hasSize(2);
    }
    assertThat(aws.take("q")).hasSize(1);
    threeMinutes.run();
    assertThat(watch.state("q")).isEqualTo("OK");
    assertThat(
            watch.values(
                ofQueue("unwatched", AlarmClients.VISIBLE), "Sum", Instant.now().plusSeconds(360)))
        .doesNotContain(0.0);
  }

  /** One sample of the five is below the threshold. */
  private void stopForADay(NodeProcess node, EventClients aws, AlarmClients watch) {
    var _ = aws.queue("q");
    aws.sqs().sendMessage(r -> r.queueUrl(url("q")).messageBody("waiting"));
    watch
        .cloudWatch()
        .putMetricAlarm(
            onQueue("q")
                .statistic("Sum")
                .period(300)
                .threshold(4.0)
                .treatMissingData("ignore")
                .build());
    watch
        .cloudWatch()
        .putMetricAlarm(
            onQueue("q").alarmName("witness").period(600).treatMissingData("ignore").build());
    watch.setState("witness", "OK");
    watch.setState("q", "ALARM");
    node.kill();
    ShiftedClock clock = ShiftedClock.create(folder.resolve("clock"));
    // It starts at the tenth second of a minute, so that the first evaluation has a sample.
    Duration ahead = Duration.ofDays(1).plusSeconds(10 - Instant.now().getEpochSecond() % 60);
    clock.jump(ahead);
    node.startIn(clock.environment());
    node.awaitReady();

    await().atMost(WITHIN).until(() -> watch.state("witness").equals("ALARM"));
    assertThat(watch.state("q")).isEqualTo("ALARM");
    assertThat(watch.values(ofQueue("q", "NumberOfMessagesSent"), "Sum", Instant.now().plus(ahead)))
        .isEmpty();

    Metric refused =
        Metric.builder().namespace("AWS/Events").metricName("PutEventsFailedEntriesCount").build();
    watch.cloudWatch().putMetricAlarm(AlarmClients.onAny(refused).build());
    aws.put("aws.forged", "{}");
    // A read makes the collector take its turn.
    assertThat(watch.sum(refused, Instant.now().plus(ahead))).isEqualTo(1);
    node.kill();
    node.startIn(clock.environment());
    node.awaitReady();
    assertThat(watch.sum(refused, Instant.now().plus(ahead))).isEqualTo(1);
  }
}
