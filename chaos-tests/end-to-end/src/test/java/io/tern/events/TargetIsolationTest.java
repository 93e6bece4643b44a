package io.tern.events;

import static io.tern.events.EventClients.AT_ONCE;
import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.EventClients.arn;
import static io.tern.events.EventClients.target;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.eventbridge.model.PutEventsRequestEntry;
import software.amazon.awssdk.services.sns.SnsClient;

/** A target that hangs or has a full backlog does not harm the others, on 256 MB of heap. */
@Tag("limits")
class TargetIsolationTest {
  private static final ClusterSpec SPEC = ClusterSpec.ofNodes("target-isolation", 1).partitions(3);

  @Test
  void aFullBacklogNeitherRefusesOtherEntriesNorRepeatsItsEvents() {
    try (TimedNode node = new TimedNode(SPEC.tinyLimits())) {
      EventClients aws = node.aws;
      aws.rule("full", t -> t.arn(arn("lambda", "function:dead")));
      aws.rule("other", t -> t.arn(arn("lambda", "function:quick")));
      var large = entry("full", "{\"a\":\"" + "x".repeat(200_000) + "\"}");
      // Enough to fill each partition, although events choose theirs at random.
      for (int i = 0; i < 100; i++) {
        assertThat(
                aws.events()
                    .putEvents(r -> r.entries(large, entry("other", "{}")))
                    .entries()
                    .getLast()
                    .errorCode())
            .isNull();
      }
      List<String> queues = List.of("a", "b", "c");
      for (String queue : queues) {
        aws.rule(queue, t -> t.arn(aws.queue(queue)));
        aws.events().putRule(r -> r.name(queue).eventPattern("{\"source\":[\"full\"]}"));
      }
      aws.schedule(
          "s",
          AT_ONCE,
          target(arn("events", "event-bus/default"))
              .eventBridgeParameters(p -> p.source("full").detailType("Due")));
      node.advance(Duration.ofSeconds(5));
      assertThat(aws.take("a")).isEmpty();
      aws.events().disableRule(r -> r.name("full"));
      node.advance(Duration.ofSeconds(30));
      assertThat(queues).allSatisfy(queue -> assertThat(aws.take(queue)).hasSize(1));
    }
  }

  @Test
  void largeNotificationsWaitForMemoryWhileAHealthyFunctionIsServed() {
    try (TimedNode node = new TimedNode(SPEC);
        SnsClient sns = AwsClients.client(SnsClient.builder(), node.endpoint)) {
      CompletableFuture<Void> released = node.hold("slow");
      String slow = sns.createTopic(r -> r.name("slow")).topicArn();
      String quick = sns.createTopic(r -> r.name("quick")).topicArn();
      sns.subscribe(
          r -> r.topicArn(quick).protocol("lambda").endpoint(arn("lambda", "function:quick")));
      sns.publish(r -> r.topicArn(quick).message("first"));
      IntStream.range(0, 100)
          .forEach(i ->
              sns.subscribe(r ->
                  r.topicArn(slow)
                      .protocol("lambda")
                      .endpoint(arn("lambda", "function:slow" + i))));
      try {
        IntStream.range(0, 4)
            .forEach(_ -> sns.publish(r -> r.topicArn(slow).message("x".repeat(250_000))));
        await().atMost(WITHIN).until(() -> node.calls.size() > 16);
        sns.publish(r -> r.topicArn(quick).message("second"));
        await()
            .atMost(WITHIN)
            .until(() -> node.calls.stream().anyMatch(call -> call.contains("second")));
        assertThat(node.calls.size()).isLessThan(100);
      } finally {
        released.complete(null);
      }
      AtomicInteger calls = new AtomicInteger();
      await()
          .atMost(WITHIN)
          .until(() -> {
            while (node.calls.poll() != null) {
              calls.incrementAndGet();
            }
            return calls.get() >= 402;
          });
    }
  }

  private static PutEventsRequestEntry entry(String source, String detail) {
    return PutEventsRequestEntry.builder().source(source).detailType("Sold").detail(detail).build();
  }
}
