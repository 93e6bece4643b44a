package io.tern.chaos.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.SdkClient;
import io.tern.chaos.TernCluster;
import io.tern.commandline.Tern;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * Nodes with little heap are filled with everything that clients can make grow. None ends; what is
 * refused is refused in a form that SDKs try again; a start finds all that was acknowledged;
 * consumers go on; once definitions are deleted, new ones are taken. {@code make suite NAME=fill}
 * does it for ten minutes.
 */
@Tag("system")
class MemoryTest {
  private static final String HEAP = System.getProperty("tern.fill.heap", "208m");
  private static final long SECONDS = Long.getLong("tern.fill.seconds", 0);
  private static final long LONGEST_MILLIS = 300_000;

  static int[] nodes() {
    return Boolean.getBoolean("tern.fill.cluster") ? new int[] {1, 3} : new int[] {1};
  }

  @ParameterizedTest
  @MethodSource("nodes")
  @Tag("limits")
  void nothingThatClientsSendEndsANode(int nodes) throws InterruptedException {
    try (TernCluster cluster = TernCluster.start(ClusterSpec.ofNodes("memory", nodes).heap(HEAP))) {
      Filling filling = new Filling(cluster.endpoints());
      if (SECONDS == 0) {
        filling.untilFull(LONGEST_MILLIS);
      } else {
        filling.run(1_000 * SECONDS);
      }
      System.out.println(
          "added " + filling.added() + ", refused " + filling.refusals().retryable());
      assertThat(cluster.nodes()).allMatch(NodeProcess::isAlive);
      assertThat(filling.refusals().others()).as("refused for good").isEmpty();
      assertThat(filling.refusals().retryable().keySet())
          .as("refused while the memory was full")
          .containsAll(Filling.DEFINITIONS);
      Tern tern = new Tern(cluster.grpcTargets().getFirst());
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(tern.run("cluster", "check").out())
                  .containsPattern("The heap of .* is nearly full"));

      cluster.nodes().forEach(NodeProcess::kill);
      cluster.nodes().forEach(NodeProcess::start);
      cluster.nodes().forEach(NodeProcess::awaitReady);
      URI endpoint = cluster.endpoints().getFirst();
      checkCounts(endpoint, filling);
      assertThat(Filling.consume(endpoint, Filling.IN_ORDER, 100)).isPositive();
      Filling.deleteTopics(endpoint);
      await("new queues and messages are taken")
          .atMost(Duration.ofMinutes(2))
          .until(() -> takes(endpoint));
    }
  }

  /** A call that failed may have been taken all the same: there may be more, never less. */
  private static void checkCounts(URI endpoint, Filling filling) {
    try (SqsClient sqs = SdkClient.usual(endpoint)) {
      assertThat(count(sqs, Filling.IN_ORDER))
          .isGreaterThanOrEqualTo(filling.added("sends in order"));
      assertThat(count(sqs, Filling.PLAIN)).isGreaterThanOrEqualTo(filling.added("sends"));
      long queues =
          sqs.listQueuesPaginator(r -> r.queueNamePrefix("queue-").maxResults(1_000)).stream()
              .mapToLong(page -> page.queueUrls().size())
              .sum();
      assertThat(queues).isGreaterThanOrEqualTo(filling.added("queues"));
    }
  }

  private static long count(SqsClient sqs, String queue) {
    String url = sqs.getQueueUrl(r -> r.queueName(queue)).queueUrl();
    Map<QueueAttributeName, String> counts =
        sqs.getQueueAttributes(r ->
                r.queueUrl(url).attributeNames(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES))
            .attributes();
    return Long.parseLong(counts.get(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES));
  }

  private static boolean takes(URI endpoint) {
    try (SqsClient sqs = SdkClient.of(endpoint)) {
      String url = sqs.createQueue(r -> r.queueName("one-more")).queueUrl();
      sqs.sendMessage(r -> r.queueUrl(url).messageBody("one more"));
      return true;
    } catch (SdkException full) {
      return false;
    }
  }
}
