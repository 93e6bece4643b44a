package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.commandline.Tern;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * However a backlog goes, nine tenths of its disk space are free within two minutes, on each of
 * three nodes. The system property {@code tern.space.megabytes} sets the size of the backlog.
 */
@Tag("system")
class SpaceReturnTest {
  private static final String MEGABYTES = "tern.space.megabytes";
  private static final Duration WITHIN = Duration.ofMinutes(2);

  enum Way {
    PURGE,
    DELETION,
    EXPIRY,
    DRAIN,
    PURGE_OF_NOTIFICATIONS,
    PURGE_AND_RESTART
  }

  @Tag("limits")
  @ParameterizedTest
  @EnumSource
  void afterABacklog(Way way) {
    spaceReturns(way, Integer.getInteger(MEGABYTES, way == Way.DELETION ? 500 : 80));
  }

  private static void spaceReturns(Way way, int megabytes) {
    try (TernCluster cluster = TernCluster.start(ClusterSpec.ofNodes("space", 3).partitions(1));
        SqsClient sqs = SdkClient.patient(cluster.endpoints().getFirst())) {
      String kept = sqs.createQueue(r -> r.queueName("kept")).queueUrl();
      sqs.sendMessage(r -> r.queueUrl(kept).messageBody("stays"));
      String url = sqs.createQueue(r -> r.queueName("backlog")).queueUrl();
      List<Long> empty = usedKibibytes(cluster);
      if (way == Way.PURGE_OF_NOTIFICATIONS) {
        publish(cluster, megabytes);
      } else {
        repeat(megabytes, () -> Backlog.sendMegabyte(sqs, url));
      }
      List<Long> full =
          await("every node has the backlog")
              .atMost(WITHIN)
              .until(
                  () -> usedKibibytes(cluster),
                  used -> used.stream().allMatch(each -> each > megabytes * 950L));

      remove(way, cluster, sqs, url);

      long startNanos = System.nanoTime();
      await("space is free on every node")
          .atMost(WITHIN)
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(() -> assertNineTenthsAreFree(empty, full, usedKibibytes(cluster)));
      System.out.printf(
          "%s: KiB %s -> %s in %d s%n",
          way,
          full,
          usedKibibytes(cluster),
          Duration.ofNanos(System.nanoTime() - startNanos).toSeconds());
      assertThat(sqs.receiveMessage(r -> r.queueUrl(kept).waitTimeSeconds(10)).messages())
          .singleElement()
          .satisfies(message -> assertThat(message.body()).isEqualTo("stays"));
    }
  }

  private static void assertNineTenthsAreFree(List<Long> empty, List<Long> full, List<Long> now) {
    for (int node = 0; node < now.size(); node++) {
      assertThat(now.get(node) - empty.get(node))
          .as("KiB on node %d; the nodes had %s and have %s", node, full, now)
          .isLessThan((full.get(node) - empty.get(node)) / 10);
    }
  }

  /** Returns when the messages are gone. */
  private static void remove(Way way, TernCluster cluster, SqsClient sqs, String url) {
    switch (way) {
      case PURGE, PURGE_OF_NOTIFICATIONS -> sqs.purgeQueue(r -> r.queueUrl(url));
      case DELETION -> {
        sqs.deleteQueue(r -> r.queueUrl(url));
        Tern.inProcess(cluster.grpcTargets().getFirst()).run("queue", "erase", "backlog").done();
      }
      case EXPIRY -> {
        var retention = Map.of(QueueAttributeName.MESSAGE_RETENTION_PERIOD, "60");
        sqs.setQueueAttributes(r -> r.queueUrl(url).attributes(retention));
        await("messages expire")
            .atMost(WITHIN)
            .pollInterval(Duration.ofSeconds(1))
            .until(() -> isEmpty(sqs, url));
      }
      case DRAIN -> {
        while (!isEmpty(sqs, url)) {
          repeat(20, () -> consumeBatch(sqs, url));
        }
      }
      case PURGE_AND_RESTART -> {
        sqs.purgeQueue(r -> r.queueUrl(url));
        cluster.nodes().forEach(NodeProcess::kill);
        cluster.nodes().forEach(NodeProcess::start);
        cluster.nodes().forEach(NodeProcess::awaitReady);
      }
    }
  }

  private static void publish(TernCluster cluster, int megabytes) {
    try (SnsClient sns = SnsSdkClient.of(cluster.endpoints().getFirst())) {
      String topic = sns.createTopic(r -> r.name("backlog")).topicArn();
      String queue = topic.replace(":sns:", ":sqs:");
      sns.subscribe(r -> r.topicArn(topic).protocol("sqs").endpoint(queue));
      repeat(
          megabytes * Backlog.MESSAGES_PER_MEGABYTE,
          () -> sns.publish(r -> r.topicArn(topic).message(Backlog.body())));
    }
  }

  private static void consumeBatch(SqsClient sqs, String url) {
    List<DeleteMessageBatchRequestEntry> deletions =
        sqs.receiveMessage(r -> r.queueUrl(url).maxNumberOfMessages(10)).messages().stream()
            .map(QueueDrain::deletion)
            .toList();
    if (!deletions.isEmpty()) {
      sqs.deleteMessageBatch(r -> r.queueUrl(url).entries(deletions));
    }
  }

  private static boolean isEmpty(SqsClient sqs, String url) {
    return sqs
        .getQueueAttributes(r ->
            r.queueUrl(url)
                .attributeNames(
                    QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES,
                    QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE))
        .attributes()
        .values()
        .stream()
        .allMatch("0"::equals);
  }

  private static void repeat(int times, Runnable call) {
    IntStream.range(0, times).parallel().forEach(_ -> call.run());
  }

  private static List<Long> usedKibibytes(TernCluster cluster) {
    return cluster.nodes().stream().map(cluster::dataOf).map(FileTrees::usedKibibytes).toList();
  }
}
