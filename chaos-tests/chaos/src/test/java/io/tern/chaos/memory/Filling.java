package io.tern.chaos.memory;

import io.tern.chaos.SdkClient;
import io.tern.chaos.SnsSdkClient;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/**
 * Clients that make a cluster hold as much as they can of every kind of thing, as fast as they can,
 * and remember what was acknowledged. Nobody takes anything away.
 */
final class Filling {
  static final String IN_ORDER = "in-order.fifo";
  static final String PLAIN = "plain";

  /** The kinds that take heap, so that a full node must refuse them. */
  static final List<String> DEFINITIONS = List.of("queues", "subscriptions", "platform endpoints");

  private static final int BATCH = 10;
  private static final String LONG = "x".repeat(100);

  /** One call that adds something; its number makes it another thing than all before. */
  private interface Step {
    int add(SqsClient sqs, SnsClient sns, long number);
  }

  private record Kind(String name, Step step) {}

  private final List<URI> endpoints;
  private final Refusals refusals = new Refusals();
  private final Map<String, AtomicLong> added = new ConcurrentHashMap<>();
  private final List<Kind> kinds = new ArrayList<>();

  /** Makes the queues and topics that the kinds need. */
  Filling(List<URI> endpoints) {
    this.endpoints = endpoints;
    try (SqsClient sqs = SdkClient.usual(endpoints.getFirst());
        SnsClient sns = SnsSdkClient.of(endpoints.getFirst())) {
      messages(sqs);
      deadLetters(sqs);
      definitions(sns);
    }
  }

  private void messages(SqsClient sqs) {
    String fifo = create(sqs, IN_ORDER, Map.of(QueueAttributeName.FIFO_QUEUE, "true"));
    String plain = create(sqs, PLAIN, Map.of());
    String flight = create(sqs, "in-flight", Map.of());
    String delayed = create(sqs, "delayed", Map.of(QueueAttributeName.DELAY_SECONDS, "900"));
    kinds.add(new Kind("sends in order", (s, _, number) -> send(s, fifo, number, true)));
    kinds.add(new Kind("sends", (s, _, number) -> send(s, plain, number, false)));
    kinds.add(new Kind("delayed messages", (s, _, number) -> send(s, delayed, number, false)));
    kinds.add(
        new Kind(
            "messages in flight",
            (s, _, number) -> {
              int sent = send(s, flight, number, false);
              s.receiveMessage(
                  r -> r.queueUrl(flight).maxNumberOfMessages(BATCH).visibilityTimeout(43_200));
              return sent;
            }));
  }

  private void deadLetters(SqsClient sqs) {
    String dead = create(sqs, "dead", Map.of());
    String arn =
        sqs.getQueueAttributes(r -> r.queueUrl(dead).attributeNames(QueueAttributeName.QUEUE_ARN))
            .attributes()
            .get(QueueAttributeName.QUEUE_ARN);
    String policy = "{\"deadLetterTargetArn\":\"" + arn + "\",\"maxReceiveCount\":\"1\"}";
    String failing =
        create(
            sqs,
            "failing",
            Map.of(
                QueueAttributeName.REDRIVE_POLICY,
                policy,
                QueueAttributeName.VISIBILITY_TIMEOUT,
                "0"));
    kinds.add(
        new Kind(
            "dead letters",
            (s, _, number) -> {
              int sent = send(s, failing, number, false);
              s.receiveMessage(r -> r.queueUrl(failing).maxNumberOfMessages(BATCH));
              s.receiveMessage(r -> r.queueUrl(failing).maxNumberOfMessages(BATCH));
              return sent;
            }));
  }

  private void definitions(SnsClient sns) {
    String application =
        sns.createPlatformApplication(
                r -> r.name("app").platform("GCM").attributes(Map.of("PlatformCredential", "key")))
            .platformApplicationArn();
    kinds.add(
        new Kind(
            "queues",
            (s, _, number) -> {
              s.createQueue(r -> r.queueName("queue-" + number).tags(Map.of("of", LONG)));
              return 1;
            }));
    String filter = "{\"of\": [\"" + LONG.repeat(1_000) + "\"]}";
    kinds.add(
        new Kind(
            "subscriptions",
            (_, n, number) -> {
              // A topic has a limited number of filters.
              String arn = n.createTopic(r -> r.name("news-" + number / 100)).topicArn();
              n.subscribe(r ->
                  r.topicArn(arn)
                      .protocol("sqs")
                      .endpoint("arn:aws:sqs:us-east-1:000000000000:" + PLAIN + number)
                      .attributes(Map.of("FilterPolicy", filter)));
              return 1;
            }));
    kinds.add(
        new Kind(
            "platform endpoints",
            (_, n, number) -> {
              n.createPlatformEndpoint(r ->
                  r.platformApplicationArn(application)
                      .token("token-" + number)
                      .customUserData(LONG.repeat(20)));
              return 1;
            }));
    String silent = sns.createTopic(r -> r.name("silent")).topicArn();
    // Confirmed at once, and its gateway is nowhere.
    sns.subscribe(r -> r.topicArn(silent).protocol("sms").endpoint("+15550100"));
    kinds.add(
        new Kind(
            "what waits for endpoints",
            (_, n, _) -> {
              n.publish(r -> r.topicArn(silent).message(LONG));
              return 1;
            }));
  }

