package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.SdkClient;
import io.tern.chaos.SnsSdkClient;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * Load whose messages keep crossing between partitions and are never deleted: sends to a queue
 * whose messages become dead letters, publishes to a topic with several queues. Knows when each was
 * acknowledged. For the tests of backups.
 */
final class BackupLoad implements AutoCloseable {
  static final String WORK = "work";
  static final String DEAD = "dead";
  static final List<String> SUBSCRIBED = List.of("copy-1", "copy-2", "copy-3", "copy-4");

  private static final int EMPTY_ROUNDS = 10;

  private static final long STOP_WITHIN_MILLIS = 60_000;

  private final String name;
  private final List<URI> endpoints;
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
  private final AtomicLong deadLetters = new AtomicLong();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopped;

  private BackupLoad(String name, List<URI> endpoints) {
    this.name = name;
    this.endpoints = endpoints;
  }

  /** Makes the queues and the topic. */
  static void define(URI endpoint) {
    try (SqsClient sqs = SdkClient.of(endpoint);
        SnsClient sns = SnsSdkClient.of(endpoint)) {
      sqs.createQueue(r -> r.queueName(DEAD));
      String policy =
          "{\"deadLetterTargetArn\":\"arn:aws:sqs:us-east-1:000000000000:dead\","
              + "\"maxReceiveCount\":1}";
      sqs.createQueue(
          r -> r.queueName(WORK).attributes(Map.of(QueueAttributeName.REDRIVE_POLICY, policy)));
      String topic = sns.createTopic(r -> r.name("news")).topicArn();
      for (String queue : SUBSCRIBED) {
        sqs.createQueue(r -> r.queueName(queue));
        sns.subscribe(r ->
            r.topicArn(topic)
                .protocol("sqs")
                .endpoint("arn:aws:sqs:us-east-1:000000000000:" + queue)
                .attributes(Map.of("RawMessageDelivery", "true")));
      }
    }
  }

  static BackupLoad start(String name, List<URI> endpoints) {
    BackupLoad load = new BackupLoad(name, endpoints);
    load.run("send", load::send);
    load.run("publish", load::publish);
    load.run("receive", (at, _) -> load.makeDeadLetters(at));
    return load;
  }

  @FunctionalInterface
  private interface Work {
    void once(URI endpoint, long number);
  }

  private void run(String what, Work work) {
    threads.add(
        Thread.ofPlatform()
            .name(name + "-" + what)
            .start(() -> {
              int at = 0;
              for (long number = 0; !stopped; number++) {
                try {
                  work.once(endpoints.get(at), number);
                } catch (SdkException nodeIsDown) {
                  at = (at + 1) % endpoints.size();
                }
              }
            }));
  }

  private final Map<URI, SqsClient> queues = new ConcurrentHashMap<>();
  private final Map<URI, SnsClient> topics = new ConcurrentHashMap<>();

  private SqsClient sqs(URI endpoint) {
    return queues.computeIfAbsent(endpoint, at -> SdkClient.of(at, Duration.ofSeconds(10)));
  }

  private void send(URI endpoint, long number) {
    String key = "sent-" + name + "-" + number;
    sqs(endpoint).sendMessage(r -> r.queueUrl(url(endpoint, WORK)).messageBody(key));
    acknowledged.put(key, System.currentTimeMillis());
  }

  private void publish(URI endpoint, long number) {
    String key = "published-" + name + "-" + number;
    topics
        .computeIfAbsent(endpoint, SnsSdkClient::once)
        .publish(r -> r.topicArn("arn:aws:sns:us-east-1:000000000000:news").message(key));
    acknowledged.put(key, System.currentTimeMillis());
  }

  private void makeDeadLetters(URI endpoint) {
    List<Message> received =
        sqs(endpoint)
            .receiveMessage(
                r -> r.queueUrl(url(endpoint, WORK)).maxNumberOfMessages(10).visibilityTimeout(0))
            .messages();
    deadLetters.addAndGet(received.size());
  }

  private static String url(URI endpoint, String queue) {
    return endpoint + "/000000000000/" + queue;
  }

