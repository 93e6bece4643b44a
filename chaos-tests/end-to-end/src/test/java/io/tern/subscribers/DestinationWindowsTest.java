package io.tern.subscribers;

import static io.tern.subscribers.PushNode.eventually;
import static io.tern.subscribers.PushNode.tokens;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.Concurrently;
import io.tern.chaos.SnsSdkClient;
import io.tern.chaos.TernCluster;
import io.tern.recording.MailRelay;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.protocols.jsoncore.JsonNode;
import software.amazon.awssdk.services.sns.SnsClient;

/** How many calls slow, small, hanging and rate-limited destinations get from a node of 256 MB. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DestinationWindowsTest {
  private static final int CEILING = 64;
  private static final String NO_RETRY =
      "{\"healthyRetryPolicy\":{\"numRetries\":0,\"minDelayTarget\":1,\"maxDelayTarget\":1}}";

  private final List<RecordingServer> servers = new ArrayList<>();
  private final Map<String, IntSupplier> answers = new ConcurrentHashMap<>();
  private final Queue<String> accepted = new ConcurrentLinkedQueue<>();
  private CompletableFuture<Integer> hanging = new CompletableFuture<>();
  private final MailRelay relay = new MailRelay(5);
  private final TernCluster cluster =
      TernCluster.start(
          ClusterSpec.ofNodes("windows", 1)
              .heap("256m")
              .deliversToLoopback()
              .leavesAtOnce()
              .withFlags(relay.nodeFlags())
              .withFlags("--sms-url=" + server() + "/sms", "--delivery-concurrency=" + CEILING));
  private final SnsClient sns = SnsSdkClient.of(cluster.endpoints().getFirst());

  /** Calls that still hang would hold memory and count as open in the next case. */
  @AfterEach
  void answerHangingCalls() {
    hanging.complete(200);
    hanging = new CompletableFuture<>();
    eventually(() -> assertThat(cluster.node(0).metric("tern_requests_to_endpoints")).isZero());
  }

  @AfterAll
  void stop() {
    sns.close();
    cluster.close();
    relay.close();
    servers.forEach(RecordingServer::close);
  }

  @Test
  void aSlowServersWindowGrowsUpToTheCeiling() {
    AtomicInteger open = new AtomicInteger();
    AtomicInteger mostOpen = new AtomicInteger();
    answers.put(
        "/slow",
        () -> {
          mostOpen.accumulateAndGet(open.incrementAndGet(), Math::max);
          take(500);
          open.decrementAndGet();
          return 200;
        });
    publishAndAwait(topic("slow", List.of(server() + "/slow")), "/slow", 600);
    assertThat(mostOpen.get()).isBetween(17, CEILING);
  }

  @Tag("connectors")
  @Test
  void findingASmallServersLimitUsesUpNoRetry() {
    AtomicInteger open = new AtomicInteger();
    answers.put(
        "/small",
        () -> {
          boolean hasRoom = open.incrementAndGet() <= 16;
          take(hasRoom ? 200 : 0);
          open.decrementAndGet();
          return hasRoom ? 200 : 503;
        });
    publishAndAwait(topic("small", List.of(server() + "/small")), "/small", 600);
  }

  /** Each hanging subscriber has more messages than the test has time to wait for. */
  @Tag("connectors")
  @Test
  void twoHundredHangingSubscribersDoNotDelayAHealthyOne() {
    List<String> hosts = tokens(0, 4).stream().map(_ -> server()).toList();
    answers.put("/hangs", hanging::join);
    String others =
        topic("hangs", tokens(0, 200).stream().map(i -> hosts.get(i % 4) + "/hangs?" + i).toList());
    tokens(0, 50)
        .forEach(_ -> sns.publish(r -> r.topicArn(others).message("{}" + " ".repeat(1_000))));

    publishAndAwait(topic("healthy", List.of(hosts.getFirst() + "/healthy")), "/healthy", 500);
    sns.deleteTopic(r -> r.topicArn(others));
  }

  @Tag("connectors")
  @Test
  void aNewSubscriberIsServedBeforeAnyOfAHundredHangingOnesHasTimedOut() {
    String others = fillMemoryWithHangingCalls("stuck");

    publishAndAwait(topic("new", List.of(server() + "/new")), "/new", 20);

    assertNoFailureAndDelete(others);
  }

  /** It asks for more memory while its first call is still open. */
  @Test
  void aSubscriberLeavesHangingOnesBehindWithItsFirstAnswer() {
    CompletableFuture<Integer> answer = new CompletableFuture<>();
    answers.put("/early", answer::join);
    String early = topic("early", List.of(server() + "/early"));
    sns.publish(r -> r.topicArn(early).message("{}"));
    eventually(() -> assertThat(cluster.node(0).metric("tern_requests_to_endpoints")).isOne());
    String others = fillMemoryWithHangingCalls("later");
    publish(early, 20);

    answer.complete(200);

    awaitAccepted("/early", 20);
    assertNoFailureAndDelete(others);
  }

  @Test
  void aProviderWithARateIsPacedAndGetsSignInCodesMeanwhile() {
    Map<Long, Integer> calls = new ConcurrentHashMap<>();
    answers.put(
        "/sms",
        () -> calls.merge(System.nanoTime() / 1_000_000_000, 1, Integer::sum) > 100 ? 429 : 200);
    String topic = topic("phones", List.of());
    Concurrently.forEach(
        tokens(1_000, 1_800),
        i -> sns.subscribe(r -> r.topicArn(topic).protocol("sms").endpoint("+1555010" + i)));
    sns.publish(r -> r.topicArn(topic).message("sale"));
    for (int code = 0; code < 10; code++) {
      String text = "code " + code;
      sns.publish(r -> r.phoneNumber("+15550100").message(text));
      eventually(() -> assertThat(accepted).contains("/sms " + text));
    }
    eventually(() -> assertThat(accepted).filteredOn("/sms sale"::equals).hasSize(800));
    assertThat(calls.values().stream().mapToInt(count -> count).sum()).isLessThan(1_100);
  }

  @Test
  void aRelayThatAllowsThreeConnectionsIsRarelyAskedForMore() {
    relay.allow(3);
    String topic = topic("readers", List.of());
    Concurrently.forEach(
        tokens(0, 40),
        i -> sns.subscribe(r -> r.topicArn(topic).protocol("email").endpoint(i + "@example.com")));
    eventually(() -> assertThat(relay.tokens()).hasSize(40));
    relay.tokens().forEach(token -> sns.confirmSubscription(r -> r.topicArn(topic).token(token)));
    tokens(0, 10).forEach(_ -> sns.publish(r -> r.topicArn(topic).message("news")));
    eventually(() -> assertThat(relay.mails().size()).isEqualTo(400));
    assertThat(relay.connections()).isLessThan(60);
  }

  /** For 15 seconds, 25 calls hold all the memory that unproven subscriptions get. */
  private String fillMemoryWithHangingCalls(String name) {
    String url = server() + "/" + name;
    answers.put("/" + name, hanging::join);
    String topic = topic(name, tokens(0, 100).stream().map(i -> url + "?" + i).toList());
    sns.publish(r -> r.topicArn(topic).message("{}" + " ".repeat(250_000)));
    eventually(
        () -> assertThat(cluster.node(0).metric("tern_requests_to_endpoints")).isGreaterThan(24));
    return topic;
  }

  private void assertNoFailureAndDelete(String topic) {
    String name = topic.substring(topic.lastIndexOf(':') + 1);
    assertThat(cluster.node(0).metrics().lines())
        .filteredOn(line -> line.startsWith("sns_number_of_notifications_failed_total"))
        .filteredOn(line -> line.contains('"' + name + '"'))
        .allMatch(line -> line.endsWith(" 0.0"));
    sns.deleteTopic(r -> r.topicArn(topic));
  }

  private void publishAndAwait(String topic, String path, int count) {
    publish(topic, count);
    awaitAccepted(path, count);
  }

  private void publish(String topic, int count) {
    Concurrently.forEach(
        tokens(0, count), _ -> sns.publish(r -> r.topicArn(topic).message("{\"text\":\"m\"}")));
  }

  private void awaitAccepted(String path, int count) {
    eventually(
        () -> assertThat(accepted.stream().filter((path + " m")::equals).count()).isEqualTo(count));
  }

  private String topic(String name, List<String> urls) {
    String topic = sns.createTopic(r -> r.name(name)).topicArn();
    Concurrently.forEach(
        urls,
        url ->
            sns.subscribe(r ->
                r.topicArn(topic)
                    .protocol("http")
                    .endpoint(url)
                    .attributes(Map.of("DeliveryPolicy", NO_RETRY, "RawMessageDelivery", "true"))));
    eventually(() ->
        assertThat(sns.getTopicAttributes(r -> r.topicArn(topic)).attributes())
            .containsEntry("SubscriptionsConfirmed", Integer.toString(urls.size())));
    return topic;
  }

  private String server() {
    RecordingServer server = RecordingServer.concurrent();
    server.handle("/", this::serve);
    servers.add(server);
    return server.url();
  }

  private void serve(HttpExchange exchange) throws IOException {
    JsonNode body = JsonNode.parser().parse(RecordingServer.bodyOf(exchange));
    String path = exchange.getRequestURI().getPath();
    int status = 200;
    if (body.field("Token").isPresent()) {
      sns.confirmSubscription(r -> r.topicArn(text(body, "TopicArn")).token(text(body, "Token")));
    } else {
      status = answers.getOrDefault(path, () -> 200).getAsInt();
      if (status == 200) {
        accepted.add(path + " " + text(body, "text"));
      }
    }
    RecordingServer.respond(exchange, status, "");
  }

  private static String text(JsonNode body, String field) {
    return body.field(field).map(JsonNode::text).orElse("");
  }

  /** The server's latency. */
  private static void take(long millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
  }
}
