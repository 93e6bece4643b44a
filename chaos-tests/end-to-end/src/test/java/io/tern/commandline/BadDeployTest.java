package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.conformance.ClosedRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;

/**
 * Whoever is on call repairs a bad deploy with the command alone, on three nodes with
 * authentication, TLS between them and encryption, while leaders are killed.
 */
@Tag("system")
class BadDeployTest {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final int CUSTOMERS = 3;
  private static final int ORDERS = 8;

  @TempDir private Path folder = Path.of("");

  private final Queue<String> processed = new ConcurrentLinkedQueue<>();
  private volatile boolean isBroken = true;
  private volatile boolean hasEnded;

  @Test
  void pauseFindReplayResumeAndUndelete() throws Exception {
    Path secret = Files.writeString(folder.resolve("secret"), "secret".repeat(8));
    try (TernCluster cluster =
            ClosedRun.startClosed(
                ClusterSpec.ofNodes("bad-deploy", 3).withFlags("--cluster-secret-file=" + secret));
        ExecutorService consumers = Executors.newVirtualThreadPerTaskExecutor()) {
      List<SqsClient> clients =
          cluster.endpoints().stream()
              .map(each -> AwsClients.client(SqsClient.builder(), each))
              .toList();
      Tern tern =
          new Tern(
              Map.of(
                  "TERN_ENDPOINT",
                  String.join(",", cluster.grpcTargets()),
                  "AWS_ACCESS_KEY_ID",
                  "test",
                  "AWS_SECRET_ACCESS_KEY",
                  "test"));
      tern.run("queue", "create", "failed.fifo").done();
      tern.run(
              "queue",
              "create",
              "orders.fifo",
              "--dead-letter-queue=failed.fifo",
              "--max-receives=1")
          .done();
      SqsClient sqs = clients.getFirst();
      String url = sqs.getQueueUrl(r -> r.queueName("orders.fifo")).queueUrl();
      send(sqs, url, 0);
      clients.forEach(client -> consumers.execute(() -> consume(client, url)));
      try {
        repair(cluster, tern, sqs, url);
      } finally {
        hasEnded = true;
      }
    }
  }

  private void repair(TernCluster cluster, Tern tern, SqsClient sqs, String url) {
    await().atMost(PATIENCE).until(() -> messages(sqs, "failed.fifo") == CUSTOMERS * ORDERS);
    tern.run("queue", "pause", "orders.fifo").done();
    assertThat(tern.run("overview").out()).contains("orders.fifo", "is paused");
    isBroken = false;
    tern.run(
            "queue",
            "update",
            "orders.fifo",
            "--dead-letter-queue=failed.fifo",
            "--max-receives=100")
        .done();

    String[] redrive = {
      "queue",
      "redrive",
      "failed.fifo",
      "--where",
      "customer.id = 1 and paid = true",
      "--since",
      "1h"
    };
    assertThat(tern.run(with(redrive, "--dry-run")).done().out()).startsWith("8 of 24 messages");
    tern.run(with(redrive, "--rate=1", "--no-wait")).done();
    killEachNode(cluster);
    await().atMost(PATIENCE).ignoreExceptions().until(() -> messages(sqs, "orders.fifo") == ORDERS);
    send(sqs, url, ORDERS);
    assertThat(processed).isEmpty();

    sqs.deleteQueue(r -> r.queueUrl(url));
    assertThatThrownBy(() -> sqs.receiveMessage(r -> r.queueUrl(url)))
        .isInstanceOf(QueueDoesNotExistException.class);
    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(tern.run("audit", "--resource", "orders.fifo").out())
                .containsPattern("DeleteQueue .*user/tests +127.0.0.1")
                .contains("PauseQueue"));
    NodeProcess leader =
        cluster.nodes().stream()
            .filter(node -> node.replicas().getFirst().role().equals("leader"))
            .findFirst()
            .orElse(cluster.node(0));
    restart(leader);
    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(tern.run("queue", "deleted").out())
                .containsPattern("orders.fifo +\\d+ +32 "));
    assertThat(tern.run("queue", "undelete", "orders.fifo").done().out())
        .contains("is back, and is paused");
    tern.run("queue", "resume", "orders.fifo").done();

    await().atMost(PATIENCE).ignoreExceptions().until(() -> messages(sqs, "orders.fifo") == 0);
    for (int customer = 0; customer < CUSTOMERS; customer++) {
      int id = customer;
      assertThat(processed.stream().filter(body -> body.contains("\"id\":" + id)).distinct())
          .containsExactlyElementsOf(
              IntStream.range(id == 1 ? 0 : ORDERS, 2 * ORDERS)
                  .mapToObj(order -> body(id, order))
                  .toList());
    }
    assertThat(messages(sqs, "failed.fifo")).isEqualTo(2 * ORDERS);
    assertThat(tern.run("queue", "redrive", "failed.fifo", "--status").done().out())
        .startsWith("moved 8 messages");
  }

  /** Every leader is among them. */
  private static void killEachNode(TernCluster cluster) {
    cluster.nodes().forEach(BadDeployTest::restart);
    cluster.nodes().forEach(NodeProcess::awaitReady);
  }

  private static void restart(NodeProcess node) {
    node.kill();
    node.start();
    node.awaitReady();
  }

  /**
   * An ordinary consumer, which knows nothing of Tern. While it is broken, it gives each message
   * back.
   */
  private void consume(SqsClient sqs, String url) {
    while (!hasEnded) {
      try {
        for (Message message :
            sqs.receiveMessage(r -> r.queueUrl(url).waitTimeSeconds(1)).messages()) {
          if (isBroken) {
            sqs.changeMessageVisibility(
                r -> r.queueUrl(url).receiptHandle(message.receiptHandle()).visibilityTimeout(0));
          } else {
            processed.add(message.body());
            sqs.deleteMessage(r -> r.queueUrl(url).receiptHandle(message.receiptHandle()));
          }
        }
      } catch (SdkException _) {
        // Its node is down, or the queue is gone.
        LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
      }
    }
  }

  private static void send(SqsClient sqs, String url, int firstOrder) {
    for (int i = 0; i < CUSTOMERS * ORDERS; i++) {
      String group = "customer-" + i % CUSTOMERS;
      String body = body(i % CUSTOMERS, firstOrder + i / CUSTOMERS);
      await()
          .atMost(PATIENCE)
          .pollDelay(Duration.ZERO)
          .ignoreExceptions()
          .until(() ->
              sqs.sendMessage(r ->
                  r.queueUrl(url)
                      .messageGroupId(group)
                      .messageDeduplicationId(body)
                      .messageBody(body))
                  != null);
    }
  }

  private static String body(int customer, int order) {
    return "{\"customer\":{\"id\":%d},\"order\":%d,\"paid\":true}".formatted(customer, order);
  }

  private static int messages(SqsClient sqs, String queue) {
    return sqs
        .getQueueAttributes(r ->
            r.queueUrl(queue)
                .attributeNamesWithStrings(
                    "ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"))
        .attributes()
        .values()
        .stream()
        .mapToInt(Integer::parseInt)
        .sum();
  }

  private static String[] with(String[] first, String... more) {
    return Stream.concat(Stream.of(first), Stream.of(more)).toArray(String[]::new);
  }
}