  /** Waits until so many more were acknowledged and received. */
  BackupLoad awaitMore(int count) {
    int wanted = acknowledged.size() + count;
    long wantedLetters = deadLetters.get() + count / 4;
    await(name + " goes on")
        .atMost(Duration.ofMinutes(2))
        .until(() -> acknowledged.size() >= wanted && deadLetters.get() >= wantedLetters);
    return this;
  }

  /** What was acknowledged before that moment, by the wall clock. */
  List<String> acknowledgedBefore(long millis) {
    return acknowledged.entrySet().stream()
        .filter(each -> each.getValue() < millis)
        .map(Map.Entry::getKey)
        .toList();
  }

  @Override
  public void close() {
    stopped = true;
    for (Thread thread : threads) {
      try {
        thread.join(STOP_WITHIN_MILLIS);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(interrupted);
      }
    }
    queues.values().forEach(SqsClient::close);
    topics.values().forEach(SnsClient::close);
  }

  /** Empties the queues: they have these messages, none twice, and no fan-out is half done. */
  static void assertWhole(URI endpoint, List<String> expected) {
    Map<String, Integer> sent = drain(endpoint, List.of(WORK, DEAD));
    assertThat(sent).containsKeys(keys(expected, "sent-"));
    assertThat(sent.values()).as("none twice").containsOnly(1);
    List<Map<String, Integer>> copies =
        SUBSCRIBED.parallelStream().map(queue -> drain(endpoint, List.of(queue))).toList();
    assertThat(copies.getFirst()).containsKeys(keys(expected, "published-"));
    assertThat(copies.getFirst().values()).as("no notification twice").containsOnly(1);
    assertThat(copies).as("the same in every queue").containsOnly(copies.getFirst());
    System.out.printf(
        "%d messages expected; found %d sent, and %d published in each queue%n",
        expected.size(), sent.size(), copies.getFirst().size());
  }

  static String[] keys(List<String> all, String start) {
    String[] keys = all.stream().filter(key -> key.startsWith(start)).toArray(String[]::new);
    assertThat(keys).isNotEmpty();
    return keys;
  }

  /** Takes all messages out of these queues and counts how often each was there. */
  static Map<String, Integer> drain(URI endpoint, List<String> names) {
    Map<String, Integer> counts = new ConcurrentHashMap<>();
    AtomicInteger emptyRounds = new AtomicInteger();
    try (SqsClient sqs = SdkClient.of(endpoint)) {
      await("queues are empty")
          .atMost(Duration.ofMinutes(3))
          .until(() -> {
            long found = names.stream().mapToLong(name -> drainOnce(sqs, name, counts)).sum();
            // A dead letter on its way is in neither queue.
            return emptyRounds.updateAndGet(rounds -> found == 0 ? rounds + 1 : 0) >= EMPTY_ROUNDS;
          });
    }
    return counts;
  }

  /** How many are left, or were a moment ago. */
  private static long drainOnce(SqsClient sqs, String name, Map<String, Integer> counts) {
    String url = sqs.getQueueUrl(r -> r.queueName(name)).queueUrl();
    long found = 0;
    List<Message> messages = receive(sqs, url);
    while (!messages.isEmpty()) {
      messages.forEach(message -> counts.merge(message.body(), 1, Integer::sum));
      delete(sqs, url, messages);
      found += messages.size();
      messages = receive(sqs, url);
    }
    return found
        + sqs
            .getQueueAttributes(r -> r.queueUrl(url).attributeNames(QueueAttributeName.ALL))
            .attributes()
            .entrySet()
            .stream()
            .filter(each -> each.getKey().toString().startsWith("ApproximateNumberOfMessages"))
            .mapToLong(each -> Long.parseLong(each.getValue()))
            .sum();
  }

  private static void delete(SqsClient sqs, String url, List<Message> messages) {
    List<DeleteMessageBatchRequestEntry> entries =
        messages.stream()
            .map(message ->
                DeleteMessageBatchRequestEntry.builder()
                    .id(message.messageId())
                    .receiptHandle(message.receiptHandle())
                    .build())
            .toList();
    assertThat(sqs.deleteMessageBatch(r -> r.queueUrl(url).entries(entries)).failed()).isEmpty();
  }

  private static List<Message> receive(SqsClient sqs, String url) {
    return sqs.receiveMessage(r -> r.queueUrl(url).maxNumberOfMessages(10)).messages();
  }
}
