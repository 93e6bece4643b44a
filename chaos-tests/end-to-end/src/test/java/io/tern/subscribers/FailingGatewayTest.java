package io.tern.subscribers;

import static io.tern.subscribers.PushNode.APPLICATION;
import static io.tern.subscribers.PushNode.eventually;
import static io.tern.subscribers.PushNode.tokens;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.commandline.Tern;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;

/** Whose failure a push gateway's is, and whom it delays. The test clock skips retry delays. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailingGatewayTest {
  private static final String LOST = "sns_number_of_notifications_dropped_total";
  private static final String FAILING = "sns_destination_failing";

  private final PushNode node = new PushNode("--test-mode");
  private final SnsClient sns = node.sns;
  private CompletableFuture<Integer> hanging = new CompletableFuture<>();
  private double lostBefore;

  @BeforeEach
  void reset() {
    Tern.execute("test", "reset", url()).done();
    hanging = new CompletableFuture<>();
    lostBefore = metric(LOST);
    node.answer(_ -> 200);
    node.createTopic();
    node.createApplication();
  }

  @AfterEach
  void nothingIsLost() {
    hanging.complete(200);
    assertThat(metric(LOST)).isEqualTo(lostBefore);
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 401, 403, 404})
  void whileEverythingIsRefusedDeliveriesWaitAndNobodyIsDisabled(int status) {
    subscribe(APPLICATION, 0, 60);
    assertThat(node.delivered(broadcast())).hasSize(60);
    node.answer(_ -> status);
    String id = broadcast();
    String direct = push(APPLICATION, 0);
    advance("1m");
    assertThat(node.cluster.node(0).metrics())
        .contains(FAILING + "{cause=\"" + status + "\",destination=\"" + APPLICATION + "\"");

    node.answer(_ -> 200);
    advance("10m");
    assertThat(node.delivered(id)).isEqualTo(tokens(0, 60));
    assertThat(node.delivered(direct)).containsExactly(0);
    assertThat(enabled()).isEqualTo(60);
    assertThat(metric(FAILING)).isZero();
  }

  @Test
  void deadDevicesAreDisabledAndCountedApart() {
    subscribe(APPLICATION, 0, 100);
    double before = undeliverable("dead-device");
    node.answer(token -> token < 30 ? 404 : token < 40 ? 410 : 200);
    assertThat(node.delivered(broadcast())).isEqualTo(tokens(40, 100));
    // So many refusals in a row can look like an outage. Those count again after an accepted call.
    eventually(() -> {
      var _ = pushAndWaitAMinute(99);
      assertThat(enabled()).isEqualTo(60);
    });
    assertThat(node.attempted(broadcast())).hasSize(60);
    assertThat(undeliverable("dead-device")).isEqualTo(before + 80);
    assertThat(metric(FAILING)).isZero();
  }

  @Test
  void aQuietSystemLosesNothingInAnOutageAndStillFindsAStaleToken() {
    assertThat(node.delivered(pushAndWaitAMinute(0))).hasSize(1);
    node.answer(_ -> 404);
    List<String> ids = tokens(1, 4).stream().map(this::pushAndWaitAMinute).toList();
    node.answer(token -> token == 3 ? 404 : 200);
    assertThat(enabled()).isEqualTo(4);

    tokens(0, 12).forEach(_ -> pushAndWaitAMinute(0));

    assertThat(ids).map(id -> node.delivered(id).size()).containsExactly(1, 1, 0);
    eventually(() -> assertThat(enabled()).isEqualTo(3));
  }

  @Test
  void theBacklogOfADeviceThatIsAlwaysThrottledEndsWithTheRetrySchedule() {
    node.answer(_ -> 429);
    tokens(0, 20)
        .forEach(_ -> {
          var _ = push(APPLICATION, 0);
        });

    advance("5h");
    assertThat(metric("sns_delivery_backlog")).isEqualTo(20);
    advance("2h");

    assertThat(metric("sns_delivery_backlog")).isZero();
    lostBefore += 20;
  }

  @Test
  void aListOfMostlyStaleTokensDoesNotPauseOnceAMemberWasReached() {
    subscribe(APPLICATION, 0, 100);
    node.answer(token -> token % 20 == 0 ? 200 : 404);

    assertThat(node.delivered(broadcast())).containsExactly(0, 20, 40, 60, 80);
  }

  @Test
  void aListWhoseTokensAreAllGoneFinishesAtOnce() {
    subscribe(APPLICATION, 0, 60);
    node.answer(_ -> 410);
    assertThat(node.attempted(broadcast())).hasSize(60);
    eventually(() -> assertThat(enabled()).isZero());
  }

  @Test
  void aListThatGetsOnly404FinishesWithTheRetrySchedule() {
    subscribe(APPLICATION, 0, 10);
    node.answer(_ -> 404);
    var _ = broadcast();
    advance("8h");
    assertThat(metric("sns_delivery_backlog")).isZero();
    assertThat(enabled()).isEqualTo(10);
    lostBefore += 10;
  }

  @ParameterizedTest
  @ValueSource(strings = {"5", "0"})
  void anExpiredPushIsNotDelivered(String timeToLive) {
    double before = undeliverable("expired");
    node.answer(_ -> 503);
    MessageAttributeValue seconds =
        MessageAttributeValue.builder().dataType("String").stringValue(timeToLive).build();
    sns.publish(r ->
        r.targetArn(node.device(0))
            .message("code")
            .messageAttributes(Map.of("AWS.SNS.MOBILE.GCM.TTL", seconds)));
    advance("1m");
    assertThat(undeliverable("expired")).isEqualTo(before + 1);
    assertThat(metric("sns_number_of_notifications_delivered_total")).isZero();
  }

  @Test
  void oneApplicationsHangingCallsDelayNoOthersDirectMessages() {
    String other = application("other");
    node.answer(token -> token >= 1_000 ? hanging.join() : 200);
    List<String> ids =
        tokens(0, 40).stream()
            .map(token -> {
              var _ = push(other, 1_000 + token);
              return push(APPLICATION, token);
            })
            .toList();
    eventually(() -> assertThat(ids).allMatch(id -> node.delivered(id).size() == 1));
    assertThat(sns.listSubscriptions().subscriptions()).hasSize(PushNode.UNLISTED);

    hanging.complete(200);
    advance("1m");
    assertThat(directQueues()).isEqualTo(2);
    sns.deletePlatformApplication(r -> r.platformApplicationArn(other));
    eventually(() -> assertThat(directQueues()).isEqualTo(1));
  }

  @Test
  void oneApplicationsOutagePausesNoOthersBroadcast() {
    String other = application("other");
    subscribe(other, 1_000, 1_030);
    subscribe(APPLICATION, 0, 30);
    subscribe(other, 1_030, 1_060);
    node.answer(token -> token >= 1_000 ? 503 : 200);
    assertThat(node.delivered(broadcast())).isEqualTo(tokens(0, 30));
  }

  /** The gateway answers the first device only once it has had all others, several steps later. */
  @Test
  void aSlowCallOutlivesItsStepAndIsMadeOnce() {
    subscribe(APPLICATION, 0, 600);
    node.answer(token -> token == 0 ? hanging.join() : 200);
    String id = node.publish("tea");
    eventually(() -> assertThat(node.delivered(id)).isEqualTo(tokens(1, 600)));
    hanging.complete(200);
    advance("1m");
    assertThat(node.delivered(id)).isEqualTo(tokens(0, 600));
  }

  private String application(String name) {
    return sns.createPlatformApplication(
            r -> r.name(name).platform("GCM").attributes(Map.of("PlatformCredential", "key")))
        .platformApplicationArn();
  }

  private void subscribe(String application, int from, int until) {
    tokens(from, until)
        .forEach(token -> node.subscribe("application", node.device(application, token), Map.of()));
  }

  private String push(String application, int token) {
    return sns.publish(r -> r.targetArn(node.device(application, token)).message("code"))
        .messageId();
  }

  @CanIgnoreReturnValue
  private String pushAndWaitAMinute(int token) {
    String id = push(APPLICATION, token);
    advance("1m");
    return id;
  }

  private String broadcast() {
    String id = node.publish("tea");
    advance("1s");
    return id;
  }

  private long enabled() {
    return sns
        .listEndpointsByPlatformApplicationPaginator(r -> r.platformApplicationArn(APPLICATION))
        .endpoints()
        .stream()
        .filter(endpoint -> "true".equals(endpoint.attributes().get("Enabled")))
        .count();
  }

  private long directQueues() {
    return node.cluster
        .node(0)
        .metrics()
        .lines()
        .filter(line -> line.startsWith("sns_delivery_backlog") && line.contains("direct/"))
        .count();
  }

  private double undeliverable(String reason) {
    return metric("sns_number_of_notifications_undeliverable_total{reason=\"" + reason);
  }

  private double metric(String series) {
    return node.cluster.node(0).metric(series);
  }

  private void advance(String time) {
    Tern.execute("test", "advance", time, url()).done();
  }

  private String url() {
    return "--url=" + node.cluster.endpoints().getFirst();
  }
}
