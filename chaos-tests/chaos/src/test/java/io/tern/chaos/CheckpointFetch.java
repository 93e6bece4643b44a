package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Makes a node of a cluster with one data partition catch up from the leader's checkpoint. */
final class CheckpointFetch {
  /** More entries than an idle node appends while it stops. */
  private static final int MARGIN_ENTRIES = 20;

  private CheckpointFetch() {}

  /**
   * Stops a node, starts it once the others have purged what it lacks, and waits for equal states.
   */
  static void force(TernCluster cluster, NodeProcess away, Runnable meanwhile) {
    ReplicaState.awaitSame(cluster, 1, NumberedQueue.PATIENCE);
    long lastIndex = ReplicaState.at(away, 1).applied();
    var _ = away.stop();
    meanwhile.run();
    List<NodeProcess> others = cluster.nodes().stream().filter(NodeProcess::isAlive).toList();
    try (SqsClient sqs = SdkClient.patient(others.getFirst().address().endpoint())) {
      String url = sqs.createQueue(r -> r.queueName("filler")).queueUrl();
      await("the logs are purged")
          .atMost(NumberedQueue.PATIENCE)
          .until(() -> {
            Backlog.sendMegabyte(sqs, url);
            return others.stream()
                .allMatch(node ->
                    RaftLogFiles.highestFirstIndex(cluster.dataOf(node))
                        > lastIndex + MARGIN_ENTRIES);
          });
    }
    away.start();
    away.awaitReady();
    ReplicaState.awaitSame(cluster, 1, NumberedQueue.PATIENCE);
    assertThat(away.log()).content().contains("Partition 1 got the checkpoint");
  }
}
