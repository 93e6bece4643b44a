package io.tern.commandline;

import static io.tern.functions.Lambda.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.client.Consumer;
import io.tern.client.TernClient;
import io.tern.functions.FunctionServer;
import io.tern.functions.Lambda;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import software.amazon.awssdk.services.scheduler.SchedulerClient;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * An operator moves queues on three nodes, and all that uses them follows. The SDK and the command
 * talk to different nodes.
 */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class QueuePlacementTest {
  private static final int PARTITIONS = 6;

  private final TernCluster cluster =
      TernCluster.start(
          ClusterSpec.ofNodes("queue-placement", 3).partitions(0).deliversToLoopback());

  private final URI endpoint = cluster.endpoints().getFirst();
  private final Lambda aws = Lambda.at(endpoint);
  private final SqsClient sqs = aws.sqs();
  private final Tern tern = Tern.inProcess(cluster.grpcTargets().getLast());

  @BeforeAll
  void awaitPartitions() {
    until(() -> json("cluster partitions").findValues("leader").size() == PARTITIONS + 1);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void theCommandsShowAndChangeAPlacement() {
    aws.send(aws.queue("shown"), "old");
    String home = partition("shown", 0);
    String second = partition("shown", 1);
    String third = partition("shown", 2);
    assertThat(run("cluster partitions").done().out())
        .containsPattern("New queues and topics go to partition .*" + home);
    assertThat(json("cluster partitions").get("packedPartitions"))
        .map(JsonNode::asText)
        .contains(home);
    assertThat(run("queue placement shown").done().out()).containsPattern("last move +none");

    assertThat(run("queue pin shown").done().out()).isEqualTo("queue \"shown\" is pinned\n");
    assertThat(json("queue placement shown").get("pinned").asBoolean()).isTrue();
    assertThat(json("queue unpin shown").get("pinned").asBoolean()).isFalse();
    assertThat(json("queue placement shown").get("pinned").asBoolean()).isFalse();
    assertThat(run("queue place shown --partition " + second + "," + third).done().out())
        .isEqualTo("queue \"shown\" is pinned to partitions %s, %s\n", second, third);

    for (String node : cluster.grpcTargets()) {
      Outcome shown = Tern.inProcess(node).run("queue", "placement", "shown").done();
      assertThat(shown.out()).containsPattern("pinned +yes").contains("Z, placed by an operator");
      assertThat(shown.words())
          .endsWith(
              List.of("0", home, "closed", "1", "0", "0"),
              List.of("1", second, "open", "0", "0", "0"),
              List.of("2", third, "open", "0", "0", "0"));
    }
    aws.send("shown", "a", "b");
    assertThat(json("queue placement shown").findValuesAsText("visible"))
        .containsExactly("1", "1", "1");
  }

  @Test
  void aWrongMoveIsRefusedWithItsReason() {
    aws.queue("wrong");
    aws.queue("wrong.fifo");
    aws.queue("wrong-spread", "TernPartitions", "2");
    String many = String.join(",", IntStream.range(1, 130).mapToObj(String::valueOf).toList());
    Map.of(
            "place wrong --partition 0",
            "begin at 1",
            "place wrong --partition=-1",
            "begin at 1",
            "place wrong --partition 2,2",
            "only once",
            "place wrong --partition 99",
            "no data partition 99",
            "place wrong --partition 2147483647",
            "no data partition 2147483647",
            "place wrong --partition " + many,
            "from 1 to 128 partitions",
            "place wrong-spread --partition 1",
            "at least 2",
            "place wrong.fifo --partition 2",
            "A FIFO queue stays",
            "pin wrong.fifo",
            "A FIFO queue stays",
            "pin missing",
            "does not exist")
        .forEach((command, reason) -> {
          Outcome refused = run("queue " + command);
          assertThat(refused.exit()).as(command).isEqualTo(1);
          assertThat(refused.err()).as(command).contains(reason);
        });
    assertThat(json("queue placement wrong").get("pinned").asBoolean()).isFalse();
  }

  @Test
  void peekAndSearchShowBothPartsInOrder() {
    aws.queue("looked");
    place("looked", 1);
    List<String> bodies = new ArrayList<>(IntStream.range(0, 105).mapToObj(i -> "m" + i).toList());
    aws.send("looked", bodies.toArray(String[]::new));
    place("looked", 0);
    aws.send("looked", "newest");
    bodies.add("newest");

    JsonNode peeked = json("queue peek looked --max 200");
    assertThat(peeked.findValuesAsText("body")).isEqualTo(bodies);
    assertThat(peeked.findValuesAsText("number")).startsWith("1", "2").endsWith("105", "1");
    assertThat(json("queue search looked --max 200").findValuesAsText("body")).isEqualTo(bodies);
    assertThat(json("queue search looked --newest --max 2").findValuesAsText("body"))
        .containsExactly("newest", "m104");
    assertThat(run("queue delete-messages looked 1").err()).contains("give the --part");
    assertThat(run("queue delete-messages looked 1 --part 1").done().out()).contains("deleted 1");
    assertThat(json("queue peek looked --max 1").findValuesAsText("body")).containsExactly("m1");
  }

  @Test
  void aRedriveRunsBetweenMovedQueuesAndStaysListed() {
    String dead = aws.queue("dead");
    String source = aws.queue("source", "RedrivePolicy", Lambda.redrive(dead, 1));
    fail("before", 1);
    place("dead", 1);
    place("source", 2);
    fail("after", 2);
    assertThat(json("queue placement dead").findValuesAsText("visible")).containsExactly("1", "1");

    assertThat(json("queue redrive dead").get("moved").asInt()).isEqualTo(2);
    assertThat(aws.receive(source, 2)).containsExactlyInAnyOrder("before", "after");

    until(() -> states("dead").equals(List.of("idle", "open")));
    assertThat(sqs.listMessageMoveTasks(r -> r.sourceArn(dead)).results())
        .singleElement()
        .matches(task -> task.status().equals("COMPLETED"))
        .matches(task -> task.approximateNumberOfMessagesMoved() == 2);
    aws.send(dead, "behind an idle part");
    assertThat(json("queue search dead").findValuesAsText("body")).hasSize(1);
    assertThat(json("queue peek dead").findValuesAsText("body")).hasSize(1);
  }

  private void fail(String body, int deadLetters) {
    aws.send("source", body);
    String url = aws.url("source");
    until(() ->
        sqs.receiveMessage(r -> r.queueUrl(url).visibilityTimeout(0)).messages().isEmpty()
            && aws.count("dead") == deadLetters);
  }

  @Test
  void aSubscriptionAndAScheduleFollowTheQueue() {
    String queue = aws.queue("target");
    try (SnsClient sns = AwsClients.client(SnsClient.builder(), endpoint);
        SchedulerClient scheduler = AwsClients.client(SchedulerClient.builder(), endpoint)) {
      String topic = sns.createTopic(r -> r.name("news")).topicArn();
      sns.subscribe(r ->
          r.topicArn(topic)
              .protocol("sqs")
              .endpoint(queue)
              .attributes(Map.of("RawMessageDelivery", "true")));
      place("target", 1);
      sns.publish(r -> r.topicArn(topic).message("published"));
      scheduler.createSchedule(r ->
          r.name("once")
              .scheduleExpression("at(2020-01-01T00:00:00)")
              .flexibleTimeWindow(window -> window.mode("OFF"))
              .target(to ->
                  to.arn(queue).roleArn("arn:aws:iam::000000000000:role/any").input("scheduled")));
    }
    until(() -> aws.count(queue) == 2);
    assertThat(json("queue placement target").findValuesAsText("visible"))
        .containsExactly("0", "2");
    assertThat(aws.receive(queue, 2)).containsExactlyInAnyOrder("published", "scheduled");
  }

  @Test
  void aMappingAndAJavaConsumerGetAllThatIsSentDuringAMove() {
    Lambda.Recording function = new Lambda.Recording(_ -> FunctionServer.Response.SUCCESS);
    List<String> consumed = new CopyOnWriteArrayList<>();
    String mapped = aws.queue("mapped");
    try (FunctionServer functions = new FunctionServer();
        TernClient client = TernClient.builder().endpoints(cluster.grpcTargets()).build();
        Consumer consumer = client.consumer(aws.url(aws.queue("streamed"))).build()) {
      String uuid = aws.map(mapped, functions.define("f", function), _ -> {});
      consumer.handle(message -> consumed.add(message.body()), 1);

      List<String> toFunction = sendDuringMove("mapped");
      List<String> toConsumer = sendDuringMove("streamed");

      until(() -> function.bodies().containsAll(toFunction) && consumed.containsAll(toConsumer));
      until(() -> aws.count("mapped") + aws.count("streamed") == 0);
      assertThat(function.bodies()).hasSameSizeAs(toFunction);
      assertThat(consumed).hasSameSizeAs(toConsumer);
      aws.api().deleteEventSourceMapping(r -> r.uuid(uuid));
    }
  }

  /** The last message is sent after the move. */
  private List<String> sendDuringMove(String queue) {
    CompletableFuture<Void> move =
        CompletableFuture.runAsync(() -> place(queue, 1), Thread::startVirtualThread);
    List<String> sent = new ArrayList<>();
    until(() -> {
      boolean hasMoved = move.isDone();
      sent.add("m" + sent.size());
      aws.send(queue, sent.getLast());
      return hasMoved;
    });
    move.join();
    return sent;
  }

  @Test
  void aMaximumSizeCountsBothParts() {
    String url = aws.url(aws.queue("small"));
    aws.send("small", "a", "b");
    place("small", 1);
    aws.send("small", "c");
    sqs.tagQueue(r -> r.queueUrl(url).tags(Map.of("tern:max-messages", "3")));

    // Each probe that passes is deleted again, so that the new part alone is never full.
    until(() -> {
      Outcome probe = run("queue send small probe");
      if (probe.exit() == 0) {
        String number = json("queue search small probe").findValuesAsText("number").getFirst();
        run("queue delete-messages small --part 1 " + number).done();
      }
      return probe.err().contains("throttled");
    });
  }

  @Test
  void aMovedQueueCanStillBeSpread() {
    aws.send(aws.queue("grown"), "old");
    place("grown", 1);

    run("queue spread grown --partitions 3").done();

    assertThat(states("grown")).containsExactly("open", "open", "open");
    aws.send("grown", "new");
    assertThat(aws.receive("grown", 2)).containsExactlyInAnyOrder("old", "new");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aRestartKeepsThePlacement() {
    aws.send(aws.queue("kept"), "old");
    place("kept", 2);
    aws.send("kept", "new");
    String before = run("queue placement kept").done().out();

    cluster.nodes().forEach(NodeProcess::kill);
    cluster.nodes().forEach(NodeProcess::start);
    cluster.nodes().forEach(NodeProcess::awaitReady);

    until(() -> run("queue placement kept").out().equals(before));
    assertThat(aws.receive("kept", 2)).containsExactly("old", "new");
  }

  /** The partition so many after the queue's first, which depends on the machine's cores. */
  private String partition(String queue, int offset) {
    int first = json("queue placement " + queue).findValue("partition").asInt();
    return Integer.toString((first - 1 + offset) % PARTITIONS + 1);
  }

  /** Returns when the SDK's node knows of the move too. */
  private void place(String queue, int offset) {
    run("queue place " + queue + " --partition " + partition(queue, offset)).done();
    Tern.inProcess(cluster.grpcTargets().getFirst()).run("queue", "placement", queue).done();
  }

  private List<String> states(String queue) {
    return json("queue placement " + queue).findValuesAsText("state");
  }

  private JsonNode json(String command) {
    return run(command + " --output json").json();
  }

  private Outcome run(String command) {
    return tern.run(command.split(" ", -1));
  }
}
