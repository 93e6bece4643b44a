package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.SdkClient;
import io.tern.chaos.TernCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * Sends through one node and receives through the next, all the time, with the SDK's own retries.
 * Closing it asserts that no call failed and every message came.
 */
final class CrossLoad implements AutoCloseable {
  private final List<SqsClient> clients;
  private final String queue;
  private final Set<String> missing = new HashSet<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private final CompletableFuture<Void> running;
  private volatile int away = -1;
  private volatile boolean isEnding;

  CrossLoad(TernCluster cluster) {
    clients = cluster.endpoints().stream().map(SdkClient::usual).toList();
    queue = clients.getFirst().createQueue(r -> r.queueName("load")).queueUrl();
    running =
        CompletableFuture.runAsync(this::run, work -> Thread.ofPlatform().daemon().start(work));
  }

  /** As a balancer would, leaves that node out, or none for -1; returns after some more rounds. */
  void avoid(int node) {
    away = node;
    int enough = rounds.get() + 2 * clients.size();
    await().atMost(Duration.ofMinutes(2)).until(() -> running.isDone() || rounds.get() > enough);
  }

  private void run() {
    while (!isEnding || !missing.isEmpty()) {
      int round = rounds.incrementAndGet();
      if (!isEnding) {
        client(round).sendMessage(r -> r.queueUrl(queue).messageBody("load " + round));
        missing.add("load " + round);
      }
      for (Message message :
          client(round + 1)
              .receiveMessage(r -> r.queueUrl(queue).maxNumberOfMessages(10).waitTimeSeconds(1))
              .messages()) {
        assertThat(message.body()).startsWith("load ");
        missing.remove(message.body());
        client(round + 2)
            .deleteMessage(r -> r.queueUrl(queue).receiptHandle(message.receiptHandle()));
      }
    }
  }

  private SqsClient client(int turn) {
    int node = turn % clients.size();
    return clients.get(node == away ? (node + 1) % clients.size() : node);
  }

  @Override
  public void close() {
    avoid(-1);
    isEnding = true;
    running.orTimeout(2, TimeUnit.MINUTES).join();
    clients.forEach(SqsClient::close);
  }
}
