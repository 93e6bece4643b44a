package io.tern.access;

import static io.tern.access.ClosedNode.B;
import static io.tern.access.ClosedNode.WITHIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.client.builder.SdkClientBuilder;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A team keeps to the limits of its account, delays no other team, and its usage is counted. */
@Tag("system")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TeamLimitsTest {
  private static final String NOISY = "222222222222";
  private static final int FLOOD_THREADS = 24;
  private static final int CYCLES = Integer.getInteger("teams.cycles", 35);

  private final ClosedNode node;

  TeamLimitsTest() throws IOException, GeneralSecurityException {
    // Without the optimizing compiler, verifying the signatures of large messages takes all cores.
    node = new ClosedNode("team-limits", 3, "-XX:TieredStopAtLevel=4");
  }

  @AfterAll
  void stop() {
    node.close();
  }

  /** One account's clients, which never retry, and what they have counted. */
  private final class Team implements AutoCloseable {
    private final List<SqsClient> clients;
    private final AtomicLong served = new AtomicLong();
    private final AtomicLong throttled = new AtomicLong();

    Team(Visitor who) {
      clients =
          node.nodes().stream()
              .map(each ->
                  AwsClients.client(
                      withoutRetries(SqsClient.builder()),
                      each.address().endpoint(),
                      who.credentials()))
              .toList();
    }

    SqsClient sqs(long turn) {
      return clients.get((int) (turn % clients.size()));
    }

    /** Any other failure than throttling fails the test. */
    void call(Runnable request) {
      try {
        request.run();
        served.incrementAndGet();
      } catch (AwsServiceException refusal) {
        assertThat(refusal.isThrottlingException()).as(refusal.getMessage()).isTrue();
        throttled.incrementAndGet();
      }
    }

    @Override
    public void close() {
      clients.forEach(SqsClient::close);
    }
  }

  private static <T extends SdkClientBuilder<T, ?>> T withoutRetries(T builder) {
    return builder.overrideConfiguration(each -> each.retryStrategy(AwsRetryStrategy.doNotRetry()));
  }

  @Test
  void aFloodIsThrottledAloneAndCountedAcrossRestarts() throws IOException {
    node.declare(
        "accounts { id: '%s' name: 'noisy' calls_per_second: 150 bytes_per_second: 6000000 max_bytes: 20000000 max_resources: 20 }"
            .formatted(NOISY));
    try (Team noisy = new Team(node.user(NOISY, "noisy", "*", List.of("sqs:*")));
        Team quiet = new Team(node.user(B, "quiet", "*", List.of("sqs:*")))) {
      for (Team team : List.of(noisy, quiet)) {
        team.call(() -> team.sqs(0).createQueue(r -> r.queueName("orders")));
      }
      var _ = p99(quiet);
      Duration alone = p99(quiet);
      AtomicBoolean isOver = new AtomicBoolean();
      CompletableFuture<?>[] flood =
          IntStream.range(0, FLOOD_THREADS)
              .mapToObj(n ->
                  CompletableFuture.runAsync(
                      () -> flood(noisy, n, isOver), Thread::startVirtualThread))
              .toArray(CompletableFuture<?>[]::new);
      try {
        await()
            .atMost(WITHIN)
            .until(() ->
                node.tern("account", "list").contains("20 of 20") && noisy.throttled.get() > 500);
        System.out.println(
            "p99 of the quiet team: alone " + alone + ", beside the flood " + p99(quiet));
      } finally {
        isOver.set(true);
      }
      CompletableFuture.allOf(flood).join();
      assertThat(quiet.throttled).hasValue(0);
      System.out.println(
          "the flood: " + noisy.served + " served, " + noisy.throttled + " throttled");
      assertThat(node.tern("queue", "list", "--account", "noisy").lines()).hasSize(1 + 20);
      node.awaitOutput(node.owner, "overview", "The account " + NOISY + " has reached");

      for (int i = 0; i < node.nodes().size(); i++) {
        SqsClient sqs = quiet.sqs(i);
        quiet.call(sqs::listQueues);
        NodeProcess restarted = node.nodes().get(i);
        var _ = restarted.stop();
        restarted.start();
        restarted.awaitReady();
      }
      awaitMetric("tern_account_requests_total", NOISY, noisy.served.get());
      awaitMetric("tern_account_throttled_requests_total", NOISY, noisy.throttled.get());
      awaitMetric("tern_account_requests_total", B, quiet.served.get());
      awaitMetric("tern_account_resources", NOISY, 20);
    }
  }

  /** A third of the threads each send small messages, send large ones, and create queues. */
  private static void flood(Team team, int thread, AtomicBoolean isOver) {
    String body = "x".repeat(thread % 3 == 1 ? 1_000_000 : 100);
    for (long turn = 0; !isOver.get(); turn++) {
      SqsClient sqs = team.sqs(turn);
      String name = "queue-" + thread + "-" + turn;
      team.call(
          thread % 3 == 2
              ? () -> sqs.createQueue(r -> r.queueName(name))
              : () -> sqs.sendMessage(r -> r.queueUrl("orders").messageBody(body)));
    }
  }

  /** Of the calls that send, receive and delete messages through all nodes. */
  private static Duration p99(Team team) {
    List<Long> nanos = new ArrayList<>();
    for (int turn = 0; turn < CYCLES; turn++) {
      SqsClient sqs = team.sqs(turn);
      List<String> receipts = new ArrayList<>();
      Stream.<Runnable>of(
              () -> sqs.sendMessage(r -> r.queueUrl("orders").messageBody("tea")),
              () ->
                  sqs.receiveMessage(r -> r.queueUrl("orders").waitTimeSeconds(20))
                      .messages()
                      .forEach(each -> receipts.add(each.receiptHandle())),
              () -> sqs.deleteMessage(r -> r.queueUrl("orders").receiptHandle(receipts.getFirst())))
          .forEach(request -> {
            long start = System.nanoTime();
            team.call(request);
            nanos.add(System.nanoTime() - start);
          });
    }
    return Duration.ofNanos(nanos.stream().sorted().toList().get(nanos.size() * 99 / 100));
  }

  @Test
  void theSessionsOfARoleShareItsLimit() {
    node.declare(
        "roles { name: 'pods' policies: 'TernFullAccess' calls_per_second: 3 trust: '%s' }"
            .formatted(ClosedNode.policy("Allow", "sts:*", "'*'")));
    List<Visitor> sessions =
        IntStream.range(0, 40)
            .mapToObj(n ->
                node.owner.in(
                    node.owner.call(
                        "sts AssumeRole",
                        "RoleArn=" + ClosedNode.ROLES + "pods",
                        "RoleSessionName=pod" + n)))
            .toList();

    assertThat(sessions.stream().map(each -> each.call("sqs ListQueues").text()))
        .anyMatch(answer -> answer.contains("ListQueuesResult"))
        .anyMatch(answer -> answer.contains("RequestThrottled"));
  }

  @Test
  void streamsAndOtherResourcesHaveLimitsToo() {
    String account = "333333333333";
    node.declare(
        "accounts { id: '%s' max_stream_bytes: 1000 max_resources: 1 }".formatted(account));
    Visitor who = node.user(account, "streaming", "*", List.of("*"));
    try (KinesisClient kinesis =
            AwsClients.client(
                withoutRetries(KinesisClient.builder()),
                node.address().endpoint(),
                who.credentials());
        SnsClient sns =
            AwsClients.client(
                withoutRetries(SnsClient.builder()),
                node.address().endpoint(),
                who.credentials())) {
      kinesis.createStream(r -> r.streamName("clicks").shardCount(1));
      Runnable put =
          () ->
              kinesis.putRecord(r ->
                  r.streamName("clicks")
                      .partitionKey("k")
                      .data(SdkBytes.fromByteArray(new byte[2_000])));
      put.run();

      assertThrottled(
          () -> kinesis.createStream(r -> r.streamName("more").shardCount(1)),
          "maximum of 1 resources");
      assertThrottled(() -> sns.createTopic(r -> r.name("more")), "maximum of 1 resources");
      await()
          .atMost(WITHIN)
          .untilAsserted(() -> assertThrottled(put, "have reached their maximum size"));
      node.declare("accounts { id: '%s' }".formatted(account));
      put.run();
    }
  }

  private static void assertThrottled(Runnable request, String reason) {
    assertThatThrownBy(request::run)
        .isInstanceOfSatisfying(
            AwsServiceException.class,
            each ->
                assertThat(each.awsErrorDetails().errorCode()).containsPattern("Throttl|Exceeded"))
        .hasMessageContaining(reason);
  }

  @Test
  void moreThanAThousandAccountsAreListedAndShareBoundedSeries()
      throws IOException, GeneralSecurityException {
    try (ClosedNode single = new ClosedNode("many-accounts")) {
      String accounts =
          IntStream.range(0, 1_200)
              .mapToObj(n ->
                  "'9%011d': {name: team-%d, callsPerSecond: 5, maxResources: 9}".formatted(n, n))
              .collect(Collectors.joining(", ", "---\n{format: tern, access: {accounts: {", "}}}"));
      Path file = Files.writeString(single.log().resolveSibling("accounts.yaml"), accounts);
      assertThat(single.tern("access", "apply", file.toString())).contains("created");

      assertThat(single.tern("account", "list").lines().filter(line -> line.contains("0 of 9")))
          .hasSize(1_200);
      String page =
          await()
              .atMost(WITHIN)
              .until(
                  () -> single.owner.page("/metrics").body(),
                  text -> text.contains("account=\"(others)\""));
      assertThat(page.lines().filter(line -> line.startsWith("tern_account_"))).hasSize(7 * 1_001);
    }
  }

  /** Exactly one node has the series. */
  private void awaitMetric(String name, String account, long value) {
    await()
        .atMost(WITHIN)
        .untilAsserted(() ->
            assertThat(
                    node.nodes().stream()
                        .flatMap(each -> node.owner.page(each.address(), "/metrics").body().lines())
                        .filter(line -> line.startsWith(name + "{account=\"" + account))
                        .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))))
                .containsExactly((double) value));
  }
}
