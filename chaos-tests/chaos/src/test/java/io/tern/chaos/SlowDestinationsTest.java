package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.client.TernClient;
import io.tern.proto.sns.ConfirmSubscriptionRequest;
import io.tern.proto.sns.PublishRequest;
import io.tern.proto.sns.SnsGrpc;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.recording.MailRelay;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Prints the rates of one node's deliveries to destinations with a real latency. Each case runs
 * twice, and the second run is warm. {@code make measure NAME=destinations} sets their size.
 */
@Tag("limits")
class SlowDestinationsTest {
  private static final int DELIVERIES = Integer.getInteger("tern.destinations.deliveries", 4_000);
  private static final int RUNS = 2;
  private static final Pattern TOKEN = Pattern.compile("\"Token\" ?: ?\"([^\"]+)");

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final SplittableRandom random = new SplittableRandom(1);
  private final AtomicInteger accepted = new AtomicInteger();
  private final AtomicInteger ended = new AtomicInteger();
  private final Queue<String> tokens = new ConcurrentLinkedQueue<>();
  private final MailRelay relay = new MailRelay(20);
  private final int port =
      vertx
          .createHttpServer(
              new HttpServerOptions().setTcpNoDelay(true).setHttp2ClearTextEnabled(false))
          .requestHandler(request -> request.bodyHandler(body -> answer(request, body.toString())))
          .listen(0, "127.0.0.1")
          .await()
          .actualPort();
  private final TernCluster cluster =
      TernCluster.start(
          ClusterSpec.ofNodes("slow-destinations", 1)
              .heap("512m")
              .deliversToLoopback()
              .leavesAtOnce()
              .withFlags(PushGateway.nodeFlags("127.0.0.1", port).toArray(String[]::new))
              .withFlags(relay.nodeFlags()));
  private final DeviceTopic topic = new DeviceTopic(cluster);
  private final TernClient client = ClusterClients.PLAIN.tern(cluster.grpcTargets());

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
    relay.close();
    vertx.close().await();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void webServer(boolean isRaw) {
    subscribe(
        "http",
        1,
        _ -> "http://127.0.0.1:" + port + "/web",
        tokens,
        Map.of("RawMessageDelivery", "" + isRaw));
    for (int run = 0; run < RUNS; run++) {
      measure(
          (isRaw ? "raw, " : "signed, ") + "web server, 250 ms",
          DELIVERIES,
          ended::get,
          () -> publish(DELIVERIES, _ -> PublishRequest.newBuilder().setTopicArn(topic.arn())));
    }
    assertThat(accepted).hasValue(RUNS * DELIVERIES);
  }

  /** Each run has its own devices, because the stale ones are disabled. */
  @Test
  void broadcast() {
    for (int run = 0; run < RUNS; run++) {
      DeviceTopic own =
          new DeviceTopic(() -> ClusterClients.PLAIN.tern(cluster.grpcTargets()), "run" + run);
      own.subscribe(own.createEndpoints(0, DELIVERIES));
      measure(
          "broadcast, 100 ms",
          DELIVERIES,
          ended::get,
          () -> publish(1, _ -> PublishRequest.newBuilder().setTopicArn(own.arn())));
    }
    assertThat(accepted.get()).isGreaterThan(RUNS * DELIVERIES * 9 / 10);
  }

  @Test
  void directPushes() {
    for (int run = 0; run < RUNS; run++) {
      List<String> devices = topic.createEndpoints(run * DELIVERIES, (run + 1) * DELIVERIES);
      measure(
          "direct pushes, 100 ms",
          DELIVERIES,
          ended::get,
          () -> publish(DELIVERIES, i -> PublishRequest.newBuilder().setTargetArn(devices.get(i))));
    }
    assertThat(accepted.get()).isGreaterThan(RUNS * DELIVERIES * 9 / 10);
  }

  @Test
  void mail() {
    int readers = 100;
    int messages = DELIVERIES / 10 / readers;
    subscribe("email", readers, i -> "reader" + i + "@example.com", relay.tokens(), Map.of());
    for (int run = 0; run < RUNS; run++) {
      measure(
          "mail, 20 ms",
          readers * messages,
          () -> relay.mails().size(),
          () -> publish(messages, _ -> PublishRequest.newBuilder().setTopicArn(topic.arn())));
    }
    assertThat(relay.mails()).hasSize(RUNS * readers * messages);
    assertThat(relay.connections()).isLessThan(relay.mails().size() / 5);
  }

  /** Of pushes, one in 500 gets no answer, and 5 % have a stale token. */
  private void answer(HttpServerRequest request, String body) {
    if (body.contains("SubscribeURL\"") && body.contains("\"Token\"")) {
      tokens.add(TOKEN.matcher(body).results().findFirst().orElseThrow().group(1));
      var _ = request.response().end();
      return;
    }
    boolean isWeb = request.uri().equals("/web");
    int draw = isWeb ? -1 : random.nextInt(500);
    int status = draw > 0 && draw <= 25 ? 404 : 200;
    vertx.setTimer(
        isWeb ? 250 : 100,
        _ -> {
          if (draw != 0) {
            accepted.addAndGet(status == 200 ? 1 : 0);
            var _ = request.response().setStatusCode(status).end();
          }
          ended.incrementAndGet();
        });
  }

  private void subscribe(
      String protocol,
      int count,
      IntFunction<String> endpoint,
      Queue<String> requests,
      Map<String, String> attributes) {
    for (int i = 0; i < count; i++) {
      var _ =
          client.call(
              SnsGrpc.getSubscribeMethod(),
              SubscribeRequest.newBuilder()
                  .setTopicArn(topic.arn())
                  .setProtocol(protocol)
                  .putAllAttributes(attributes)
                  .setEndpoint(endpoint.apply(i))
                  .build());
    }
    await().atMost(NumberedQueue.PATIENCE).until(() -> requests.size() == count);
    for (String token : requests) {
      var _ =
          client.call(
              SnsGrpc.getConfirmSubscriptionMethod(),
              ConfirmSubscriptionRequest.newBuilder()
                  .setTopicArn(topic.arn())
                  .setToken(token)
                  .build());
    }
  }

  private void publish(int count, IntFunction<PublishRequest.Builder> to) {
    var _ =
        BulkCalls.all(
            client,
            SnsGrpc.getPublishMethod(),
            IntStream.range(0, count).mapToObj(i -> to.apply(i).setMessage("hello").build()));
  }

  /** From the first publish to the last call. */
  private static void measure(String name, int count, IntSupplier done, Runnable publish) {
    int goal = done.getAsInt() + count;
    long startNanos = System.nanoTime();
    publish.run();
    await(name)
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofMillis(20))
        .until(() -> done.getAsInt() >= goal);
    System.out.printf(
        "  %s: %,d deliveries, %,.0f a second%n",
        name, count, count * 1e9 / (System.nanoTime() - startNanos));
  }
}
