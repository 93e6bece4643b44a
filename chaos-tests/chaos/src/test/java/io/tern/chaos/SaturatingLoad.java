package io.tern.chaos;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/**
 * Clients that send, receive and delete without pauses or retries, and print each failed call. For
 * {@link SaturationTest}.
 */
final class SaturatingLoad {
  private static final int QUEUES = 12;
  private static final int CLIENTS_PER_NODE = 4 * QUEUES;
  private static final String BODY = "x".repeat(1_000);

  /** A node that has ended refuses thousands of calls a second. */
  private static final int MAX_FAILURES = 100_000;

  private final AtomicLong succeeded = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong slowestNanos = new AtomicLong();
  private final List<URI> endpoints;
  private final List<String> queues;

  SaturatingLoad(List<URI> endpoints) {
    this.endpoints = endpoints;
    try (SqsClient sqs = SdkClient.patient(endpoints.getFirst())) {
      queues =
          IntStream.range(0, QUEUES)
              .mapToObj(i -> sqs.createQueue(r -> r.queueName("load-" + i)).queueUrl())
              .toList();
    }
  }

  /** Blocks for that long, and until the last calls have ended. */
  void run(Duration length) {
    long endNanos = System.nanoTime() + length.toNanos();
    Concurrently.forEach(endpoints, endpoint -> runAt(endpoint, endNanos));
    System.out.printf(
        "%d calls succeeded (%d a second), %d failed; the slowest took %d ms%n",
        succeeded(), succeeded() / length.toSeconds(), failed(), slowestNanos.get() / 1_000_000);
  }

  long succeeded() {
    return succeeded.get();
  }

  long failed() {
    return failed.get();
  }

  boolean gaveUp() {
    return failed() >= MAX_FAILURES;
  }

  private void runAt(URI endpoint, long endNanos) {
    // The JDK's HTTP client would keep only five connections, and repeat some requests by itself.
    try (SqsClient sqs =
        AwsClients.at(SqsClient.builder(), endpoint)
            .httpClientBuilder(Apache5HttpClient.builder().maxConnections(CLIENTS_PER_NODE))
            .overrideConfiguration(config -> config.retryStrategy(AwsRetryStrategy.doNotRetry()))
            .build()) {
      Concurrently.forEach(
          IntStream.range(0, CLIENTS_PER_NODE).boxed().toList(),
          client -> {
            while (System.nanoTime() - endNanos < 0 && !gaveUp()) {
              round(sqs, endpoint, queues.get(client % QUEUES), client < QUEUES ? 1 : 10);
            }
          });
    }
  }

  private void round(SqsClient sqs, URI endpoint, String queue, int batchSize) {
    String where = " of " + queue.substring(queue.lastIndexOf('/') + 1) + " at " + endpoint;
    List<SendMessageBatchRequestEntry> entries =
        IntStream.range(0, batchSize)
            .mapToObj(
                i -> SendMessageBatchRequestEntry.builder().id("m" + i).messageBody(BODY).build())
            .toList();
    call(
        "send" + where,
        () -> requireNone(sqs.sendMessageBatch(r -> r.queueUrl(queue).entries(entries)).failed()));
    List<Message> received = new ArrayList<>();
    call(
        "receive" + where,
        () ->
            received.addAll(
                sqs.receiveMessage(r -> r.queueUrl(queue).maxNumberOfMessages(10)).messages()));
    if (!received.isEmpty()) {
      var deletions = received.stream().map(QueueDrain::deletion).toList();
      call(
          "delete" + where,
          () ->
              requireNone(
                  sqs.deleteMessageBatch(r -> r.queueUrl(queue).entries(deletions)).failed()));
    }
  }

  private static void requireNone(List<?> failedEntries) {
    if (!failedEntries.isEmpty()) {
      throw SdkException.builder().message("failed entries: " + failedEntries).build();
    }
  }

  private void call(String what, Runnable call) {
    long startNanos = System.nanoTime();
    try {
      call.run();
      succeeded.incrementAndGet();
    } catch (SdkException failure) {
      failed.incrementAndGet();
      System.out.printf(
          "%s %s failed after %d ms: %s%n",
          Instant.now(), what, (System.nanoTime() - startNanos) / 1_000_000, failure);
    }
    slowestNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::max);
  }
}
