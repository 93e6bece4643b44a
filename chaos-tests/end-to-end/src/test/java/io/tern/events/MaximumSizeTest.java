package io.tern.events;

import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.LargestBacklogsTest.topicWithQueue;
import static io.tern.events.LargestBacklogsTest.untilRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.SdkClient;
import io.tern.chaos.SnsSdkClient;
import io.tern.chaos.TernCluster;
import io.tern.commandline.Tern;
import io.tern.conformance.ClosedRun;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A queue or an account at its maximum size refuses new messages, and loses none. */
@Tag("system")
class MaximumSizeTest {
  private static final String FULL = "the queue full: it has reached its maximum size";
  private static final String FIFO = "full.fifo";

  @TempDir Path folder;

  @Test
  void aFullQueueRefusesSendsAndPublishesWhileEventsWaitAndAlarmsArrive() {
    try (TernCluster cluster = TernCluster.start(ClusterSpec.ofNodes("maximum", 1));
        SqsClient sqs = SdkClient.of(endpoint(cluster));
        SnsClient sns = SnsSdkClient.once(endpoint(cluster));
        EventClients aws = EventClients.of(endpoint(cluster), AwsClients.key("test"));
        CloudWatchClient watch = AwsClients.client(CloudWatchClient.builder(), endpoint(cluster))) {
      String topic = topicWithQueue(sqs, sns, "full");
      assertThatThrownBy(() -> tag(sqs, "tern:max-bytes", "1GB"))
          .hasMessageContaining("whole number");
      tag(sqs, "tern:max-messages", "2");
      send(sqs, "full");
      send(sqs, "full");
      assertThatThrownBy(() -> send(sqs, "full")).hasMessageContaining(FULL);
      await().atMost(WITHIN).until(() -> cluster.node(0).metrics().contains("queue_maximum"));
      assertThatThrownBy(() -> sns.publish(r -> r.topicArn(topic).message("a")))
          .hasMessageContaining(FULL);

      String filtered = sns.createTopic(r -> r.name("filtered")).topicArn();
      sns.subscribe(r ->
          r.topicArn(filtered)
              .protocol("sqs")
              .endpoint(EventClients.arn("sqs", "full"))
              .attributes(Map.of("FilterPolicy", "{\"a\": [1]}")));
      sns.publish(r -> r.topicArn(filtered).message("matches nothing"));
      aws.rule("till", t -> t.arn(EventClients.arn("sqs", "full")));
      aws.put("till", "{}");
      assertThat(visible(sqs)).isEqualTo(2);
      watch.putMetricAlarm(
          AlarmClients.onAny(AlarmClients.metric("shop", "Errors", "Till", "a"))
              .alarmName("a")
              .alarmActions(topic)
              .build());
      watch.setAlarmState(r -> r.alarmName("a").stateValue("ALARM").stateReason("test"));
      await().atMost(WITHIN).until(() -> visible(sqs) == 3);

      sqs.purgeQueue(r -> r.queueUrl("full"));
      send(sqs, "full");
      await("the event").atMost(WITHIN).until(() -> visible(sqs) == 2);
    }
  }

  @Test
  void theSizeIsTrueWhileOtherMessagesPassAndARepetitionSucceedsAtTheLimit() {
    try (TernCluster cluster =
            TernCluster.start(ClusterSpec.ofNodes("true-size", 1).withFlags("--test-mode"));
        SqsClient sqs = SdkClient.of(endpoint(cluster));
        SnsClient sns = SnsSdkClient.once(endpoint(cluster))) {
      sqs.createQueue(r ->
          r.queueName(FIFO)
              .attributesWithStrings(Map.of("FifoQueue", "true", "VisibilityTimeout", "3600"))
              .tags(Map.of("tern:max-bytes", "1000000")));
      String first = sendInOrder(sqs, "locked", "first", 1);
      assertThat(sqs.receiveMessage(r -> r.queueUrl(FIFO)).messages()).hasSize(1);
      String topic =
          sns.createTopic(r -> r.name(FIFO).attributes(Map.of("FifoTopic", "true"))).topicArn();
      sns.subscribe(r -> r.topicArn(topic).protocol("sqs").endpoint(EventClients.arn("sqs", FIFO)));
      String published = publishInOrder(sns, topic, "published");
      for (int i = 0; i < 50; i++) {
        sendInOrder(sqs, "locked", "small-" + i, 1);
      }
      for (int i = 0; i < 30; i++) {
        passThrough(sqs, "large-" + i, 100_000);
      }
      for (int i = 0; i < 10; i++) {
        for (int j = 0; j < 10; j++) {
          passThrough(sqs, i + "-" + j, 1);
        }
        sendInOrder(sqs, "locked", "stays-" + i, 100_000);
      }

      assertThatThrownBy(() -> sendInOrder(sqs, "other", "one-more", 1))
          .hasMessageContaining("it has reached its maximum size");
      assertThat(sendInOrder(sqs, "locked", "first", 1)).isEqualTo(first);
      await().atMost(WITHIN).until(() -> cluster.node(0).metrics().contains("queue_maximum"));
      assertThatThrownBy(() -> publishInOrder(sns, topic, "one-more"))
          .hasMessageContaining("it has reached its maximum size");
      assertThat(publishInOrder(sns, topic, "published")).isEqualTo(published);
    }
  }

