package io.tern.example;

import static io.tern.example.CounterServiceTest.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NewCheckpoints;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.SdkClient;
import io.tern.chaos.TernCluster;
import io.tern.setup.Release;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Nodes that were upgraded to a version with a new service can be rolled back while an older node
 * is left.
 */
@Tag("upgrade")
class ServiceRollbackTest {
  private static final Duration WITHIN = Duration.ofMinutes(2);
  private static final ClusterSpec SPEC =
      ClusterSpec.ofNodes("service-rollback", 3)
          .partitions(1)
          .snapshotLogBytes(NewCheckpoints.LOG_BYTES)
          .leavesAtOnce();

  private final Map<NodeProcess, List<String>> usualLines = new HashMap<>();

  @Test
  void theOlderVersionOpensWhatTheNewerOneWrote() {
    try (TernCluster cluster =
            TernCluster.startAfter(
                SPEC,
                all ->
                    all.nodes().forEach(node -> choose(node, Release.SECOND::insteadOfTheBuild)));
        SqsClient sqs = SdkClient.patient(cluster.endpoints().getLast())) {
      List<NodeProcess> two = cluster.nodes().subList(0, 2);
      String url = sqs.createQueue(r -> r.queueName("kept")).queueUrl();
      sqs.sendMessage(r -> r.queueUrl(url).messageBody("before"));

      restart(two, ExampleNode::insteadOfTheJar);
      assertThat(client(cluster, 0, "test").add("early", 1)).startsWith("503 ");
      sqs.sendMessage(r -> r.queueUrl(url).messageBody("upgraded"));
      NewCheckpoints.force(cluster, two);

      restart(two, Release.SECOND::insteadOfTheBuild);
      cluster.node(2).kill();
      try (SqsClient rolledBack = SdkClient.patient(cluster.endpoints().getFirst())) {
        await()
            .atMost(WITHIN)
            .ignoreExceptions()
            .untilAsserted(() ->
                assertThat(
                        rolledBack
                            .receiveMessage(
                                r -> r.queueUrl(url).maxNumberOfMessages(10).visibilityTimeout(0))
                            .messages())
                    .extracting(message -> message.body())
                    .contains("before", "upgraded"));
      }
      two.forEach(node -> assertThat(node.log()).content().doesNotContain("ERROR"));
      cluster.node(2).start();
      cluster.node(2).awaitReady();

      restart(cluster.nodes(), ExampleNode::insteadOfTheJar);
      CounterServiceTest.awaitCommands(client(cluster, 0, "test"));
    }
  }

  private void restart(List<NodeProcess> nodes, UnaryOperator<List<String>> version) {
    for (NodeProcess node : nodes) {
      var _ = node.stop();
      choose(node, version);
      node.start();
      node.awaitReady();
    }
  }

  private void choose(NodeProcess node, UnaryOperator<List<String>> version) {
    node.reconfigure(line -> version.apply(usualLines.computeIfAbsent(node, _ -> line)));
  }
}
