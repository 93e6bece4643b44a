package io.tern.chaos.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.SdkClient;
import io.tern.chaos.TernCluster;
import io.tern.chaos.Upgrade;
import io.tern.commandline.Tern;
import io.tern.conformance.ClosedRun;
import io.tern.setup.Release;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

/** The first release had neither an access mode nor encryption, and its data gets both. */
@Tag("upgrade")
class FirstReleaseTest {
  private final Upgrade upgrade = new Upgrade(Release.FIRST);

  @Test
  void itsDataIsEncryptedAndStaysOpenUntilACommandClosesIt() {
    try (TernCluster cluster =
        upgrade.startOld(ClusterSpec.ofNodes("first-release", 1).leavesAtOnce())) {
      try (SqsClient sqs = SdkClient.patient(cluster.endpoints().getFirst())) {
        String url = sqs.createQueue(r -> r.queueName("kept")).queueUrl();
        sqs.sendMessage(r -> r.queueUrl(url).messageBody("from before"));
      }

      upgrade.allAtOnce(
          cluster,
          ClosedRun.FLAGS.stream()
              .map(flag -> flag.replace("--access=closed", "--access=open"))
              .toArray(String[]::new));

      await("the cluster encrypts its data")
          .atMost(Duration.ofMinutes(2))
          .until(() -> cluster.node(0).metrics().contains("\ntern_data_key_generation 1"));
      Tern tern =
          new Tern(
              Map.of(
                  "TERN_ENDPOINT", cluster.grpcTargets().getFirst(),
                  "TERN_ROOT_ACCESS_KEY", ClosedRun.OWNER,
                  "TERN_ROOT_SECRET_KEY", ClosedRun.OWNER));
      assertThat(tern.run("access", "mode").out().lines()).contains("open");
      ClosedRun.declareKeys(cluster);
      assertThat(tern.run("access", "mode", "closed").out().lines()).contains("closed");
      assertThat(tern.run("queue", "receive", "kept").out()).contains("from before");
    }
  }
}
