package io.tern.events;

import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.EventClients.arn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.Concurrently;
import io.tern.chaos.SdkClient;
import io.tern.recording.RecordingServer;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.eventbridge.model.LimitExceededException;
import software.amazon.awssdk.services.eventbridge.model.PutEventsRequestEntry;
import software.amazon.awssdk.services.eventbridge.model.Target;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Rules and fan-out at their real limits, on a node with 256 MB of heap. */
@Tag("limits")
class RuleLimitsTest {
  private final TimedNode node = new TimedNode(ClusterSpec.ofNodes("rule-limits", 1).partitions(1));
  private final EventClients aws = node.aws;

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void callsBeyondTheNodesLimitWaitWithoutUsingRetries() {
    CompletableFuture<Void> released = node.hold("slow");
    rules(
        60, t -> t.arn(arn("lambda", "function:slow")).retryPolicy(p -> p.maximumRetryAttempts(0)));
    aws.rule(
        "healthy",
        t ->
            t.arn(arn("lambda", "function:quick"))
                .input("1")
                .retryPolicy(p -> p.maximumRetryAttempts(0)));
    var entry =
        PutEventsRequestEntry.builder().source("till").detailType("Sold").detail("{}").build();
    try {
      aws.events().putEvents(r -> r.entries(Collections.nCopies(10, entry)));
      await().atMost(WITHIN).until(() -> node.calls.size() >= 256);
      aws.put("healthy", "{}");
      await().atMost(WITHIN).until(() -> node.calls.contains("1"));
    } finally {
      released.complete(null);
    }
    // The server closes idle connections beyond 200 without notice.
    await().atMost(WITHIN).until(node.calls::size, calls -> calls == 3_001);
  }

  @Test
  void oneErrorCostsOneRetryAndNotTheBacklog() {
    CompletableFuture<Void> released = new CompletableFuture<>();
    AtomicInteger calls = new AtomicInteger();
    node.server.handle(
        "/2015-03-31/functions/slow",
        exchange -> {
          var _ = RecordingServer.bodyOf(exchange);
          released.join();
          RecordingServer.respond(exchange, calls.incrementAndGet() == 3 ? 429 : 202, "");
        });
    rules(
        1,
        t ->
            t.arn(arn("lambda", "function:slow"))
                .deadLetterConfig(d -> d.arn(aws.queue("letters"))));
    IntStream.range(0, 58).forEach(_ -> aws.put("till", detail(1_000_000)));
    released.complete(null);
    await()
        .atMost(WITHIN)
        .failFast(() -> !aws.take("letters").isEmpty())
        .until(() -> calls.get() > 290);
  }

  @Test
  void longPatternsAreRefusedBeforeTheyFillTheHeap() {
    assertThatThrownBy(() ->
            IntStream.range(0, 2_000)
                .forEach(
                    i -> aws.events().putRule(r -> r.name("r" + i).eventPattern(customers(i)))))
        .isInstanceOf(LimitExceededException.class)
        .hasMessageContaining("memory");
    aws.events().disableRule(r -> r.name("r1"));
    aws.events().deleteRule(r -> r.name("r2"));
    aws.events()
        .putTargets(
            r -> r.rule("r0").targets(Target.builder().id("q").arn(aws.queue("q")).build()));
    Concurrently.forEach(List.of(1, 2, 3, 4), _ -> aws.put("till", "{\"customer\":\"1000001\"}"));
    assertThat(aws.take("q")).hasSize(4);
  }

  @Test
  void anEventReachesAllTargetsOfAllRulesOrIsRefused() {
    String queue = aws.queue("q");
    rules(2_000, t -> t.arn(queue));
    assertThat(aws.put("till", detail(1_000_000)).errorMessage()).contains("10000 targets");
    assertThat(aws.put("till", detail(1_000)).errorCode()).isNull();
    assertThat(depth("q")).isEqualTo(10_000);
  }

  @Test
  void aBurstOfFanOutsLeavesRoomForOtherQueues() {
    String queue = aws.queue("q");
    var _ = aws.queue("unrelated");
    rules(8, t -> t.arn(queue));
    String body =
        "{\"Entries\":[{\"Source\":\"till\",\"DetailType\":\"Sold\",\"Detail\":\""
            + detail(7_000).replace("\"", "\\\"")
            + "\"}]}";
    HttpRequest put =
        HttpRequest.newBuilder(node.endpoint)
            .timeout(WITHIN)
            .headers(
                "Content-Type", "application/x-amz-json-1.1", "X-Amz-Target", "AWSEvents.PutEvents")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        SqsClient withoutRetries = SdkClient.of(node.endpoint)) {
      var calls =
          IntStream.range(0, 800)
              .mapToObj(_ -> http.sendAsync(put, HttpResponse.BodyHandlers.ofString()))
              .toList();
      while (!calls.stream().allMatch(CompletableFuture::isDone)) {
        withoutRetries.sendMessage(r -> r.queueUrl("unrelated").messageBody("tea"));
      }
      List<String> answers = calls.stream().map(call -> call.join().body()).toList();
      assertThat(answers)
          .allMatch(answer ->
              answer.contains("EventId") || answer.contains("waiting for this node's memory"));
      assertThat(depth("q"))
          .isPositive()
          .isEqualTo(40 * answers.stream().filter(answer -> answer.contains("EventId")).count());
    }
  }

  /** Each has five such targets, for the source "till". */
  private void rules(int count, Consumer<Target.Builder> settings) {
    List<Target> targets =
        IntStream.range(0, 5)
            .mapToObj(i -> Target.builder().id("t" + i).applyMutation(settings).build())
            .toList();
    IntStream.range(0, count)
        .parallel()
        .forEach(i -> {
          aws.events().putRule(r -> r.name("r" + i).eventPattern("{\"source\":[\"till\"]}"));
          aws.events().putTargets(r -> r.rule("r" + i).targets(targets));
        });
  }

  private long depth(String queue) {
    return Long.parseLong(
        aws.sqs()
            .getQueueAttributes(r -> r.queueUrl(queue).attributeNamesWithStrings("All"))
            .attributesAsStrings()
            .getOrDefault("ApproximateNumberOfMessages", ""));
  }

  private static String customers(int rule) {
    return IntStream.range(0, 400)
        .mapToObj(i -> "\"" + (1_000_000 + 400 * rule + i) + "\"")
        .collect(Collectors.joining(",", "{\"detail\":{\"customer\":[", "]}}"));
  }

  private static String detail(int bytes) {
    return "{\"a\":\"" + "x".repeat(bytes) + "\"}";
  }
}
