package io.tern.chaos;

import static io.tern.chaos.ManualUpgrade.restart;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.mutation.MutantJar;
import io.tern.chaos.mutation.Mutation;
import io.tern.client.TernClient;
import io.tern.setup.Release;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.RequestThrottledException;

/** Upgrades a node of the last release whose queues' past could fill the heap, when it has. */
@Tag("upgrade")
class FullHeapUpgradeTest {
  private static final int FIFO_MESSAGES = 100;

  private final ManualUpgrade upgrade = new ManualUpgrade(Release.FIFTH, 29, "128m");

  @TempDir private Path folder = Path.of("");

  @Test
  void fullOfReceiveAttempts() {
    try (TernCluster cluster = startOld();
        TernClient client = connect(cluster)) {
      List<String> queues = QueuePasts.createFifoQueues(client, 10, FIFO_MESSAGES);
      for (int round = 0; round < 100 && usedShare(cluster) < 1.25; round++) {
        QueuePasts.receive(client, queues, 100);
      }

      rollsBackAndThenRecovers(cluster, queues, FIFO_MESSAGES);
    }
  }

  @Test
  void fullOfSendTimes() {
    try (TernCluster cluster = startOld()) {
      List<String> queues;
      try (TernClient client = connect(cluster)) {
        queues = QueuePasts.createSubscribers(client, 1_500);
      }
      restartWith(cluster.node(0), Mutation.RACING_TIME);
      int published = 0;
      try (TernClient client = connect(cluster)) {
        for (; published < 600 && usedShare(cluster) < 1; published++) {
          QueuePasts.publish(client);
        }
      }

      rollsBackAndThenRecovers(cluster, queues, published);
    }
  }

  private void rollsBackAndThenRecovers(TernCluster cluster, List<String> queues, int size) {
    NodeProcess node = cluster.node(0);
    assertThatThrownBy(() -> send(cluster)).hasMessageContaining("memory of the node is full");
    restart(node, upgrade::useNew);
    assertSizes(cluster, queues, size, "upgraded");
    // A stop writes a checkpoint, which the release must open.
    restart(node, upgrade::useOld);
    assertSizes(cluster, queues, size, "rolled back");

    upgrade.useNew(node);
    node.reconfigure(line -> line.stream().filter(not("--manual-finalize"::equals)).toList());
    restartWith(node, Mutation.SKIPPED_TIME);
    await("the heap has room")
        .atMost(Duration.ofMinutes(3))
        .ignoreException(RequestThrottledException.class)
        .untilAsserted(() -> {
          assertThat(usedShare(cluster)).isLessThan(0.3);
          send(cluster);
        });
    node.kill();
    node.start();
    node.awaitReady();
    assertSizes(cluster, queues, size, "finalized");
  }

  private TernCluster startOld() {
    TernCluster cluster = upgrade.startOld(ClusterSpec.ofNodes("full-heap-upgrade", 1));
    try (SqsClient sqs = SdkClient.of(cluster.endpoints().getFirst())) {
      sqs.createQueue(r -> r.queueName("other"));
    }
    return cluster;
  }

  private void restartWith(NodeProcess node, Mutation clock) {
    var _ = node.stop();
    node.startWith("-javaagent:" + folder.resolve(MutantJar.write(clock, folder)));
    node.awaitReady();
  }

  private static void assertSizes(TernCluster cluster, List<String> queues, int size, String when) {
    System.out.printf("%s: the index is at %.0f %% of its limit%n", when, 100 * usedShare(cluster));
    try (TernClient client = connect(cluster)) {
      assertThat(QueuePasts.sizes(client, queues)).as(when).containsExactly(size);
    }
  }

  private static void send(TernCluster cluster) {
    try (SqsClient sqs = SdkClient.of(cluster.endpoints().getFirst())) {
      sqs.sendMessage(r -> r.queueUrl("other").messageBody("hello"));
    }
  }

  private static double usedShare(TernCluster cluster) {
    return cluster.node(0).metric("tern_index_bytes")
        / cluster.node(0).metric("tern_index_limit_bytes");
  }

  private static TernClient connect(TernCluster cluster) {
    return ClusterClients.PLAIN.tern(cluster.grpcTargets());
  }
}
