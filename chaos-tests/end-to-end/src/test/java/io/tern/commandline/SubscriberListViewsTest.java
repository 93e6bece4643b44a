package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.SnsSdkClient;
import io.tern.chaos.TernCluster;
import io.tern.client.TernClient;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.ListSubscriptionFiguresRequest;
import io.tern.proto.console.ListSubscriptionFiguresResult;
import io.tern.proto.console.SubscriptionFigures;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sns.SnsClient;

/** What the commands and the console's API show of a topic with 30 phones, 20 of them in a list. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SubscriberListViewsTest {
  private static final String REFUSED = "15550000125";
  private static final String BUSY = "15550000126";
  private static final String DEAD_LETTERS = "arn:aws:sqs:us-east-1:000000000000:undelivered";

  private final RecordingServer gateway = RecordingServer.start();
  private final TernCluster cluster =
      TernCluster.start(
          ClusterSpec.ofNodes("list-views", 1).withFlags("--sms-url=" + gateway.url() + "/sms"));
  private final SnsClient sns = SnsSdkClient.of(cluster.endpoints().getFirst());
  private final Tern tern = Tern.inProcess(cluster.grpcTargets().getFirst());
  private final TernClient client = TernClient.builder().endpoints(cluster.grpcTargets()).build();
  private final String topic = sns.createTopic(r -> r.name("news")).topicArn();

  @BeforeAll
  void subscribe() {
    gateway.handle(
        "/sms",
        exchange -> {
          String body = RecordingServer.bodyOf(exchange);
          boolean isDown = body.contains("outage") || body.contains(BUSY);
          RecordingServer.respond(exchange, isDown ? 503 : body.contains(REFUSED) ? 413 : 200, "");
        });
    run("queue create undelivered");
    var ofMembers = Map.of("RedrivePolicy", "{\"deadLetterTargetArn\":\"" + DEAD_LETTERS + "\"}");
    for (int i = 100; i < 130; i++) {
      String phone = "+15550000" + i;
      Map<String, String> attributes = i < 110 ? Map.of() : ofMembers;
      sns.subscribe(r -> r.topicArn(topic).protocol("sms").endpoint(phone).attributes(attributes));
    }
  }

  @AfterAll
  void stop() {
    client.close();
    sns.close();
    cluster.close();
    gateway.close();
  }

  @Test
  void aListIsOneRowAndItsMembersAreCounted() {
    ListSubscriptionFiguresResult page = page();
    assertThat(page.getRows()).isEqualTo(11);
    assertThat(page.getTopic().getSubscriptions()).isEqualTo(30);
    assertThat(page.getSubscriptions(0).getSubscribers()).isEqualTo(20);
    assertThat(page.getSubscriptions(0).getArn()).isEmpty();
    assertThat(run("topology")).containsOnlyOnce("subscribers").contains("subscribers (20)");
    assertThat(run("topic test news tea"))
        .containsOnlyOnce("subscribers")
        .contains("30 of 30 would get it")
        .doesNotContain("are shown");
  }

  @Test
  void membersAreListedExportedAndRecognizedByAnImport(@TempDir Path folder) throws IOException {
    assertThat(run("subscription list").lines().filter(line -> line.contains("sms"))).hasSize(30);
    Path file = Files.writeString(folder.resolve("tern.yaml"), run("export"));
    assertThat(run("import " + file).lines().filter(line -> line.contains("-> +1555")))
        .hasSize(30)
        .allMatch(line -> line.contains("exists"));
  }

  @Test
  void aBroadcastIsOneCopyWithItsProgress() {
    run("recording start --topic news");
    String id = sns.publish(r -> r.topicArn(topic).message("tea")).messageId();
    awaitTrace(
        id,
        "18 delivered, 0 waiting, 1 failed, 1 retried separately; 1 still being retried",
        "not delivered to +" + REFUSED + "; last error",
        "copies found: 12;");
    assertThat(
            tern.run("trace", id, "--output", "json")
                .json()
                .at("/copies/0/broadcast/delivered")
                .asInt())
        .isEqualTo(18);
    SubscriptionFigures list = page().getSubscriptions(0);
    assertThat(list.getWaiting()).isEqualTo(1);
    assertThat(list.getFailing()).as("while a member is retried").isTrue();
    assertThat(member(BUSY).getLastFailure()).contains("503");
    assertThat(member(REFUSED).getLastFailure()).contains("413");
    assertThat(member("15550000127"))
        .matches(healthy -> !healthy.getFailing() && !healthy.hasWaiting())
        .returns("", SubscriptionFigures::getLastFailure);
    assertThat(list.getBroadcasts(0).getMessageId()).isEqualTo(id);
    assertThat(run("queue redrive undelivered")).contains("moved 1");

    run("bus put-rule news {\"source\":[\"outage\"]} topic:news");
    awaitTrace(
        run("bus send default {} --source outage --type News").strip(),
        "0 delivered",
        "paused because the gateway is failing",
        "copies found: 11;");
  }

  private void awaitTrace(String id, String... parts) {
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() ->
            assertThat(run("trace " + id)).contains(parts).doesNotContain("expired", "warning"));
  }

  private SubscriptionFigures member(String digits) {
    return client
        .call(
            ConsoleGrpc.getListSubscriptionFiguresMethod(),
            ListSubscriptionFiguresRequest.newBuilder()
                .setTopicArn(topic)
                .setEndpoint("+" + digits)
                .build())
        .getSubscriptions(0);
  }

  private ListSubscriptionFiguresResult page() {
    return client.call(
        ConsoleGrpc.getListSubscriptionFiguresMethod(),
        ListSubscriptionFiguresRequest.newBuilder().setTopicArn(topic).build());
  }

  @CanIgnoreReturnValue
  private String run(String line) {
    return tern.run(line.split(" ", -1)).done().out();
  }
}
