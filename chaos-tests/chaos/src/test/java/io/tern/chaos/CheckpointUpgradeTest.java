package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.setup.Release;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Rolling upgrades in which the first upgraded node must fetch a checkpoint from an old leader. */
@Tag("upgrade")
class CheckpointUpgradeTest {
  private static final String QUEUE = "orders";
  private static final String UNCOMMITTED = "this entry is never committed";
  private static final int MESSAGES = 20;

  private final Map<NodeProcess, List<String>> usualLines = new HashMap<>();
  private final Ledger ledger = new Ledger();

  @ParameterizedTest(name = "from {0}, former leader: {1}")
  @CsvSource({"FOURTH, false", "FOURTH, true", "FIFTH, false"})
  void anUpgradedNodeCatchesUpFromAnOldLeader(Release release, boolean formerLeader) {
    try (TernCluster cluster = startOld(release)) {
      try (SqsClient sqs = SdkClient.patient(cluster.endpoints().getFirst())) {
        sqs.createQueue(r -> r.queueName(QUEUE));
      }
      sendDuring(cluster, "old", () -> {});
      NodeProcess first =
          await()
              .atMost(NumberedQueue.PATIENCE)
              .until(() -> find(cluster, formerLeader), Optional::isPresent)
              .orElseThrow();
      List<NodeProcess> others = cluster.nodes().stream().filter(node -> node != first).toList();

      useNew(first);
      if (formerLeader) {
        CheckpointFetch.forceAfter(cluster, first, () -> dieUncommitted(cluster, first, others));
      } else {
        CheckpointFetch.force(cluster, first, () -> {});
      }
      // While each of the others is down, the majority needs the node that has caught up.
      for (NodeProcess node : others) {
        var _ = node.stop();
        sendDuring(cluster, "without-" + node.address().nodeId(), () -> {});
        useNew(node);
        node.start();
        sendDuring(cluster, "with-" + node.address().nodeId(), node::awaitReady);
      }

      try (Receiver receiver = Receiver.start(List.of(QUEUE), cluster.endpoints(), ledger)) {
        receiver.drain();
      }
      ledger.judge();
      ReplicaState.awaitSame(cluster, 1, NumberedQueue.PATIENCE);
    }
  }

  private TernCluster startOld(Release release) {
    ClusterSpec spec =
        ClusterSpec.ofNodes("checkpoint-upgrade", 3)
            .partitions(1)
            .snapshotLogBytes(NewCheckpoints.LOG_BYTES)
            .leavesAtOnce();
    return TernCluster.startAfter(
        spec,
        cluster -> {
          for (NodeProcess node : cluster.nodes()) {
            node.reconfigure(
                line -> release.insteadOfTheBuild(usualLines.computeIfAbsent(node, _ -> line)));
          }
        });
  }

  private void useNew(NodeProcess node) {
    node.reconfigure(line -> usualLines.getOrDefault(node, line));
  }

  private static Optional<NodeProcess> find(TernCluster cluster, boolean leads) {
    return cluster.nodes().stream()
        .filter(node -> ReplicaState.at(node, 1).leads() == leads)
        .findFirst();
  }

  /** The leader appends an entry that no follower gets. They then go on without that leader. */
  private static void dieUncommitted(
      TernCluster cluster, NodeProcess leader, List<NodeProcess> followers) {
    try (SqsClient sqs = SdkClient.of(leader.address().endpoint(), Duration.ofSeconds(3))) {
      String url = sqs.getQueueUrl(r -> r.queueName(QUEUE)).queueUrl();
      followers.parallelStream().forEach(NodeProcess::kill);
      assertThatThrownBy(() -> sqs.sendMessage(r -> r.queueUrl(url).messageBody(UNCOMMITTED)))
          .isInstanceOf(SdkException.class);
    }
    leader.kill();
    assertThat(new DataFiles(cluster.dataOf(leader)).logsContaining(List.of(UNCOMMITTED)))
        .as("log files with the uncommitted entry")
        .isNotEmpty();
    followers.forEach(NodeProcess::start);
    followers.forEach(NodeProcess::awaitReady);
  }

  private void sendDuring(TernCluster cluster, String name, Runnable meanwhile) {
    JavaLoad.Plan plan = new JavaLoad.Plan(name + "-", 2, QUEUE, 50, 100);
    try (JavaLoad load = JavaLoad.start(plan, cluster.endpoints(), ledger)) {
      meanwhile.run();
      await(load.name() + " sends")
          .atMost(NumberedQueue.PATIENCE)
          .until(() -> ledger.acknowledgedBy(load.name()) >= MESSAGES);
    }
  }
}
