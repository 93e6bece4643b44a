package io.tern.events;

import static io.tern.events.EventClients.WITHIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.Backlog;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.SdkClient;
import io.tern.chaos.SmallDisk;
import io.tern.chaos.SnsSdkClient;
import io.tern.chaos.TernCluster;
import io.tern.client.TernClient;
import io.tern.commandline.Tern;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.User;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A node that runs short of disk space or memory stops only what makes it worse. */
@Tag("limits")
class LargestBacklogsTest {
  @Test
  void theLargestQueueAndTopicAreThrottledAndNamedWhileOthersWork() throws IOException {
    try (TernCluster cluster = TernCluster.prepare(ClusterSpec.ofNodes("short-disk", 1))) {
      Optional<SmallDisk> mounted =
          SmallDisk.under(Files.createDirectories(cluster.dataOf(cluster.node(0))), 1_200L << 20);
      assumeTrue(mounted.isPresent(), "file systems can be mounted here");
      try (SmallDisk _ = mounted.get();
          SqsClient sqs = SdkClient.of(cluster.endpoints().getFirst());
          SnsClient sns = SnsSdkClient.once(cluster.endpoints().getFirst())) {
        cluster.node(0).start();
        cluster.node(0).awaitReady();
        String toLarge = topicWithQueue(sqs, sns, "large");
        String toSmall = topicWithQueue(sqs, sns, "small");
        String toUnread = topicWithQueue(sqs, sns, "unread");
        untilRefused(() -> Backlog.sendMegabyte(sqs, "large"), "the queue large: it is among");
        untilRefused(
            () -> sns.publish(r -> r.topicArn(toUnread).message(Backlog.body() + Backlog.body())),
            "the topic unread: it is among");
        untilRefused(() -> sns.publish(r -> r.topicArn(toLarge).message("a")), "the queue large");
        sqs.sendMessage(r -> r.queueUrl("small").messageBody("a"));
        sns.publish(r -> r.topicArn(toSmall).message("a"));
        Tern tern = Tern.inProcess(cluster.grpcTargets().getFirst());
        await()
            .atMost(WITHIN)
            .untilAsserted(() ->
                assertThat(tern.run("overview").out()).contains("throttled for the queue large"));

        sqs.purgeQueue(r -> r.queueUrl("large"));
        await()
            .atMost(WITHIN)
            .ignoreExceptions()
            .untilAsserted(() -> sns.publish(r -> r.topicArn(toLarge).message("a")));
        cluster.node(0).kill();
      }
    }
  }

  @Test
  void fullMemoryAdmitsRemediesAndPlainMessages() {
    try (TernCluster cluster =
            TernCluster.start(ClusterSpec.ofNodes("short-memory", 1).heap("256m"));
        SqsClient sqs = SdkClient.of(cluster.endpoints().getFirst());
        SnsClient sns = SnsSdkClient.once(cluster.endpoints().getFirst());
        TernClient tern = TernClient.builder().endpoints(cluster.grpcTargets()).build()) {
      String topic = topicWithQueue(sqs, sns, "orders");
      String filtered = sns.createTopic(r -> r.name("filtered")).topicArn();
      untilRefused(
          () ->
              sns.subscribe(r ->
                  r.topicArn(filtered)
                      .protocol("sqs")
                      .endpoint(EventClients.arn("sqs", UUID.randomUUID().toString()))
                      .attributes(
                          Map.of("FilterPolicy", "{\"a\": [\"" + "x".repeat(100_000) + "\"]}"))),
          "memory of the node is full");

      sqs.setQueueAttributes(
          r -> r.queueUrl("orders").attributesWithStrings(Map.of("MessageRetentionPeriod", "60")));
      for (boolean disabled : List.of(false, true)) {
        Declaration.Builder access =
            Declaration.newBuilder()
                .addUsers(User.newBuilder().setName("anna"))
                .addKeys(
                    AccessKey.newBuilder()
                        .setId("anna")
                        .setUser("anna")
                        .setSecret("anna")
                        .setDisabled(disabled));
        tern.call(
            AccessGrpc.getApplyAccessMethod(),
            ApplyAccessRequest.newBuilder().setDeclaration(access).build());
      }
      sqs.sendMessage(r -> r.queueUrl("orders").messageBody("a"));
      sns.publish(r -> r.topicArn(topic).message("a"));
      assertThatThrownBy(() -> sqs.createQueue(r -> r.queueName("new")))
          .hasMessageContaining("memory of the node is full");
    }
  }

  static String topicWithQueue(SqsClient sqs, SnsClient sns, String name) {
    sqs.createQueue(r -> r.queueName(name));
    String topic = sns.createTopic(r -> r.name(name)).topicArn();
    sns.subscribe(r -> r.topicArn(topic).protocol("sqs").endpoint(EventClients.arn("sqs", name)));
    return topic;
  }

  static void untilRefused(Runnable call, String message) {
    assertThatThrownBy(() -> IntStream.range(0, 20_000).forEach(_ -> call.run()))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            AwsServiceException.class,
            refused -> assertThat(refused.isThrottlingException()).isTrue());
  }
}
