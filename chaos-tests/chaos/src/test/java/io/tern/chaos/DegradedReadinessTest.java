package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

/** One partition without a leader does not take the other partitions out of a load balancer. */
@Tag("cluster")
class DegradedReadinessTest {
  private static final String PROBE = "/health/ready?degraded=ok";
  private static final Duration WITHIN = Duration.ofMinutes(2);

  @Test
  void theNodeWithTheLastGoodCopyServesTheOtherPartitions() {
    try (TernCluster cluster =
            TernCluster.start(ClusterSpec.ofNodes("degraded", 3).partitions(2).leavesAtOnce());
        SqsClient sqs = SdkClient.patient(cluster.endpoints().getFirst())) {
      String url = sqs.createQueue(r -> r.queueName("in-partition-1")).queueUrl();
      NodeProcess good = cluster.node(0);
      List<NodeProcess> damaged = cluster.nodes().subList(1, 3);
      cluster.nodes().forEach(NodeProcess::kill);
      damaged.forEach(node -> new DataFiles(cluster.dataOf(node)).rotVote(2));
      cluster.nodes().forEach(NodeProcess::start);

      await().atMost(WITHIN).until(() -> good.passes(PROBE));
      assertThat(good.isReady()).isFalse();
      assertThat(damaged).noneMatch(node -> node.passes(PROBE));
      assertThat(sqs.sendMessage(r -> r.queueUrl(url).messageBody("tea")).messageId()).isNotEmpty();

      damaged.forEach(NodeProcess::kill);
      await().atMost(WITHIN).until(() -> !good.passes(PROBE));
    }
  }
}
