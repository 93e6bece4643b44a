package io.tern.chaos.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NewCheckpoints;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.SdkClient;
import io.tern.chaos.TernCluster;
import io.tern.chaos.Upgrade;
import io.tern.commandline.Outcome;
import io.tern.commandline.Tern;
import io.tern.setup.Release;
import io.tern.state.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * A closed cluster of the last release is upgraded by the changelog's steps, node by node and under
 * load. No client notices, and a node can go back until the operator finalizes the upgrade.
 */
@Tag("upgrade")
@Tag("alone")
class RollingUpgradeTest {
  private static final Duration WITHIN = Duration.ofMinutes(2);
  private static final ClusterSpec SPEC =
      ClusterSpec.ofNodes("rolling-upgrade", 3)
          .partitions(1)
          .snapshotLogBytes(NewCheckpoints.LOG_BYTES)
          .withFlags(
              "--host=0.0.0.0",
              "--root-access-key=test",
              "--root-secret-key=test",
              "--stop-notice-seconds=2",
              "--manual-finalize");

  private final Upgrade upgrade = Upgrade.ofClosedCluster(Release.SIXTH);

  @Test
  void nobodyNoticesTheUpgradeARollbackOrTheFinalizing(@TempDir Path folder) throws IOException {
    String secret =
        "--cluster-secret-file=" + Files.writeString(folder.resolve("secret"), "s".repeat(32));
    try (TernCluster cluster = upgrade.startOld(SPEC)) {
      aNodeWithoutASecretIsRefused(cluster.node(0));
      try (ReadyNodes service = new ReadyNodes(cluster);
          SqsClient sqs = SdkClient.patient(service.endpoint())) {
        String url = sqs.createQueue(r -> r.queueName("kept")).queueUrl();
        sqs.sendMessage(r -> r.queueUrl(url).messageBody("from before"));

        SdkLoad.unnoticedByAny(
            "upgrade",
            service.endpoint(),
            seen -> {
              restart(cluster.nodes().subList(0, 2), seen, secret, "--node-tls=accept");
              awaitFinalize(cluster, "yet: n3.");
              restart(List.of(cluster.node(2)), seen, secret, "--node-tls=accept");
              rollBack(cluster, cluster.node(2), seen);
              restart(List.of(cluster.node(2)), seen, secret, "--node-tls=accept");
              awaitFinalize(cluster, "rose from " + Release.SIXTH.level());
              restart(cluster.nodes(), seen, secret, "--node-tls=prefer");
              restart(cluster.nodes(), seen, secret);
            });

        assertThat(upgrade.level(cluster)).isEqualTo(FeatureLevel.newest());
        assertThat(sqs.receiveMessage(r -> r.queueUrl(url).waitTimeSeconds(20)).messages())
            .singleElement()
            .satisfies(message -> assertThat(message.body()).isEqualTo("from before"));
      }
    }
  }

  private void aNodeWithoutASecretIsRefused(NodeProcess node) {
    var _ = node.stop();
    upgrade.useNew(node);
    node.start();
    assertThat(node.awaitEnd()).isNotZero();
    assertThat(node.log()).content().contains("--cluster-secret-file", "--node-tls accept");
    upgrade.useOld(node);
    node.start();
    node.awaitReady();
  }

  private void restart(List<NodeProcess> nodes, Observations seen, String... options) {
    for (NodeProcess node : nodes) {
      upgrade.useNew(node, options);
      RollingRestartTest.stop(node, seen::awaitCalls);
    }
  }

  /** The release must open a checkpoint that this version has written. */
  private void rollBack(TernCluster cluster, NodeProcess node, Observations seen) {
    await()
        .atMost(WITHIN)
        .untilAsserted(() ->
            assertThat(tern(cluster, "status").out())
                .contains("tern cluster finalize", "safe defaults"));
    NewCheckpoints.force(cluster, cluster.nodes());
    upgrade.useOld(node);
    RollingRestartTest.stop(node, seen::awaitCalls);
  }

  private static void awaitFinalize(TernCluster cluster, String answer) {
    await()
        .atMost(WITHIN)
        .untilAsserted(() -> {
          Outcome outcome = tern(cluster, "finalize");
          assertThat(outcome.out() + outcome.err()).contains(answer);
        });
  }

  private static Outcome tern(TernCluster cluster, String command) {
    return new Tern(
            Map.of(
                "TERN_ENDPOINT", cluster.grpcTargets().getFirst(),
                "TERN_ROOT_ACCESS_KEY", "test",
                "TERN_ROOT_SECRET_KEY", "test"))
        .run("cluster", command);
  }
}
