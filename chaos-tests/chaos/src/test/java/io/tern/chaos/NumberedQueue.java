package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.client.Consumer;
import io.tern.client.OutgoingMessage;
import io.tern.client.Producer;
import io.tern.client.ReceivedMessage;
import io.tern.client.TernClient;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.GetQueueAttributesRequest;
import io.tern.proto.sqs.SqsGrpc;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/**
 * A queue whose messages are the numbers from 0, sent and consumed over gRPC streams. Checking that
 * each arrives once and in its group's order takes one bit for each, so there can be millions.
 */
final class NumberedQueue {
  static final Duration PATIENCE = Duration.ofMinutes(10);
  static final Map<String, String> FIFO = Map.of("FifoQueue", "true");
  static final int NO_GROUPS = 0;

  private static final int FAILING_QUEUES = 8;
  private static final String VISIBLE = "ApproximateNumberOfMessages";
  private static final List<String> ALL_STATES =
      List.of(VISIBLE, VISIBLE + "NotVisible", VISIBLE + "Delayed");

  private final TernCluster cluster;
  private final String url;
  private final int groups;
  private final BitSet deleted = new BitSet();
  private int sent;

  /** Creates the queue. Its messages go to that many groups in turn. */
  NumberedQueue(TernCluster cluster, String name, int groups, Map<String, String> attributes) {
    this.cluster = cluster;
    this.groups = groups;
    CreateQueueRequest request =
        CreateQueueRequest.newBuilder().setQueueName(name).putAllAttributes(attributes).build();
    try (TernClient client = connect(cluster)) {
      this.url = client.call(SqsGrpc.getCreateQueueMethod(), request).getQueueUrl();
    }
  }

  /** A new client has no connections that back off because a node was restarted. */
  private static TernClient connect(TernCluster cluster) {
    return TernClient.builder().endpoints(cluster.grpcTargets()).build();
  }

  int sent() {
    return sent;
  }

  /** Sends the next numbers, and returns when all are acknowledged. */
  void send(int count) {
    produce(IntStream.range(sent, sent + count));
    sent += count;
  }

