package io.tern.chaos;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Makes the nodes of a cluster with one data partition write a checkpoint of it. */
public final class NewCheckpoints {
  /** The cluster's {@code --snapshot-log-bytes}. */
  public static final int LOG_BYTES = 1 << 20;

  private NewCheckpoints() {}

  public static void force(TernCluster cluster, List<NodeProcess> nodes) {
    List<List<String>> before = nodes.stream().map(node -> names(cluster, node)).toList();
    try (SqsClient sqs = SdkClient.patient(cluster.endpoints().getFirst())) {
      String url = sqs.createQueue(r -> r.queueName("filler")).queueUrl();
      for (int i = 0; i < 3; i++) {
        sqs.sendMessage(r -> r.queueUrl(url).messageBody("x".repeat(LOG_BYTES / 2)));
      }
    }
    for (NodeProcess node : nodes) {
      await("a new checkpoint")
          .atMost(Duration.ofMinutes(2))
          .until(() -> !before.get(nodes.indexOf(node)).containsAll(names(cluster, node)));
    }
  }

  /** The complete checkpoints that the node has. */
  public static List<String> names(TernCluster cluster, NodeProcess node) {
    String[] all = cluster.dataOf(node).resolve("partitions/1/checkpoints").toFile().list();
    return Stream.of(Objects.requireNonNullElse(all, new String[0]))
        .filter(name -> name.matches("\\d+_\\d+"))
        .toList();
  }
}
