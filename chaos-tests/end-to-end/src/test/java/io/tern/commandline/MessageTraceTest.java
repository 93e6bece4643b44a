package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.SdkClient;
import io.tern.chaos.SnsSdkClient;
import io.tern.chaos.TernCluster;
import io.tern.client.OutgoingMessage;
import io.tern.client.Producer;
import io.tern.client.TernClient;
import io.tern.functions.FunctionServer;
import io.tern.proto.messaging.LocateRequest;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.trace.TraceGrpc;
import io.tern.proto.trace.TraceMessageRequest;
import io.tern.proto.trace.TraceMessageResult;
import io.tern.proto.trace.TracedCopy;
import io.tern.state.limits.QueueAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** {@code tern trace} on three nodes. {@code -Dtrace.backlog=1000000} measures a long search. */
@Tag("connectors")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MessageTraceTest {
  private static final String QUEUES = "arn:aws:sqs:us-east-1:000000000000:";
  private static final String NEW_LEADER = "got a new leader";
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final FunctionServer functions = new FunctionServer();
  private final TernCluster cluster =
      TernCluster.start(ClusterSpec.ofNodes("message-trace", 3).relaxed().deliversToLoopback());
  private final SqsClient sqs = SdkClient.of(cluster.endpoints().getFirst());
  private final SnsClient sns = SnsSdkClient.of(cluster.endpoints().get(1));
  private final Tern tern = Tern.inProcess(String.join(",", cluster.grpcTargets().reversed()));
  private final TernClient client = TernClient.builder().endpoints(cluster.grpcTargets()).build();

  @AfterAll
  void stop() {
    client.close();
    sqs.close();
    sns.close();
    cluster.close();
    functions.close();
  }

  @Test
  void oneCommandExplainsFiveSubscriptions() {
    String topic = sns.createTopic(r -> r.name("orders")).topicArn();
    Stream.of("raw", "wrapped", "filtered", "consumed")
        .forEach(name -> run("queue create " + name));
    failingQueue("work", "failed");
    subscribe(topic, "raw", Map.of("RawMessageDelivery", "true"));
    subscribe(
        topic, "filtered", Map.of("FilterPolicy", "{\"amount\":[{\"numeric\":[\">\",100]}]}"));
    Stream.of("wrapped", "consumed", "work").forEach(name -> subscribe(topic, name, Map.of()));
    run("recording start --topic orders");

    String id =
        withoutLeaderChange(
            () -> {
              String published =
                  json("topic publish orders tea --attribute amount:Number=3")
                      .get("messageId")
                      .asText();
              run("queue receive consumed --wait 20s --delete");
              return published;
            },
            "consumed deleted received by .* at 127.0.0.1",
            "failed dead-lettered not deleted from work after 1 receive; .*mapping .*/work/.*no tea.*",
            "filtered filtered-out \"amount\" is 3, not > 100",
            "raw waiting ",
            "wrapped waiting ");

    assertThat(json("trace " + id).at("/copies/1/events").findValuesAsText("event"))
        .containsExactly(
            "published", "enqueued", "received", "failed", "dead-lettered", "enqueued");
    assertThat(run("trace " + id.toUpperCase(Locale.ROOT)))
        .contains("published to " + topic, "copies found: 5")
        .doesNotContain("warning");
    assertThat(run("queue search raw " + id)).contains("published to orders as " + id, "found 1");
    System.out.println(run("trace " + id));
  }

  @Test
  void withoutARecordingADeadLetterHasItsErrorAndIsFoundAfterARedrive() {
    failingQueue("jobs", "broken");
    run("queue create repaired");
    String id = send("jobs");
    awaitCopies(id, "broken dead-lettered not deleted from jobs .*no tea.*");

    run("queue redrive broken --to repaired");
    awaitCopies(id, "repaired waiting redriven with a new ID.*");
    assertThat(json("trace " + id).at("/copies/0/messageId").asText()).isNotEqualTo(id);
    assertThat(run("queue search repaired " + id)).contains("found 1");
  }

  /** First, because the leaders of a new cluster still move, which this case does not mind. */
  @Test
  @Order(1)
  void aSearchReportsItsProgressThroughABacklog() {
    int backlog = Integer.getInteger("trace.backlog", 30_000);
    String url = sqs.createQueue(r -> r.queueName("backlog")).queueUrl();
    String topic = sns.createTopic(r -> r.name("busy")).topicArn();
    run("queue create quiet");
    Stream.of("backlog", "quiet").forEach(name -> subscribe(topic, name, Map.of()));
    fill(url, backlog / 2);
    String id = sns.publish(r -> r.topicArn(topic).message("tea")).messageId();
    fill(url, backlog / 2);

    TraceMessageRequest.Builder request = TraceMessageRequest.newBuilder().setMessageId(id);
    long beganNanos = System.nanoTime();
    TraceMessageResult result;
    do {
      result = client.call(TraceGrpc.getTraceMessageMethod(), request.build());
      request.setNextToken(result.getNextToken());
      System.out.printf(
          "trace after %d ms: %d copies, %d of %d messages%n",
          (System.nanoTime() - beganNanos) / 1_000_000,
          result.getCopiesCount(),
          result.getLookedAt(),
          result.getTotal());
    } while (!result.getNextToken().isEmpty());

    assertThat(result.getCopiesList())
        .extracting(TracedCopy::getLocation)
        .containsExactly(QUEUES + "backlog", QUEUES + "quiet");
    assertThat(result.getLookedAt()).isGreaterThan(backlog);
    run("queue delete backlog");
  }

  @Test
  void everyPartOfASpreadFifoQueueIsSearchedAndRecorded() {
    String url =
        sqs.createQueue(r ->
                r.queueName("wide.fifo")
                    .attributesWithStrings(
                        Map.of(
                            "FifoQueue",
                            "true",
                            QueueAttributes.PARTITIONS,
                            "3",
                            "DeduplicationScope",
                            "messageGroup",
                            "FifoThroughputLimit",
                            "perMessageGroupId")))
            .queueUrl();
    Function<String, String> send =
        group ->
            sqs.sendMessage(r ->
                    r.queueUrl(url)
                        .messageBody("tea")
                        .messageGroupId(group)
                        .messageDeduplicationId(UUID.randomUUID().toString()))
                .messageId();
    List<String> groups = List.of("a", "b", "c", "d");
    assertThat(
            groups.stream().map(send).map(id -> json("trace " + id).at("/copies/0/part").asInt(-1)))
        .containsOnly(0, 1, 2);

    run("recording start --queue wide.fifo");
    for (String group : groups) {
      withoutLeaderChange(
          () -> {
            String id = send.apply(group);
            sqs.purgeQueue(r -> r.queueUrl(url));
            return id;
          },
          "wide.fifo purged ");
    }
  }

  @Test
  void mistakesAreNamed() {
    run("queue create plain");
    assertThat(tern.run("trace", "tea").err()).contains("must be a UUID");
    assertThat(tern.run("recording", "start", "--queue", "plain", "--for", "2d").err())
        .contains("one day");
    assertThat(tern.run("recording", "start").exit()).isEqualTo(2);
    assertThat(run("trace " + UUID.randomUUID())).contains("copies found: 0", "tern recording");
    assertThatThrownBy(() ->
            client.call(
                TraceGrpc.getTraceMessageMethod(),
                TraceMessageRequest.newBuilder()
                    .setMessageId(UUID.randomUUID().toString())
                    .setNextToken("tea?")
                    .build()))
        .hasMessageContaining("NextToken");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aRecordingOutlivesItsLeaderAndReportsTheGap() {
    run("queue create failover");
    run("recording start --queue failover");
    String before = sendAndConsume("failover");

    cluster
        .leader(() ->
            client.call(
                MessagingGrpc.getLocateMethod(),
                LocateRequest.newBuilder().setQueueUrl("failover").build()))
        .kill();

    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(run("trace " + before)).contains(NEW_LEADER).doesNotContain("not searched"));
    assertThat(json("trace " + before).get("complete").asBoolean()).isFalse();
    withoutLeaderChange(() -> sendAndConsume("failover"), "failover deleted received by .*");
    assertThat(run("recording list")).contains(QUEUES + "failover");

    run("recording stop --queue failover");
    assertThat(copies(json("trace " + sendAndConsume("failover")))).isEmpty();
    assertThat(run("recording list")).doesNotContain("failover");
  }

  /** Sends again if the cluster has moved a leader meanwhile, which loses events. */
  @CanIgnoreReturnValue
  private String withoutLeaderChange(Supplier<String> send, String... expected) {
    for (int attempt = 1; ; attempt++) {
      String id = send.get();
      JsonNode trace =
          await()
              .atMost(PATIENCE)
              .until(
                  () -> json("trace " + id),
                  found ->
                      found.toString().contains(NEW_LEADER)
                          || copies(found).matches(String.join("\n", expected)));
      if (!trace.toString().contains(NEW_LEADER)) {
        return id;
      }
      assertThat(attempt).as(trace.toString()).isLessThan(5);
    }
  }

  private void awaitCopies(String id, String expected) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(copies(json("trace " + id))).matches(expected));
  }

  private static String copies(JsonNode trace) {
    return trace
        .get("copies")
        .valueStream()
        .map(copy ->
            String.join(
                " ",
                copy.get("location").asText().replace(QUEUES, ""),
                copy.get("state").asText(),
                copy.path("reason").asText()))
        .collect(Collectors.joining("\n"));
  }

  private void failingQueue(String name, String deadLetters) {
    run("queue create " + deadLetters);
    String policy =
        "{\"maxReceiveCount\":1,\"deadLetterTargetArn\":\"" + QUEUES + deadLetters + "\"}";
    sqs.createQueue(r ->
        r.queueName(name)
            .attributesWithStrings(Map.of("RedrivePolicy", policy, "VisibilityTimeout", "4")));
    run(
        "mapping create --queue "
            + name
            + " --function "
            + functions.define(name, _ -> FunctionServer.Response.EXCEPTION));
  }

  private void subscribe(String topic, String queue, Map<String, String> attributes) {
    sns.subscribe(
        r -> r.topicArn(topic).protocol("sqs").endpoint(QUEUES + queue).attributes(attributes));
  }

  private void fill(String url, int messages) {
    OutgoingMessage message = OutgoingMessage.of("x".repeat(256));
    try (Producer producer = client.producer(url).build()) {
      for (int i = 0; i < messages; i++) {
        var _ = producer.send(message);
      }
      producer.flush();
    }
  }

  private String send(String queue) {
    return json("queue send " + queue + " tea").findValue("messageId").asText();
  }

  private String sendAndConsume(String queue) {
    String id = send(queue);
    run("queue receive " + queue + " --wait 20s --delete");
    return id;
  }

  @CanIgnoreReturnValue
  private String run(String line) {
    return tern.run(line.split(" ", -1)).done().out();
  }

  private JsonNode json(String line) {
    return tern.run((line + " --output json").split(" ", -1)).json();
  }
}
