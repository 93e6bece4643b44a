package io.tern.events;

import static io.tern.events.AlarmClients.VISIBLE;
import static io.tern.events.AlarmClients.ofQueue;
import static io.tern.events.AlarmClients.onQueue;
import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.EventClients.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import io.tern.client.TernClient;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.sqs.SqsGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One dead letter among many queues raises its alarm, which stays while every node is killed in
 * turn. It prints CPU, heap and disk. {@code -Dtern.queues=100000} is the full size.
 */
@Tag("limits")
@Tag("alone")
class ManyAlarmsTest {
  private static final int QUEUES = Integer.getInteger("tern.queues", 10_000);

  @Test
  void theAlarmIsRaisedAndNeverReturnsToOk() {
    try (TernCluster cluster =
            TernCluster.start(ClusterSpec.ofNodes("many-alarms", 3).heap("1g").leavesAtOnce());
        TernClient tern =
            TernClient.builder().endpoints(cluster.grpcTargets().toArray(String[]::new)).build();
        EventClients aws = EventClients.of(cluster.endpoints().getFirst(), AwsClients.key("test"));
        AlarmClients watch =
            AlarmClients.of(cluster.endpoints().getFirst(), AwsClients.key("test"))) {
      String topic = watch.topicFor(aws.queue("inbox"));
      create(tern, watch, topic);

      AlarmClients.deadLetter(aws.sqs(), "orders", "q0");
      Instant failed = Instant.now();
      assertThat(aws.next("inbox").body()).contains("ALARM: \\\"q0\\\"");
      System.out.println("the topic had it after " + Duration.between(failed, Instant.now()));
      measureOneMinute(cluster, aws);

      // At least one minute ends, and is evaluated, during the kills.
      AlarmClients.deadLetter(aws.sqs(), "orders", "q2");
      Instant deadline = Instant.now().plus(WITHIN.multipliedBy(3));
      for (int kills = 0; kills < 3 || !watch.state("q2").equals("ALARM"); kills++) {
        assertThat(Instant.now()).isBefore(deadline);
        System.out.println(
            "killed a node, which was back after "
                + ManySchedulesTest.restart(cluster.node(kills % 3))
                + " ms");
      }
      assertThat(watch.history("q0", "StateUpdate"))
          .containsExactly(
              "Alarm updated from INSUFFICIENT_DATA to OK", "Alarm updated from OK to ALARM");
      assertThat(watch.values(ofQueue("q0", VISIBLE), "Sum", Instant.now()).reversed())
          .isSorted()
          .endsWith(1.0);
    }
  }

  /** A tenth of the queues has a message, and a hundredth has an alarm. */
  private static void create(TernClient tern, AlarmClients watch, String topic) {
    each(
        QUEUES,
        200,
        i ->
            tern.call(
                SqsGrpc.getCreateQueueMethod(),
                CreateQueueRequest.newBuilder().setQueueName("q" + i).build()));
    each(
        QUEUES / 10,
        200,
        i ->
            tern.call(
                SqsGrpc.getSendMessageMethod(),
                SendMessageRequest.newBuilder()
                    .setQueueUrl(url("q" + (QUEUES - 1 - i)))
                    .setMessageBody("waiting")
                    .build()));
    each(
        QUEUES / 100,
        8,
        i ->
            watch
                .cloudWatch()
                .putMetricAlarm(
                    onQueue("q" + i).treatMissingData("notBreaching").alarmActions(topic).build()));
    await()
        .atMost(WITHIN)
        .pollInterval(Duration.ofSeconds(1))
        .until(() ->
            watch
                .cloudWatch()
                .describeAlarms(r -> r.stateValue("INSUFFICIENT_DATA"))
                .metricAlarms()
                .isEmpty());
  }

  /** From one evaluation to the next. */
  private static void measureOneMinute(TernCluster cluster, EventClients aws) {
    aws.sqs().sendMessage(r -> r.queueUrl(url("q1")).messageBody("next"));
    Instant began = Instant.now();
    double cpuSeconds = total(cluster, "process_cpu_time_ns_total") / 1e9;
    double bytes = total(cluster, "cloudwatch_stored_bytes");
    await()
        .atMost(WITHIN)
        .until(() ->
            aws.sqs()
                .receiveMessage(r -> r.queueUrl(url("inbox")).waitTimeSeconds(20))
                .hasMessages());
    System.out.printf(
        "%d queues, in %s: %.1f s of CPU on three nodes, %.0f bytes stored%n",
        QUEUES,
        Duration.between(began, Instant.now()),
        total(cluster, "process_cpu_time_ns_total") / 1e9 - cpuSeconds,
        total(cluster, "cloudwatch_stored_bytes") - bytes);
    System.out.println(
        "live heap: "
            + ManySchedulesTest.jcmd(cluster, "GC.class_histogram").lines().toList().getLast());
  }

  private static double total(TernCluster cluster, String name) {
    return cluster.nodes().stream()
        .flatMap(node -> node.metrics().lines())
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .sum();
  }

  private static void each(int count, int callers, Function<Integer, Object> call) {
    assertThat(
            IntStream.range(0, count)
                .boxed()
                .gather(Gatherers.mapConcurrent(callers, call))
                .count())
        .isEqualTo(count);
  }
}
