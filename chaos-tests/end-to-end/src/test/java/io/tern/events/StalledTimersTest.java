package io.tern.events;

import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.EventClients.arn;
import static io.tern.events.EventClients.request;
import static io.tern.events.EventClients.target;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.SmallDisk;
import io.tern.chaos.TernCluster;
import io.tern.chaos.container.ShiftedClock;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Work that a wrong clock or a full disk has stopped goes on. */
@Tag("recovery")
class StalledTimersTest {
  private static final ClusterSpec SPEC =
      ClusterSpec.ofNodes("stalled-timers", 1).partitions(1).leavesAtOnce();

  @Test
  void aScheduleWhoseEndAWrongClockHasPassedContinues(@TempDir Path folder) {
    ShiftedClock clock = ShiftedClock.create(folder.resolve("clock"));
    try (TernCluster cluster = TernCluster.start(SPEC);
        EventClients aws = clients(cluster)) {
      NodeProcess node = cluster.node(0);
      aws.scheduler()
          .createSchedule(
              request("s", "rate(7 days)", target(aws.queue("q")).input("due"))
                  .endDate(Instant.now().plus(Duration.ofDays(20)))
                  .build());
      assertThat(aws.next("q").body()).isEqualTo("due");
      for (int day : List.of(30, 1, 8)) {
        node.kill();
        clock.jump(Duration.ofDays(day));
        node.startIn(clock.environment());
        node.awaitReady();
        if (day == 1) {
          await()
              .atMost(WITHIN)
              .until(() -> Files.readString(node.log()).contains("the corrected clock"));
        } else {
          assertThat(aws.next("q").body()).isEqualTo("due");
        }
      }
    }
  }

  @Test
  void deliveriesThatKeepFailingDoNotKeepOthersOnAFullDisk() throws IOException {
    AtomicBoolean isFull = new AtomicBoolean();
    Set<String> failing = ConcurrentHashMap.newKeySet();
    Set<String> delivered = ConcurrentHashMap.newKeySet();
    try (RecordingServer function = RecordingServer.start();
        TernCluster cluster =
            TernCluster.prepare(SPEC.withFlags("--lambda-url=" + function.url()));
        SmallDisk disk =
            SmallDisk.under(Files.createDirectories(cluster.dataOf(cluster.node(0))), 300L << 20)
                .orElseGet(() -> Assumptions.abort("nothing can be mounted"));
        EventClients aws = clients(cluster)) {
      function.handle(
          "/",
          exchange -> {
            String body = RecordingServer.bodyOf(exchange);
            boolean isUp = isFull.get();
            if (isUp && failing.isEmpty()) {
              failing.add(body);
            }
            boolean accepts = isUp && (!failing.contains(body) || delivered.size() >= 4);
            if (accepts) {
              delivered.add(body);
            }
            RecordingServer.respond(exchange, accepts ? 202 : 503, "");
          });
      cluster.node(0).start();
      cluster.node(0).awaitReady();
      var _ = aws.queue("q");
      aws.rule("till", t -> t.arn(arn("lambda", "function:f")));
      IntStream.range(0, 5).forEach(_ -> aws.put("till", "{\"a\":\"" + "x".repeat(50_000) + "\"}"));
      disk.fill(30L << 20);
      await()
          .atMost(WITHIN)
          .untilAsserted(() ->
              assertThatThrownBy(() -> aws.sqs().sendMessage(r -> r.queueUrl("q").messageBody("x")))
                  .hasMessageContaining("disks are full"));
      isFull.set(true);
      await().atMost(WITHIN).until(delivered::size, count -> count == 5);
    }
  }

  private static EventClients clients(TernCluster cluster) {
    return EventClients.of(cluster.endpoints().getFirst(), AwsClients.key("test"));
  }
}