  private static String create(
      SqsClient sqs, String name, Map<QueueAttributeName, String> attributes) {
    return sqs.createQueue(r -> r.queueName(name).attributes(attributes)).queueUrl();
  }

  private static int send(SqsClient sqs, String url, long number, boolean inOrder) {
    List<SendMessageBatchRequestEntry> entries = new ArrayList<>(BATCH);
    for (int i = 0; i < BATCH; i++) {
      String id = number + "-" + i;
      SendMessageBatchRequestEntry.Builder entry =
          SendMessageBatchRequestEntry.builder().id(id).messageBody(id);
      if (inOrder) {
        entry.messageGroupId(LONG + id).messageDeduplicationId(id);
      }
      entries.add(entry.build());
    }
    return sqs.sendMessageBatch(r -> r.queueUrl(url).entries(entries)).successful().size();
  }

  /** Adds of every kind until each kind of definition was refused. */
  void untilFull(long mostMillis) throws InterruptedException {
    run(mostMillis, () -> refusals.retryable().keySet().containsAll(DEFINITIONS));
  }

  /** Adds of every kind for so long, whatever is refused. */
  void run(long millis) throws InterruptedException {
    run(millis, () -> false);
  }

  private void run(long millis, BooleanSupplier isEnough) throws InterruptedException {
    long endNanos = System.nanoTime() + millis * 1_000_000;
    BooleanSupplier goesOn = () -> System.nanoTime() < endNanos && !isEnough.getAsBoolean();
    List<Thread> threads = new ArrayList<>();
    for (Kind kind : kinds) {
      threads.add(Thread.ofPlatform().name(kind.name()).start(() -> fill(kind, goesOn)));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private void fill(Kind kind, BooleanSupplier goesOn) {
    AtomicLong count = added.computeIfAbsent(kind.name(), _ -> new AtomicLong());
    URI endpoint = endpoints.get(kinds.indexOf(kind) % endpoints.size());
    try (SqsClient sqs = SdkClient.of(endpoint);
        SnsClient sns = SnsSdkClient.of(endpoint)) {
      for (long number = 1; goesOn.getAsBoolean(); number++) {
        try {
          count.addAndGet(kind.step().add(sqs, sns, number));
        } catch (SdkException refused) {
          refusals.count(kind.name(), refused);
        }
      }
    }
  }

  /** What was acknowledged of a kind. */
  long added(String kind) {
    AtomicLong count = added.get(kind);
    return count == null ? 0 : count.get();
  }

  Map<String, AtomicLong> added() {
    return added;
  }

  Refusals refusals() {
    return refusals;
  }

  /** Frees the memory of the subscriptions, whose filters take the most. */
  static void deleteTopics(URI endpoint) {
    try (SnsClient sns = SnsSdkClient.of(endpoint)) {
      sns.listTopicsPaginator()
          .topics()
          .forEach(topic -> sns.deleteTopic(r -> r.topicArn(topic.topicArn())));
    }
  }

  /** Receives and deletes everything of a queue until so many are gone, or none is there. */
  static long consume(URI endpoint, String queue, long most) {
    long gone = 0;
    try (SqsClient sqs = SdkClient.usual(endpoint)) {
      String url = sqs.getQueueUrl(r -> r.queueName(queue)).queueUrl();
      while (gone < most) {
        List<Message> messages =
            sqs.receiveMessage(r -> r.queueUrl(url).maxNumberOfMessages(BATCH).waitTimeSeconds(1))
                .messages();
        if (messages.isEmpty()) {
          break;
        }
        for (Message message : messages) {
          sqs.deleteMessage(r -> r.queueUrl(url).receiptHandle(message.receiptHandle()));
        }
        gone += messages.size();
      }
    }
    return gone;
  }
}
