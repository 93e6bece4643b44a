package io.tern.commandline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** Real nodes measure the load of their partitions, show it, and place their work by it. */
@Tag("system")
@Tag("cluster")
class LoadBalanceTest {
  private static final Duration WITHIN = Duration.ofMinutes(8);

  private final ScheduledExecutorService senders = Executors.newScheduledThreadPool(8);

  @AfterEach
  void stopSending() {
    senders.shutdownNow();
  }

  @Test
  @Tag("smoke")
  void theStatusNamesTheBusyQueueAndStream() {
    try (TernCluster cluster = TernCluster.start(ClusterSpec.ofNodes("busiest", 1));
        SqsClient sqs = AwsClients.client(SqsClient.builder(), cluster.endpoints().getFirst());
        KinesisClient kinesis =
            AwsClients.client(KinesisClient.builder(), cluster.endpoints().getFirst())) {
      Tern tern = Tern.inProcess(cluster.grpcTargets().getFirst());
      keepSending(sqs, create(sqs, "orders"));
      kinesis.createStream(stream -> stream.streamName("clicks").shardCount(1));
      repeat(() ->
          kinesis.putRecord(put ->
              put.streamName("clicks")
                  .partitionKey("key")
                  .data(SdkBytes.fromByteArray(new byte[70_000]))));

      await()
          .atMost(WITHIN)
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(() ->
              assertThat(tern.run("cluster", "status").done().out())
                  .contains("BUSIEST PARTITIONS", "queue orders (", "stream clicks ("));

      IntStream.range(0, 2).forEach(_ -> keepSending(sqs, create(sqs, "orders")));
      await()
          .atMost(WITHIN)
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(() ->
              assertThat(cluster.node(0).metrics())
                  .containsPattern("tern_partition_busy_ratio.*resource=\"queue orders\""));
    }
  }

  /** By count alone, the first three partitions would move to the new nodes together. */
  @Test
  void threeNodesGrowToSixAndShareTheBusyQueues() {
    try (TernCluster cluster =
            TernCluster.start(ClusterSpec.ofNodes("load-balance", 3).partitions(6));
        SqsClient sqs = AwsClients.client(SqsClient.builder(), cluster.endpoints().getFirst())) {
      Tern tern = Tern.inProcess(cluster.grpcTargets().getFirst());
      List<String> queues =
          IntStream.range(0, 60).mapToObj(i -> create(sqs, "queue-" + i)).toList();
      for (String busy : queues.subList(0, 3)) {
        keepSending(sqs, busy);
        keepSending(sqs, busy);
      }
      await()
          .atMost(WITHIN)
          .pollInterval(Duration.ofSeconds(2))
          .until(() ->
              cluster.nodes().stream()
                  .anyMatch(node ->
                      Assertions.contentOf(node.log().toFile(), UTF_8)
                          .contains("changed partitions=1,2,3")));
      IntStream.range(0, 3).forEach(i -> create(sqs, "late-" + i));
      assertThat(partitions(tern))
          .map(each -> each.get("queues").asInt())
          .containsExactly(0, 10, 10, 10, 11, 11, 11);
      awaitBalance(tern, 3);

      List.of("zone-a", "zone-b", "zone-c").forEach(zone -> cluster.join(zone).awaitReady());
      awaitBalance(tern, 6);
    }
  }

  private static void awaitBalance(Tern tern, int nodes) {
    await()
        .atMost(WITHIN)
        .pollInterval(Duration.ofSeconds(2))
        .during(Duration.ofSeconds(10))
        .untilAsserted(() -> {
          JsonNode partitions = partitions(tern);
          assertThat(partitions).noneMatch(each -> each.has("move"));
          assertThat(Stream.of(1, 2, 3).map(busy -> partitions.get(busy).path("leader")))
              .doesNotHaveDuplicates();
          LongSummaryStatistics applied =
              applied(partitions).values().stream().mapToLong(Long::longValue).summaryStatistics();
          assertThat(applied.getCount()).isEqualTo(nodes);
          assertThat(applied.getMax() / applied.getAverage()).isLessThanOrEqualTo(1.5);
        });
    System.out.println("commands a second on each node: " + applied(partitions(tern)));
  }

  private static Map<String, Long> applied(JsonNode partitions) {
    Map<String, Long> byNode = new TreeMap<>();
    for (JsonNode partition : partitions) {
      partition
          .get("replicas")
          .forEach(replica ->
              byNode.merge(
                  replica.get("nodeId").asText(),
                  partition.get("commandsPerSecond").asLong(),
                  Long::sum));
    }
    return byNode;
  }

  private static JsonNode partitions(Tern tern) {
    return tern.run("cluster", "partitions", "--output=json").json().get("partitions");
  }

  private static String create(SqsClient sqs, String name) {
    return sqs.createQueue(queue -> queue.queueName(name)).queueUrl();
  }

  private void keepSending(SqsClient sqs, String queue) {
    List<SendMessageBatchRequestEntry> entries =
        IntStream.range(0, 10)
            .mapToObj(
                i -> SendMessageBatchRequestEntry.builder().id("m" + i).messageBody("load").build())
            .toList();
    repeat(() -> sqs.sendMessageBatch(batch -> batch.queueUrl(queue).entries(entries)));
  }

  private void repeat(Runnable call) {
    Runnable tolerant =
        () -> {
          try {
            call.run();
          } catch (SdkException failure) {
            System.out.println("a call failed, and the load goes on: " + failure.getMessage());
          }
        };
    var _ = senders.scheduleAtFixedRate(tolerant, 0, 100, TimeUnit.MILLISECONDS);
  }
}
