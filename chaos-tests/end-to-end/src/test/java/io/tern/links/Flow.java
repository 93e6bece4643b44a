package io.tern.links;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.sns.model.PublishBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** Numbered messages on their way over one link, and the verdict on what arrived. */
final class Flow {
  private static final int GROUPS = 40;
  private static final int BATCH = 10;

  /** Sends a batch of numbers, and returns whether all of them were acknowledged. */
  interface Sender {
    boolean send(List<Integer> numbers, IntFunction<String> body);
  }

  final String link;
  private final boolean isFifo;
  private final Sender sender;
  private final Site target;
  private final String targetUrl;
  private final Set<Integer> arrived = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> bySequenceNumber = new ConcurrentSkipListMap<>();
  private final AtomicInteger receives = new AtomicInteger();
  private volatile int sent;
  private String padding = "tea ".repeat(25);

  Flow(String link, Sender sender, Site target, String targetUrl) {
    this.link = link;
    this.isFifo = targetUrl.endsWith(".fifo");
    this.sender = sender;
    this.target = target;
    this.targetUrl = targetUrl;
  }

  static Sender toQueue(Site site, String url) {
    boolean isFifo = url.endsWith(".fifo");
    return (numbers, body) -> {
      List<SendMessageBatchRequestEntry> entries =
          numbers.stream()
              .map(number ->
                  SendMessageBatchRequestEntry.builder()
                      .id("m" + number)
                      .messageBody(body.apply(number))
                      .messageGroupId(isFifo ? group(number) : null)
                      .messageDeduplicationId(isFifo ? "m" + number : null)
                      .build())
              .toList();
      return site.anySqs(sqs -> sqs.sendMessageBatch(r -> r.queueUrl(url).entries(entries)))
          .failed()
          .isEmpty();
    };
  }

  static Sender toTopic(Site site, String arn) {
    boolean isFifo = arn.endsWith(".fifo");
    return (numbers, body) -> {
      List<PublishBatchRequestEntry> entries =
          numbers.stream()
              .map(number ->
                  PublishBatchRequestEntry.builder()
                      .id("m" + number)
                      .message(body.apply(number))
                      .messageGroupId(isFifo ? group(number) : null)
                      .messageDeduplicationId(isFifo ? "m" + number : null)
                      .build())
              .toList();
      return site.anySns(
              sns -> sns.publishBatch(r -> r.topicArn(arn).publishBatchRequestEntries(entries)))
          .failed()
          .isEmpty();
    };
  }

  /** Gives every body about so many bytes. */
  Flow withBodies(int bytes) {
    padding = "tea ".repeat(bytes / 4);
    return this;
  }

  private String body(int number) {
    return number + " " + padding;
  }

  /** The messages of a batch are in different groups, so repeating it cannot reorder them. */
  private static String group(int number) {
    return "g" + number % GROUPS;
  }

  /** Sends until so many have been acknowledged in all. One thread at a time. */
  void sendUpTo(int total) {
    while (sent < total) {
      int end = Math.min(total, sent + BATCH);
      if (sender.send(IntStream.range(sent, end).boxed().toList(), this::body)) {
        sent = end;
      }
    }
  }

  /** Receives and deletes once; returns whether there was anything. */
  boolean consume() {
    List<Message> messages = target.anySqs(sqs -> Site.receive(sqs, targetUrl));
    for (Message message : messages) {
      int number = Integer.parseInt(message.body().split(" ", 2)[0]);
      assertThat(message.body()).isEqualTo(body(number));
      if (isFifo) {
        assertThat(message.attributesAsStrings()).containsEntry("MessageGroupId", group(number));
        bySequenceNumber.put(message.attributesAsStrings().get("SequenceNumber"), number);
      }
      receives.incrementAndGet();
      arrived.add(number);
    }
    return target.anySqs(sqs -> Site.delete(sqs, targetUrl, messages)) > 0;
  }

  int sent() {
    return sent;
  }

  int arrived() {
    return arrived.size();
  }

  boolean isTargetEmpty() {
    return target.anySqs(sqs -> Site.count(sqs, targetUrl)) == 0;
  }

  /** Nothing is lost. A FIFO target has stored each message once, and each group in its order. */
  void check() {
    assertThat(IntStream.range(0, sent).filter(number -> !arrived.contains(number)))
        .as("lost on " + link)
        .isEmpty();
    Map<String, Integer> newest = new HashMap<>();
    for (int number : bySequenceNumber.values()) {
      Integer before = newest.put(group(number), number);
      assertThat(number)
          .as("the next of its group on " + link)
          .isEqualTo(before == null ? number % GROUPS : before + GROUPS);
    }
    System.out.printf(
        "%s: %d sent, %d arrived, %d more %s%n",
        link,
        sent,
        arrived(),
        (isFifo ? bySequenceNumber.size() : receives.get()) - arrived(),
        isFifo ? "stored" : "received");
  }
}