  /** Has the next numbers arrive as dead letters of several new queues. */
  void sendAsDeadLetters(int count) {
    String policy =
        "{\"deadLetterTargetArn\":\"%s\",\"maxReceiveCount\":1}"
            .formatted(attributes(List.of("QueueArn")).get("QueueArn"));
    int first = sent;
    sent += count;
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      IntStream.range(0, FAILING_QUEUES)
          .mapToObj(part ->
              CompletableFuture.runAsync(
                  () -> {
                    NumberedQueue source =
                        new NumberedQueue(
                            cluster, "failing-" + part, groups, Map.of("RedrivePolicy", policy));
                    int from = first + count * part / FAILING_QUEUES;
                    int end = first + count * (part + 1) / FAILING_QUEUES;
                    source.produce(IntStream.range(from, end));
                    // The receives of the open stream move the last messages.
                    source.rejectEach(end - from, source::awaitSize);
                  },
                  threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
    awaitSize();
  }

  /** Sends a sample of the newest messages again; returns how many those are. */
  int repeatRecentSends() {
    int[] sample =
        IntStream.range(Math.max(0, sent - 200_000), sent).filter(n -> n % 50 == 0).toArray();
    produce(IntStream.of(sample));
    return sample.length;
  }

  private void produce(IntStream numbers) {
    try (TernClient client = connect(cluster);
        Producer producer = client.producer(url).duplicatesAllowed(false).build()) {
      CompletableFuture<Void> failed = new CompletableFuture<>();
      numbers
          .takeWhile(_ -> !failed.isDone())
          .forEach(number -> report(producer.send(message(number)), failed));
      producer.flush();
      assertThat(failed).isNotDone();
    }
  }

  private static void report(CompletableFuture<?> call, CompletableFuture<Void> failed) {
    var _ =
        call.whenComplete((_, failure) -> {
          if (failure != null) {
            failed.completeExceptionally(failure);
          }
        });
  }

  private OutgoingMessage message(int number) {
    String body = Integer.toString(number);
    OutgoingMessage message = OutgoingMessage.of(body);
    if (groups != NO_GROUPS) {
      // Names in random order are the worst case for sorted rows.
      SplittableRandom random = new SplittableRandom(number % groups);
      message = message.withGroup(new UUID(random.nextLong(), random.nextLong()).toString());
    }
    return isFifo() ? message.withDeduplicationId(body) : message;
  }

  private boolean isFifo() {
    return url.endsWith(".fifo");
  }

  /**
   * Receives every message and returns it to the queue. FIFO groups take turns, so all are reached.
   */
  void rejectEach() {
    rejectEach(sent, () -> {});
  }

  private void rejectEach(int count, Runnable beforeClosing) {
    BitSet seen = new BitSet();
    try (TernClient client = connect(cluster);
        Consumer consumer = consumer(client)) {
      CompletableFuture<Void> failed = new CompletableFuture<>();
      for (int left = count; left > 0; ) {
        for (ReceivedMessage message : poll(consumer, left)) {
          int number = Integer.parseInt(message.body());
          left -= seen.get(number) ? 0 : 1;
          seen.set(number);
          report(consumer.reject(message, Duration.ZERO), failed);
        }
        assertThat(failed).isNotDone();
      }
      beforeClosing.run();
    }
  }

  /** Consumes all messages, each of which must have been received that often before, or more. */
  void drain(int earlierReceives) {
    consume(sent - deleted.cardinality(), earlierReceives);
    assertThat(deleted.nextClearBit(0)).as("the first missing message").isEqualTo(sent);
  }

  /** The same for at least that many messages. */
  void consume(int count, int earlierReceives) {
    try (TernClient client = connect(cluster);
        Consumer consumer = consumer(client)) {
      CompletableFuture<Void> failed = new CompletableFuture<>();
      for (int left = count; left > 0; ) {
        for (ReceivedMessage message : poll(consumer, left)) {
          check(message, earlierReceives);
          report(consumer.acknowledge(message), failed);
          left--;
        }
        assertThat(failed).isNotDone();
      }
    }
    awaitSize();
  }

  private void check(ReceivedMessage message, int earlierReceives) {
    int number = Integer.parseInt(message.body());
    if (deleted.get(number)) {
      throw new AssertionError(number + " arrived twice from " + url);
    }
    if (isFifo() && number >= groups && !deleted.get(number - groups)) {
      throw new AssertionError(number + " overtook a message of its group in " + url);
    }
    if (message.receiveCount() <= earlierReceives) {
      throw new AssertionError(number + " lost its receive count in " + url);
    }
    deleted.set(number);
  }

  private Consumer consumer(TernClient client) {
    return client.consumer(url).prefetch(2_000).build();
  }

  private List<ReceivedMessage> poll(Consumer consumer, int left) {
    List<ReceivedMessage> messages = consumer.poll(Duration.ofMinutes(2));
    assertThat(messages).as("the next of %d messages of %s", left, url).isNotEmpty();
    return messages;
  }

  /** Waits until the queue counts exactly the messages that were sent and not consumed. */
  void awaitSize() {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(size()).as(url).isEqualTo(sent - deleted.cardinality()));
  }

  int size() {
    return attributes(ALL_STATES).values().stream().mapToInt(Integer::parseInt).sum();
  }

  private Map<String, String> attributes(List<String> names) {
    GetQueueAttributesRequest request =
        GetQueueAttributesRequest.newBuilder().setQueueUrl(url).addAllAttributeNames(names).build();
    try (TernClient client = connect(cluster)) {
      return client.call(SqsGrpc.getGetQueueAttributesMethod(), request).getAttributesMap();
    }
  }
}
