package io.tern.chaos.nemesis;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Sends large messages until a node has taken the checkpoint that a fault needs. */
final class CheckpointFiller {
  private static final int FILLER_BYTES = 600_000;

  /** Enough for one checkpoint. The next queue is probably in another partition. */
  private static final int MESSAGES_PER_QUEUE = 4;

  private static final int QUEUES = 12;
  private static final Duration SEND_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration CHECKPOINT_WITHIN = Duration.ofMinutes(3);

  private CheckpointFiller() {}

  /** The condition may fail while the node replaces a checkpoint; it is then asked again. */
  static void sendUntil(
      ContainerCluster cluster, ContainerNode node, BooleanSupplier hasCheckpoint) {
    AtomicInteger sent = new AtomicInteger();
    try (SqsClient sqs = cluster.secrets().clients().sqs(node.endpoint(), SEND_TIMEOUT)) {
      await("a checkpoint of " + node.nodeId())
          .atMost(CHECKPOINT_WITHIN)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(300))
          .ignoreExceptionsMatching(
              e -> e instanceof SdkException || e instanceof UncheckedIOException)
          .until(() -> {
            if (hasCheckpoint.getAsBoolean()) {
              return true;
            }
            String name = "checkpoint-filler-" + (sent.get() / MESSAGES_PER_QUEUE % QUEUES);
            String queue = sqs.createQueue(r -> r.queueName(name)).queueUrl();
            sqs.sendMessage(r -> r.queueUrl(queue).messageBody("x".repeat(FILLER_BYTES)));
            sent.incrementAndGet();
            return false;
          });
    }
  }
}
