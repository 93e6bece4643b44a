package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.chaos.Upgrade;
import io.tern.setup.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the cluster begins to record and to allow when the operator finalizes an upgrade. */
@Tag("upgrade")
class FinalizeTest {
  private static final Duration WITHIN = Duration.ofMinutes(2);

  private final Upgrade upgrade = new Upgrade(Release.SIXTH);

  @Test
  void aFileThatAnOlderReleaseAppliedUndoesNothing(@TempDir Path folder) throws IOException {
    String text =
        """
        format: tern
        queues: {orders: {attributes: {MessageRetentionPeriod: 600, VisibilityTimeout: 40}}}
        webhooks: {pushes: {queue: orders, token: the-old-token-that-has-leaked}}
        """;
    Path file = Files.writeString(folder.resolve("definitions.yaml"), text);
    ClusterSpec spec =
        ClusterSpec.ofNodes("finalize-file", 1)
            .partitions(1)
            .leavesAtOnce()
            .withFlags("--definitions=" + file);
    try (TernCluster cluster = upgrade.startOld(spec)) {
      Tern tern = Tern.inProcess(cluster.grpcTargets().getFirst());
      tern.run("queue", "update", "orders", "--retention=14d").done();
      tern.run("webhook", "delete", "pushes").done();

      restart(cluster.node(0));
      finalizeUpgrade(tern);
      await()
          .atMost(WITHIN)
          .untilAsserted(() ->
              assertThat(cluster.node(0).log()).content().contains("recorded the definitions"));
      Files.writeString(file, text.replace("Timeout: 40", "Timeout: 50"));
      restart(cluster.node(0));

      assertThat(tern.run("export").done().out())
          .contains("MessageRetentionPeriod: '1209600'", "VisibilityTimeout: '50'")
          .doesNotContain("pushes");
    }
  }

  @Test
  void aQueueMovesOnlyAfterTheUpgradeIsFinalized() {
    ClusterSpec spec = ClusterSpec.ofNodes("finalize-moves", 1).partitions(2).leavesAtOnce();
    try (TernCluster cluster = upgrade.startOld(spec)) {
      Tern tern = Tern.inProcess(cluster.grpcTargets().getFirst());
      tern.run("queue", "create", "orders").done();
      tern.run("queue", "send", "orders", "from before").done();
      restart(cluster.node(0));

      assertThat(tern.run("queue", "place", "orders", "--partition=1,2").err())
          .contains("until the cluster's upgrade is finalized");

      finalizeUpgrade(tern);
      await()
          .atMost(WITHIN)
          .untilAsserted(() -> tern.run("queue", "place", "orders", "--partition=1,2").done());
      assertThat(tern.run("queue", "receive", "orders").done().out()).contains("from before");
    }
  }

  private static void finalizeUpgrade(Tern tern) {
    await()
        .atMost(WITHIN)
        .untilAsserted(() ->
            assertThat(tern.run("cluster", "status").out()).contains("tern cluster finalize"));
    tern.run("cluster", "finalize").done();
  }

  private void restart(NodeProcess node) {
    var _ = node.stop();
    upgrade.useNew(node);
    node.startIn(Map.of("TERN_MANUAL_FINALIZE", "true"));
    node.awaitReady();
  }
}
