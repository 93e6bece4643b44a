package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.setup.Release;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster that is too old for a rolling upgrade refuses one, and upgrades when it is stopped. */
@Tag("upgrade")
class StoppedUpgradeTest {
  private static final String ADVICE = "stop all nodes";
  private static final ClusterSpec SPEC =
      ClusterSpec.ofNodes("stopped-upgrade", 3)
          .partitions(1)
          .snapshotLogBytes(NewCheckpoints.LOG_BYTES)
          .leavesAtOnce();

  private final Upgrade upgrade = new Upgrade(Release.FIFTH);

  @Test
  void aRollingUpgradeIsRefusedWithoutHarmAndAStoppedOneLosesNothing() {
    try (TernCluster cluster = upgrade.startOld(SPEC)) {
      NumberedQueue orders = new NumberedQueue(cluster, "orders.fifo", 100, NumberedQueue.FIFO);
      orders.send(1_000);
      NewCheckpoints.force(cluster, cluster.nodes());
      orders.send(200);

      anUpgradedNodeIsRefusedAndRejoins(cluster, cluster.node(0));
      aNewNodeIsRefused(cluster);

      // The logs of the replicas end at different entries.
      var _ = cluster.node(2).stop();
      orders.send(200);
      upgrade.allAtOnce(cluster);

      orders.repeatRecentSends();
      orders.drain(0);
      ReplicaState.awaitSame(cluster, 1, NumberedQueue.PATIENCE);
    }
  }

  private void anUpgradedNodeIsRefusedAndRejoins(TernCluster cluster, NodeProcess node) {
    var _ = node.stop();
    List<Map<String, String>> before = checksums(cluster, node);
    upgrade.useNew(node);
    assertThat(Upgrade.refusalOf(node)).contains(ADVICE);
    assertThat(checksums(cluster, node)).isEqualTo(before);

    upgrade.useOld(node);
    node.start();
    node.awaitReady();
    ReplicaState.awaitSame(cluster, 1, NumberedQueue.PATIENCE);
  }

  private static void aNewNodeIsRefused(TernCluster cluster) {
    NodeProcess newcomer = cluster.join();
    assertThat(newcomer.awaitEnd()).isIn(1, 70);
    assertThat(newcomer.log()).content().contains(ADVICE);
    cluster.forget(newcomer);
  }

  /** Those of the catalogue and of the data partition. */
  private static List<Map<String, String>> checksums(TernCluster cluster, NodeProcess node) {
    DataFiles files = new DataFiles(cluster.dataOf(node));
    return List.of(files.checkpointAndLogChecksums(0), files.checkpointAndLogChecksums(1));
  }
}
