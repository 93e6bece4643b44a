package io.tern.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** The applications of an account with 40 queues, which work while it moves, and what they saw. */
final class Team implements AutoCloseable {
  private static final List<String> STANDARD =
      IntStream.range(0, 30).mapToObj(i -> "orders-" + i).toList();
  private static final List<String> FIFO =
      IntStream.range(0, 8).mapToObj(i -> "steps-" + i + ".fifo").toList();
  private static final List<String> QUEUES =
      Stream.concat(STANDARD.stream(), FIFO.stream()).toList();

  /** These get their messages from a topic, whose filters tell them apart. */
  private static final List<String> SUBSCRIBED = STANDARD.subList(0, 2);

  private static final int BACKLOG = 15;
  private static final int GROUPS = 3;

  /** Where the applications of one type of queue work. The producers pause if they have no site. */
  private record Deployment(@Nullable TeamSite producers, List<TeamSite> consumers) {}

  final String account;

  /** The bodies by queue and group. */
  private final Map<String, List<String>> sent = new TreeMap<>();

  private final Map<String, List<String>> received = new TreeMap<>();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> work;
  private final AtomicInteger steps = new AtomicInteger();
  private Deployment standard;
  private Deployment fifo;
  private int messages;

  /** Begins with dead letters in two shared queues, and a backlog in each FIFO queue. */
  Team(String account, TeamSite site) {
    this.account = account;
    site.define(account, definitions());
    for (String queue : List.of(STANDARD.get(2), STANDARD.get(3), FIFO.get(0), FIFO.get(1))) {
      send(site, queue, "dead");
      site.fail(account, queue);
    }
    for (int i = 0; i < BACKLOG; i++) {
      for (String queue : FIFO) {
        send(site, queue, "g" + i % GROUPS);
      }
    }
    standard = new Deployment(site, List.of(site));
    fifo = new Deployment(site, List.of());
    work = thread.scheduleWithFixedDelay(this::step, 0, 5, TimeUnit.MILLISECONDS);
  }

  private static String definitions() {
    StringBuilder yaml = new StringBuilder("queues:\n  failed: {}\n  failed.fifo: {}\n");
    for (String queue : QUEUES) {
      String deadLetters = FIFO.contains(queue) ? "failed.fifo" : "failed";
      yaml.append(
          "  %s: {deadLetters: {queue: %s, maxReceives: 4}}%n".formatted(queue, deadLetters));
    }
    yaml.append("topics:\n  events:\n    subscriptions:\n");
    for (String queue : SUBSCRIBED) {
      yaml.append(
          "    - {queue: %1$s, attributes: {RawMessageDelivery: true, FilterPolicy: '{\"to\": [\"%1$s\"]}'}}%n"
              .formatted(queue));
    }
    return yaml.toString();
  }

  synchronized void deployStandard(@Nullable TeamSite producers, TeamSite... consumers) {
    standard = new Deployment(producers, List.of(consumers));
  }

  synchronized void deployFifo(@Nullable TeamSite producers, TeamSite... consumers) {
    fifo = new Deployment(producers, List.of(consumers));
  }

  /** Waits until the applications of every queue have had a turn. */
  void awaitRound() {
    int end = steps.get() + QUEUES.size();
    await().atMost(Site.WITHIN).failFast(this::requireWork).until(() -> steps.get() >= end);
  }

  /**
   * Every queue gave out exactly what was sent to it, and a FIFO queue each group once and in
   * order.
   */
  void awaitEverything() {
    await().atMost(Site.WITHIN).failFast(this::requireWork).untilAsserted(this::compare);
  }

  private synchronized void compare() {
    assertThat(received.keySet()).isEqualTo(sent.keySet());
    received.forEach((place, bodies) -> {
      if (place.contains(".fifo")) {
        assertThat(bodies).as(place).isEqualTo(sent.get(place));
      } else {
        assertThat(bodies).as(place).hasSameElementsAs(sent.get(place));
      }
    });
    System.out.printf(
        "account %s: %d messages sent, %d received%n",
        account, messages, received.values().stream().mapToInt(List::size).sum());
  }

  private void requireWork() {
    if (work.isDone()) {
      throw new AssertionError("an application of " + account + " failed", work.exceptionNow());
    }
  }

  private synchronized void step() {
    String queue = QUEUES.get(steps.get() % QUEUES.size());
    Deployment now = FIFO.contains(queue) ? fifo : standard;
    if (now.producers() != null) {
      send(now.producers(), queue, "g" + messages % GROUPS);
    }
    for (TeamSite site : now.consumers()) {
      SqsClient sqs = site.sqs(account);
      List<Message> batch =
          sqs.receiveMessage(r -> r.queueUrl(queue).maxNumberOfMessages(10)).messages();
      batch.forEach(message -> record(received, queue, message.body()));
      var _ = Site.delete(sqs, queue, batch);
    }
    steps.incrementAndGet();
  }

  private void send(TeamSite site, String queue, String group) {
    String body = group + " " + account + " " + messages++;
    if (SUBSCRIBED.contains(queue)) {
      MessageAttributeValue to =
          MessageAttributeValue.builder().dataType("String").stringValue(queue).build();
      site.sns(account)
          .publish(r ->
              r.topicArn("arn:aws:sns:us-east-1:" + account + ":events")
                  .message(body)
                  .messageAttributes(Map.of("to", to)));
    } else {
      boolean isFifo = FIFO.contains(queue);
      site.sqs(account)
          .sendMessage(r ->
              r.queueUrl(queue)
                  .messageBody(body)
                  .messageGroupId(isFifo ? group : null)
                  .messageDeduplicationId(isFifo ? "m" + messages : null));
    }
    record(sent, queue, body);
  }

  private static void record(Map<String, List<String>> all, String queue, String body) {
    all.computeIfAbsent(queue + " " + body.substring(0, body.indexOf(' ')), _ -> new ArrayList<>())
        .add(body);
  }

  @Override
  public void close() {
    thread.close();
  }
}