  private static String publishInOrder(SnsClient sns, String topic, String id) {
    return sns.publish(
            r -> r.topicArn(topic).message("a").messageGroupId("locked").messageDeduplicationId(id))
        .messageId();
  }

  private static void passThrough(SqsClient sqs, String id, int bytes) {
    sendInOrder(sqs, "passing", id, bytes);
    String receipt =
        sqs.receiveMessage(r -> r.queueUrl(FIFO)).messages().getFirst().receiptHandle();
    sqs.deleteMessage(r -> r.queueUrl(FIFO).receiptHandle(receipt));
  }

  @CanIgnoreReturnValue
  private static String sendInOrder(SqsClient sqs, String group, String id, int bytes) {
    return sqs.sendMessage(r ->
            r.queueUrl(FIFO)
                .messageBody("a".repeat(bytes))
                .messageGroupId(group)
                .messageDeduplicationId(id))
        .messageId();
  }

  @Test
  @Tag("limits")
  void limitsHoldAcrossNodesAndAccounts() throws IOException {
    try (TernCluster cluster = ClosedRun.startClosed(ClusterSpec.ofNodes("maximums", 3));
        SqsClient sqs = SdkClient.patient(endpoint(cluster));
        SnsClient sns = SnsSdkClient.once(endpoint(cluster));
        SqsClient partnerSqs =
            AwsClients.client(SqsClient.builder(), endpoint(cluster), AwsClients.key("partner"));
        SnsClient partnerSns =
            AwsClients.client(SnsClient.builder(), endpoint(cluster), AwsClients.key("partner"))) {
      declareAccounts(cluster);
      sqs.createQueue(
          r -> r.queueName("full").attributesWithStrings(Map.of("TernPartitions", "3")));
      String topic = topicWithQueue(sqs, sns, "full");
      sns.addPermission(r ->
          r.topicArn(topic).label("partner").awsAccountIds("111111111111").actionNames("Publish"));
      tag(sqs, "tern:max-bytes", "20000");
      AtomicInteger acknowledged = new AtomicInteger();
      untilRefused(
          () -> {
            sns.publish(r -> r.topicArn(topic).message("a".repeat(1_000)));
            acknowledged.incrementAndGet();
          },
          FULL);
      await().atMost(WITHIN).until(() -> visible(sqs) == acknowledged.get());
      untilRefused(
          () -> partnerSns.publish(r -> r.topicArn(topic).message("a")),
          "for this topic or a subscriber: it has reached");

      for (String queue : List.of("one", "two")) {
        partnerSqs.createQueue(r -> r.queueName(queue));
        untilRefused(() -> send(partnerSqs, queue), "its account has reached its maximum size");
      }
      sqs.createQueue(r -> r.queueName("other"));
      send(sqs, "other");
      List.of("one", "two").forEach(queue -> partnerSqs.purgeQueue(r -> r.queueUrl(queue)));
      await().atMost(WITHIN).ignoreExceptions().untilAsserted(() -> send(partnerSqs, "two"));
    }
  }

  private void declareAccounts(TernCluster cluster) throws IOException {
    Files.writeString(folder.resolve("secret"), "partner");
    Path file =
        Files.writeString(
            folder.resolve("access.yaml"),
            """
            format: tern
            access:
              accounts:
                "000000000000": {maxBytes: 9000000000}
                "111111111111":
                  maxBytes: 12345
                  users:
                    partner: {policies: [TernFullAccess], keys: [{id: partner, secretFile: secret}]}
            """);
    Tern tern =
        new Tern(
            Map.of(
                "TERN_ENDPOINT",
                cluster.grpcTargets().getFirst(),
                "AWS_ACCESS_KEY_ID",
                ClosedRun.OWNER,
                "AWS_SECRET_ACCESS_KEY",
                ClosedRun.OWNER));
    tern.run("access", "apply", file.toString()).done();
    assertThat(tern.run("access", "export").out()).contains("maxBytes", "12345", "9000000000");
  }

  private static URI endpoint(TernCluster cluster) {
    return cluster.endpoints().getFirst();
  }

  private static void tag(SqsClient sqs, String key, String value) {
    sqs.tagQueue(r -> r.queueUrl("full").tags(Map.of(key, value)));
  }

  private static void send(SqsClient sqs, String queue) {
    sqs.sendMessage(r -> r.queueUrl(queue).messageBody("a".repeat(1_000)));
  }

  private static int visible(SqsClient sqs) {
    return Integer.parseInt(
        sqs.getQueueAttributes(r -> r.queueUrl("full").attributeNamesWithStrings("All"))
            .attributesAsStrings()
            .get("ApproximateNumberOfMessages"));
  }
}
