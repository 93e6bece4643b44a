package io.tern.events;

import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.EventClients.arn;
import static io.tern.events.EventClients.at;
import static io.tern.events.EventClients.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.chaos.container.Shell;
import io.tern.client.TernClient;
import io.tern.proto.scheduler.CreateScheduleRequest;
import io.tern.proto.scheduler.FlexibleTimeWindow;
import io.tern.proto.scheduler.SchedulerGrpc;
import io.tern.proto.scheduler.Target;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.GetQueueAttributesRequest;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.ReceiveMessageRequest;
import io.tern.proto.sqs.SqsGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A tenth of many schedules falls due while every node is killed in turn. It prints heap and start
 * time at a tenth of the size and at the whole. {@code -Dtern.schedules=1000000} is the full size.
 */
@Tag("limits")
@Tag("alone")
class ManySchedulesTest {
  private static final int ALL = Integer.getInteger("tern.schedules", 50_000);
  private static final int DUE = ALL / 10;
  private static final int SPREAD_SECONDS = Math.clamp(DUE / 1_000, 20, 60);
  private static final int CALLERS = 400;

  @Test
  void eachReachesItsQueueOnceAndNoneEarly() {
    try (TernCluster cluster =
            TernCluster.start(
                ClusterSpec.ofNodes("many-schedules", 3).heap("512m").leavesAtOnce());
        TernClient tern =
            TernClient.builder().endpoints(cluster.grpcTargets().toArray(String[]::new)).build()) {
      tern.call(
          SqsGrpc.getCreateQueueMethod(),
          CreateQueueRequest.newBuilder().setQueueName("q").build());
      assertThat(jcmd(cluster, "Thread.print"))
          .as("before the first use")
          .doesNotContain("timers-");
      Instant later = Instant.now().plus(Duration.ofDays(30));
      create(tern, 0, DUE, later);
      report(cluster, DUE);
      Instant began = Instant.now();
      create(tern, DUE, ALL - DUE, later);
      Duration taken = Duration.between(began, Instant.now());
      Instant first = Instant.now().plus(taken.dividedBy(7)).plusSeconds(2);
      create(tern, ALL - DUE, ALL, first);
      System.out.printf(
          "created %d a second; %s before the first is due%n",
          8_000L * DUE / taken.toMillis(), Duration.between(Instant.now(), first));
      for (int i = 0; i < 3; i++) {
        long fired = 1 + DUE / 4L * i;
        await().atMost(WITHIN).ignoreExceptions().until(() -> count(tern) >= fired);
        System.out.printf("killing a node at %d messages%n", count(tern));
        var _ = restart(cluster.node(i));
      }
      await().atMost(WITHIN.multipliedBy(3)).ignoreExceptions().until(() -> count(tern) >= DUE);
      report(cluster, ALL);
      List<Message> messages =
          IntStream.range(0, 50)
              .boxed()
              .gather(Gatherers.mapConcurrent(50, _ -> receiveAll(tern)))
              .flatMap(List::stream)
              .toList();
      assertThat(messages.stream().map(Message::getBody).distinct().count())
          .isEqualTo(DUE)
          .isEqualTo(messages.size());
      LongSummaryStatistics late =
          messages.stream()
              .mapToLong(each ->
                  Long.parseLong(each.getAttributesOrThrow("SentTimestamp"))
                      - Instant.parse(each.getBody().substring(0, 20)).toEpochMilli())
              .summaryStatistics();
      System.out.println("milliseconds late: " + late);
      assertThat(late.getMin()).isNotNegative();
    }
  }

  private static void create(TernClient tern, int from, int to, Instant first) {
    assertThat(
            IntStream.range(from, to)
                .boxed()
                .gather(
                    Gatherers.mapConcurrent(
                        CALLERS,
                        i ->
                            tern.call(
                                SchedulerGrpc.getCreateScheduleMethod(),
                                CreateScheduleRequest.newBuilder()
                                    .setName("s" + i)
                                    .setClientToken("t")
                                    .setScheduleExpression(
                                        at(first.plusSeconds(i % SPREAD_SECONDS)))
                                    .setFlexibleTimeWindow(
                                        FlexibleTimeWindow.newBuilder().setMode("OFF"))
                                    .setTarget(
                                        Target.newBuilder()
                                            .setArn(arn("sqs", "q"))
                                            .setRoleArn("arn:aws:iam::000000000000:role/unused")
                                            .setInput("<aws.scheduler.scheduled-time> " + i))
                                    .build())))
                .count())
        .isEqualTo(to - from);
  }

  private static long count(TernClient tern) {
    String name = "ApproximateNumberOfMessages";
    return Long.parseLong(
        tern.call(
                SqsGrpc.getGetQueueAttributesMethod(),
                GetQueueAttributesRequest.newBuilder()
                    .setQueueUrl(EventClients.url("q"))
                    .addAttributeNames(name)
                    .build())
            .getAttributesOrThrow(name));
  }

  private static List<Message> receiveAll(TernClient tern) {
    ReceiveMessageRequest request =
        ReceiveMessageRequest.newBuilder()
            .setQueueUrl(EventClients.url("q"))
            .setMaxNumberOfMessages(10)
            .setVisibilityTimeout(3_600)
            .addAttributeNames("SentTimestamp")
            .build();
    return Stream.generate(
            () -> tern.call(SqsGrpc.getReceiveMessageMethod(), request).getMessagesList())
        .takeWhile(some -> !some.isEmpty())
        .flatMap(List::stream)
        .toList();
  }

  private static void report(TernCluster cluster, int schedules) {
    NodeProcess node = cluster.node(0);
    long startMillis = restart(node);
    String histogram = jcmd(cluster, "GC.class_histogram");
    System.out.printf(
        "%d schedules: start %d ms, live heap %s bytes%n",
        schedules, startMillis, histogram.substring(histogram.lastIndexOf(' ') + 1));
  }

  static String jcmd(TernCluster cluster, String command) {
    return Shell.run(
            System.getProperty("java.home") + "/bin/jcmd",
            Long.toString(cluster.node(1).pid()),
            command)
        .strip();
  }

  static long restart(NodeProcess node) {
    node.kill();
    long beganNanos = System.nanoTime();
    node.start();
    node.awaitReady();
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
  }
}
