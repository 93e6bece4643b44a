package io.tern.chaos;

import static io.tern.chaos.ManualUpgrade.restart;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.mutation.MutantJar;
import io.tern.chaos.mutation.Mutation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.model.RequestThrottledException;

/** Upgrades from the last release that kept the whole message index in its heap. */
@Tag("upgrade")
class IndexUpgradeTest {
  private static final String INDEX = "tern_index_bytes";
  private static final String LIMIT = "tern_index_limit_bytes";

  /** An image splits a group of more than 16,384 messages into several rows. */
  private static final int LONG_GROUP = 17_000;

  private final ManualUpgrade upgrade = new ManualUpgrade();
  @TempDir private Path folder = Path.of("");

  @Test
  void aFullNodeRollsBackAndThenMigratesDespiteAKill() {
    Path skipsTime = folder.resolve(MutantJar.write(Mutation.SKIPPED_TIME, folder));
    try (TernCluster cluster = startOld(1)) {
      NodeProcess node = cluster.node(0);
      NumberedQueue line = new NumberedQueue(cluster, "line.fifo", 1, NumberedQueue.FIFO);
      NumberedQueue fair = new NumberedQueue(cluster, "fair", 1_000, Map.of());
      NumberedQueue delayed =
          new NumberedQueue(cluster, "delayed", 100, Map.of("DelaySeconds", "900"));
      NumberedQueue dead = new NumberedQueue(cluster, "dead", NumberedQueue.NO_GROUPS, Map.of());
      NumberedQueue orders =
          new NumberedQueue(cluster, "orders.fifo", Integer.MAX_VALUE, NumberedQueue.FIFO);
      line.send(LONG_GROUP);
      fair.send(3_000);
      delayed.send(3_000);
      dead.sendAsDeadLetters(2_000);
      fillIndex(node, orders);
      printMemory("Old", node);

      restart(node, upgrade::useNew);
      printMemory("New", node);
      line.consume(100, 0);
      while (node.metric(INDEX) > 0.95 * node.metric(LIMIT)) {
        orders.consume(5_000, 0);
      }
      forceCheckpoint(cluster);
      restart(node, upgrade::useOld);
      line.consume(100, 0);
      fillIndex(node, orders);

      restart(node, upgrade::useNew);
      double fullBytes = node.metric(INDEX);
      finalizeAndKill(cluster, node);
      node.start();
      node.awaitReady();
      awaitMigration(node, fullBytes);
      orders.repeatRecentSends();
      orders.awaitSize();
      forceCheckpoint(cluster);

      node.kill();
      node.startWith("-javaagent:" + skipsTime);
      node.awaitReady();
      List.of(orders, line, fair, delayed).forEach(queue -> queue.drain(0));
      dead.drain(1);
      assertThat(node.metric(INDEX)).isLessThan(fullBytes / 100);
      int repeated = orders.repeatRecentSends();
      assertThat(orders.size()).as("sends with expired deduplication IDs").isEqualTo(repeated);
    }
  }

  @Test
  void oldAndNewNodesFetchEachOthersCheckpoints() {
    try (TernCluster cluster = startOld(3)) {
      NumberedQueue orders = new NumberedQueue(cluster, "orders.fifo", 8_000, NumberedQueue.FIFO);
      upgrade.useNew(cluster.node(2));
      CheckpointFetch.force(cluster, cluster.node(2), () -> orders.send(5_000));

      restart(cluster.node(1), upgrade::useNew);
      CheckpointFetch.force(cluster, cluster.node(0), () -> orders.send(5_000));
      orders.consume(1_000, 0);
      ReplicaState.awaitSame(cluster, 1, NumberedQueue.PATIENCE);

      restart(cluster.node(0), upgrade::useNew);
      double fullBytes = cluster.node(0).metric(INDEX);
      upgrade.finalizeUpgrade(cluster);
      cluster.nodes().forEach(node -> awaitMigration(node, fullBytes));
      orders.repeatRecentSends();
      orders.drain(0);
      ReplicaState.awaitSame(cluster, 1, NumberedQueue.PATIENCE);
    }
  }

  /** Stops just short of the limit, at which a producer would wait until its timeout. */
  private static void fillIndex(NodeProcess node, NumberedQueue queue) {
    double limit = node.metric(LIMIT);
    for (double held = node.metric(INDEX); held < 0.99 * limit; held = node.metric(INDEX)) {
      queue.send((int) ((limit - held) / 600));
    }
  }

  /** A node that was full takes a moment to notice that it has room again. */
  private static void forceCheckpoint(TernCluster cluster) {
    await()
        .atMost(Duration.ofMinutes(3))
        .ignoreException(RequestThrottledException.class)
        .untilAsserted(() -> NewCheckpoints.force(cluster, cluster.nodes()));
  }

  private static void printMemory(String version, NodeProcess node) {
    System.out.printf(
        "%s version: index %,.0f of %,.0f bytes, %s%n",
        version, node.metric(INDEX), node.metric(LIMIT), ServerMemory.of(node));
  }

  private void finalizeAndKill(TernCluster cluster, NodeProcess node) {
    double full = node.metric(INDEX);
    upgrade.finalizeUpgrade(cluster);
    double left =
        await("the migration has begun")
            .atMost(NumberedQueue.PATIENCE)
            .pollInterval(Duration.ofMillis(10))
            .until(() -> node.metric(INDEX), held -> held < 0.9 * full);
    node.kill();
    System.out.printf("Killed with %,.0f of %,.0f bytes left to migrate%n", left, full);
  }

  /** Old deduplication IDs stay in the heap until they expire. */
  private static void awaitMigration(NodeProcess node, double fullBytes) {
    await("the index has left the heap")
        .atMost(NumberedQueue.PATIENCE)
        .until(() -> node.metric(INDEX) < fullBytes / 2);
  }

  private TernCluster startOld(int nodes) {
    return upgrade.startOld(ClusterSpec.ofNodes("index-upgrade", nodes));
  }
}
