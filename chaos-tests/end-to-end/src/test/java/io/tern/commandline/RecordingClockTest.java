package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.SdkClient;
import io.tern.chaos.TernCluster;
import io.tern.chaos.container.ShiftedClock;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A clock that is briefly ahead interrupts a recording. */
@Tag("connectors")
class RecordingClockTest {
  @Test
  void aTraceReportsTheGapAndDoesNotGuess(@TempDir Path folder) {
    ShiftedClock clock = ShiftedClock.create(folder.resolve("shift"));
    try (TernCluster cluster =
        TernCluster.prepare(
            ClusterSpec.ofNodes("recording-clock", 1).partitions(1).leavesAtOnce())) {
      cluster.node(0).startIn(clock.environment());
      cluster.node(0).awaitReady();
      Tern tern = Tern.inProcess(cluster.grpcTargets().getFirst());
      SqsClient sqs = SdkClient.of(cluster.endpoints().getFirst());
      String url = sqs.createQueue(r -> r.queueName("jobs")).queueUrl();
      tern.run("recording", "start", "--queue=jobs").done();
      String id = sqs.sendMessage(r -> r.queueUrl(url).messageBody("tea")).messageId();

      clock.jump(Duration.ofDays(2));
      tern.run("queue", "receive", "jobs", "--wait=20s", "--delete").done();
      clock.heal();

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> tern.run("trace", id).out(), out -> out.contains("the clock jumped"));
      sqs.sendMessage(r -> r.queueUrl(url).messageBody("coffee"));
      sqs.purgeQueue(r -> r.queueUrl(url));
      assertThat(tern.run("trace", id).done().out()).contains("unknown").doesNotContain("purged");
    }
  }
}
