package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import io.tern.conformance.ClosedRun;
import io.tern.recording.RecordingServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** The commands of whoever is on call, each with its edges, on one node. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QueueControlsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final TernCluster cluster =
      ClosedRun.startEncrypted(
          ClusterSpec.ofNodes("queue-controls", 1).partitions(3).relaxed().deliversToLoopback());
  private final SqsClient sqs =
      AwsClients.client(SqsClient.builder(), cluster.endpoints().getFirst());
  private final SnsClient sns =
      AwsClients.client(SnsClient.builder(), cluster.endpoints().getFirst());
  private final Tern tern = Tern.inProcess(cluster.grpcTargets().getFirst());

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void aPauseEndsByItselfAndWakesWhoeverWaits() {
    String url = queue("timed", 1, "--partitions=2");
    assertThat(done("queue pause timed")).contains("paused until it is resumed");
    assertThat(receive(url, 1)).isEmpty();
    assertThat(done("queue describe timed")).contains("The queue is paused");
    assertThat(done("queue peek timed")).contains("customer");
    assertThat(
            sqs.getQueueAttributes(r -> r.queueUrl(url).attributeNamesWithStrings("All"))
                .attributesAsStrings()
                .keySet())
        .noneMatch(name -> name.contains("Pause"));

    done("queue pause timed --for 1s");

    await().atMost(PATIENCE).until(() -> !receive(url, 20).isEmpty());
    assertThat(done("queue resume timed")).contains("was not paused");
    assertThat(run("queue pause timed --for 15d").err()).contains("14 days");
  }

  @Test
  void aBackoffHidesAMessageLongerWithEachReceive() {
    String url = queue("backoff", 1);
    assertThatThrownBy(
            () -> sqs.tagQueue(r -> r.queueUrl(url).tags(Map.of("tern:retry-backoff", "1h..1m"))))
        .hasMessageContaining("10s..15m");
    sqs.tagQueue(r -> r.queueUrl(url).tags(Map.of("tern:retry-backoff", "2h..5h")));

    for (long hours : List.of(2, 4, 5)) {
      Message message = receive(url, 20).getFirst();
      assertThat(json("queue peek backoff").findValue("hiddenMillis").asLong())
          .isBetween(
              Duration.ofHours(hours - 1).toMillis() + 1, Duration.ofHours(hours).toMillis());
      sqs.changeMessageVisibility(
          r -> r.queueUrl(url).receiptHandle(message.receiptHandle()).visibilityTimeout(0));
    }
  }

  @Test
  void aFilterMovesAndDeletesInAllPartsOfAQueue() {
    queue("set-aside", 0, "--partitions=2");
    queue("spread", 1_000, "--partitions=3", "--dead-letter-queue=set-aside", "--max-receives=5");

    assertThat(done("queue move-messages spread --to set-aside --where customer=3"))
        .startsWith("moved 250 ");
    assertThat(done("queue delete-messages spread --where customer=1 --dry-run"))
        .startsWith("250 of 750 ");
    assertThat(done("queue delete-messages spread --where customer=1")).startsWith("deleted 250 ");
    assertThat(done("queue delete-messages spread --until 1d")).startsWith("deleted 0 ");
    awaitMessages("set-aside", 250);

    done("queue send set-aside {\"customer\":3}");
    assertThat(run("queue redrive set-aside --where customer=3").err())
        .contains("moved 250 ", "skipped 1 ");
    awaitMessages("spread", 750);
    assertThat(tern.run("queue", "delete-messages", "spread", "--where", "a = 1 or b = 2").err())
        .contains("cannot be understood");
    assertThat(tern.run("queue", "delete-messages", "spread", "--where", " ").exit()).isEqualTo(2);
  }

  @Test
  void aMoveCanBeCancelledAndFailsWithoutItsDestination() {
    queue("slow", 1_000);
    queue("slow-target", 0);
    done("queue move-messages slow --all --to slow-target --rate 1 --no-wait");
    assertThat(done("queue redrive slow --status")).contains("still running");
    long moved = json("queue redrive slow --cancel").get("moved").asLong();
    awaitMessages("slow-target", moved);
    awaitMessages("slow", 1_000 - moved);

    done("queue move-messages slow --all --to slow-target --rate 1 --no-wait");
    done("queue delete slow-target");

    await().atMost(PATIENCE).until(() -> done("queue redrive slow --status").contains("failed"));
  }

  @Test
  void aDeletedQueueComesBackBesideItsSuccessor() {
    queue("empty", 0);
    done("queue delete empty");
    String url = queue("twice", 30, "--partitions=2", "--visibility-timeout=7m");
    String policy =
        """
        {"Statement":[{"Effect":"Deny","Principal":"*","Action":"sqs:PurgeQueue","Resource":"arn:aws:sqs:us-east-1:000000000000:twice"}]}\
        """;
    sqs.setQueueAttributes(r -> r.queueUrl(url).attributesWithStrings(Map.of("Policy", policy)));
    done("queue delete twice");
    assertThat(done("queue list")).doesNotContain("twice");
    queue("twice", 1);
    assertThat(run("queue undelete twice").err()).contains("another name");
    assertThat(run("queue undelete empty").err()).contains("only if it had messages");
    sqs.deleteQueue(r -> r.queueUrl(url));
    assertThat(run("queue undelete twice").err()).contains("Several");

    done("queue erase twice --id " + json("queue deleted").get("queues").get(0).get("id"));
    done("queue undelete twice --as again");

    awaitMessages("again", 30);
    assertThat(done("queue describe again")).containsPattern("VisibilityTimeout +7m");
    assertThat(
            sqs.getQueueAttributes(r -> r.queueUrl("again").attributeNamesWithStrings("Policy"))
                .attributesAsStrings()
                .get("Policy"))
        .contains(":again")
        .doesNotContain("twice");
    assertThat(done("queue deleted")).doesNotContain("twice");
    assertThat(done("audit --resource twice --operation Undelete"))
        .contains("as=again")
        .doesNotContain("CreateQueue");
  }

  @Test
  void theTrailNamesTheUserThatWasCreated() {
    done("user create joe");

    assertThat(done("audit --resource joe"))
        .containsOnlyOnce("ApplyAccess")
        .contains("user=created");
  }

  @Test
  void anArchivedMessageIsFoundAndNotReplayedOnceDeleted() {
    String topic =
        sns.createTopic(r ->
                r.name("ledger.fifo")
                    .attributes(
                        Map.of(
                            "FifoTopic",
                            "true",
                            "ContentBasedDeduplication",
                            "true",
                            "ArchivePolicy",
                            "{\"MessageRetentionPeriod\":1}")))
            .topicArn();
    String since =
        sns.getTopicAttributes(r -> r.topicArn(topic)).attributes().get("BeginningArchiveTime");
    for (String name : List.of("Ann", "Bob", "Cid")) {
      sns.publish(
          r -> r.topicArn(topic).messageGroupId("g").message("{\"name\":\"" + name + "\"}"));
    }
    String number = json("topic search ledger.fifo name=Bob").findValue("number").asText();

    done("topic delete-message ledger.fifo " + number);

    assertThat(done("topic search ledger.fifo"))
        .contains("Ann", "Cid", "found 2")
        .doesNotContain("Bob");
    assertThat(run("topic delete-message ledger.fifo " + number).err()).contains("no such message");
    queue("replayed.fifo", 0);
    String policy = "{\"PointType\":\"Timestamp\",\"StartingPoint\":\"" + since + "\"}";
    sns.subscribe(r ->
        r.topicArn(topic)
            .protocol("sqs")
            .endpoint("arn:aws:sqs:us-east-1:000000000000:replayed.fifo")
            .attributes(Map.of("ReplayPolicy", policy)));
    await().atMost(PATIENCE).until(() -> done("queue peek replayed.fifo").contains("Cid"));
    assertThat(done("queue peek replayed.fifo")).contains("Ann").doesNotContain("Bob");
  }

  @Test
  void aPausedSubscriptionKeepsItsDeliveries() throws Exception {
    try (RecordingServer web = RecordingServer.start()) {
      List<String> posted = new CopyOnWriteArrayList<>();
      web.handle(
          "/",
          exchange -> {
            posted.add(RecordingServer.bodyOf(exchange));
            RecordingServer.respond(exchange, 200, "");
          });
      String topic = sns.createTopic(r -> r.name("hooks")).topicArn();
      sns.subscribe(r -> r.topicArn(topic).protocol("http").endpoint(web.url() + "/hook"));
      await().atMost(PATIENCE).until(() -> !posted.isEmpty());
      String token = new ObjectMapper().readTree(posted.getFirst()).get("Token").asText();
      String arn = sns.confirmSubscription(r -> r.topicArn(topic).token(token)).subscriptionArn();
      done("subscription pause " + arn);

      sns.publish(r -> r.topicArn(topic).message("waits"));

      await()
          .atMost(PATIENCE)
          .until(() -> run("overview").out().contains("paused; a delivery expires"));
      assertThat(posted).hasSize(1);
      assertThat(done("subscription resume " + arn)).contains("is resumed");
      await().atMost(PATIENCE).until(() -> posted.getLast().contains("waits"));
    }
  }

  private String queue(String name, int messages, String... options) {
    done(("queue create " + name + " " + String.join(" ", options)).strip());
    String url = sqs.getQueueUrl(r -> r.queueName(name)).queueUrl();
    IntStream.range(0, messages)
        .mapToObj(i ->
            SendMessageBatchRequestEntry.builder()
                .id("m" + i)
                .messageBody("{\"customer\":" + i % 4 + "}")
                .build())
        .gather(Gatherers.windowFixed(10))
        .forEach(batch -> sqs.sendMessageBatch(r -> r.queueUrl(url).entries(batch)));
    return url;
  }

  private List<Message> receive(String url, int waitSeconds) {
    return sqs.receiveMessage(r -> r.queueUrl(url).waitTimeSeconds(waitSeconds)).messages();
  }

  private void awaitMessages(String queue, long count) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(done("queue describe " + queue)).containsPattern("Ready +" + count + " "));
  }

  private Outcome run(String line) {
    return tern.run(line.split(" ", -1));
  }

  private String done(String line) {
    return run(line).done().out();
  }

  private JsonNode json(String line) {
    return run(line + " --output json").done().json();
  }
}
