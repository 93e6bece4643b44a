package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.mutation.MutantJar;
import io.tern.chaos.mutation.Mutation;
import io.tern.client.TernClient;
import io.tern.setup.Release;
import io.tern.state.FeatureLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;

/** This version takes over the data of releases whose message index has filled their heap. */
@Tag("upgrade")
class IndexUpgradeTest {
  private static final String INDEX = "tern_index_bytes";
  private static final String LIMIT = "tern_index_limit_bytes";
  private static final int FIFO_MESSAGES = 100;

  /** An old image splits a group of more than 16,384 messages into several rows. */
  private static final int LONG_GROUP = 17_000;

  /** The conversion of a full heap takes several times as much processor time. */
  private static final Duration PART_OF_THE_CONVERSION = Duration.ofMillis(200);

  @TempDir private Path folder = Path.of("");

  @Test
  void everyKindOfMessageSurvivesKillsAtEachStepOfTheMigration() {
    Upgrade upgrade = new Upgrade(Release.FOURTH);
    try (TernCluster cluster = upgrade.startOld(oneNode("256m"))) {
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
      line.consume(100, 0);
      var _ = node.stop();

      List<String> oldCheckpoints = NewCheckpoints.names(cluster, node);
      killWhileItConverts(cluster, upgrade);
      killOnceTheLevelHasRisen(node, upgrade);
      assertNoRollback(node, upgrade);
      killAfterTheFirstCheckpoint(cluster, upgrade, oldCheckpoints);
      assertNoRollback(node, upgrade);

      upgrade.allAtOnce(cluster);
      orders.repeatRecentSends();
      orders.awaitSize();
      assertThat(usedShare(node)).isLessThan(0.1);

      restartWith(node, Mutation.SKIPPED_TIME);
      List.of(orders, line, fair, delayed).forEach(queue -> queue.drain(0));
      dead.drain(1);
      assertThat(usedShare(node)).isLessThan(0.01);
      int repeated = orders.repeatRecentSends();
      assertThat(orders.size()).as("sends with expired deduplication IDs").isEqualTo(repeated);
    }
  }

  @Test
  void aHeapFullOfSendTimesAndReceiveAttemptsHasRoomAgain() {
    Upgrade upgrade = new Upgrade(Release.FIFTH);
    try (TernCluster cluster = upgrade.startOld(oneNode("128m"))) {
      NodeProcess node = cluster.node(0);
      List<String> subscribers;
      try (TernClient client = connect(cluster)) {
        subscribers = QueuePasts.createSubscribers(client, 1_500);
      }
      restartWith(node, Mutation.RACING_TIME);
      int published = 0;
      try (TernClient client = connect(cluster)) {
        for (; published < 600 && usedShare(node) < 0.6; published++) {
          QueuePasts.publish(client);
        }
      }
      // Receive attempts would expire at once if the time still raced.
      var _ = node.stop();
      node.start();
      node.awaitReady();
      List<String> fifo;
      try (TernClient client = connect(cluster)) {
        fifo = QueuePasts.createFifoQueues(client, 10, FIFO_MESSAGES);
        for (int round = 0; round < 100 && usedShare(node) < 1.25; round++) {
          QueuePasts.receive(client, fifo, 100);
        }
      }
      assertThatThrownBy(() -> send(node, subscribers.getFirst()))
          .hasMessageContaining("memory of the node is full");

      upgrade.allAtOnce(cluster);

      try (TernClient client = connect(cluster)) {
        assertThat(QueuePasts.sizes(client, subscribers)).containsExactly(published);
        assertThat(QueuePasts.sizes(client, fifo)).containsExactly(FIFO_MESSAGES);
      }
      assertThat(usedShare(node)).isLessThan(0.3);
      send(node, subscribers.getFirst());
    }
  }

  /** Data of these releases goes to the newest level in spite of {@code --manual-finalize}. */
  private static ClusterSpec oneNode(String heap) {
    return ClusterSpec.ofNodes("index-upgrade", 1)
        .partitions(1)
        .heap(heap)
        .snapshotLogBytes(NewCheckpoints.LOG_BYTES)
        .leavesAtOnce()
        .withFlags("--manual-finalize");
  }

  /** Stops just short of the limit, at which a producer would wait until its timeout. */
  private static void fillIndex(NodeProcess node, NumberedQueue queue) {
    double limit = node.metric(LIMIT);
    for (double held = node.metric(INDEX); held < 0.99 * limit; held = node.metric(INDEX)) {
      queue.send((int) ((limit - held) / 600));
    }
  }

  /** The conversion begins when the node has opened the database in its folder "live". */
  private static void killWhileItConverts(TernCluster cluster, Upgrade upgrade) {
    NodeProcess node = cluster.node(0);
    DataFiles files = new DataFiles(cluster.dataOf(node));
    Map<String, String> before = files.checkpointAndLogChecksums(1);
    Path live = cluster.dataOf(node).resolve("partitions/1/live");
    FileTrees.delete(live);
    upgrade.useNew(node);
    node.start();
    awaitClosely(node, "the database is open", () -> Files.exists(live.resolve("LOCK")));
    Duration enough = node.processorTime().plus(PART_OF_THE_CONVERSION);
    awaitClosely(node, "the node converts", () -> node.processorTime().compareTo(enough) >= 0);
    node.kill();
    assertThat(files.checkpointAndLogChecksums(1)).isEqualTo(before);
  }

  /** With the default threshold, the replayed log is too short to cause a checkpoint. */
  private static void killOnceTheLevelHasRisen(NodeProcess node, Upgrade upgrade) {
    String threshold = Integer.toString(NewCheckpoints.LOG_BYTES);
    upgrade.useNew(node);
    node.reconfigure(line ->
        line.stream().map(word -> word.equals(threshold) ? "" + (64 << 20) : word).toList());
    node.start();
    awaitClosely(node, "the node serves", node::isReady);
    node.kill();
  }

  private static void killAfterTheFirstCheckpoint(
      TernCluster cluster, Upgrade upgrade, List<String> oldCheckpoints) {
    NodeProcess node = cluster.node(0);
    upgrade.useNew(node);
    node.start();
    node.awaitReady();
    if (oldCheckpoints.containsAll(NewCheckpoints.names(cluster, node))) {
      NewCheckpoints.force(cluster, cluster.nodes());
    }
    node.kill();
  }

  private static void assertNoRollback(NodeProcess node, Upgrade upgrade) {
    upgrade.useOld(node);
    assertThat(Upgrade.refusalOf(node))
        .contains(" level " + FeatureLevel.newest(), "start a newer version");
  }

  private static void awaitClosely(NodeProcess node, String what, Callable<Boolean> condition) {
    await(what)
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(10))
        .failFast("the node has ended; see " + node.log(), () -> !node.isAlive())
        .until(condition);
  }

  private void restartWith(NodeProcess node, Mutation clock) {
    node.kill();
    node.startWith("-javaagent:" + folder.resolve(MutantJar.write(clock, folder)));
    node.awaitReady();
  }

  private static void send(NodeProcess node, String queueUrl) {
    try (SqsClient sqs = SdkClient.of(node.address().endpoint())) {
      sqs.sendMessage(r -> r.queueUrl(queueUrl).messageBody("hello"));
    }
  }

  private static double usedShare(NodeProcess node) {
    return node.metric(INDEX) / node.metric(LIMIT);
  }

  private static TernClient connect(TernCluster cluster) {
    return ClusterClients.PLAIN.tern(cluster.grpcTargets());
  }
}
