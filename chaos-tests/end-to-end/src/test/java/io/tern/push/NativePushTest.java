package io.tern.push;

import static io.tern.push.PushCluster.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.commandline.DiskSearch;
import io.tern.commandline.Outcome;
import io.tern.push.ProviderMock.Push;
import io.tern.push.PushyServer.Accepted;
import io.tern.recording.RecordingServer;
import io.tern.recording.TunnelProxy;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.model.InvalidParameterException;

/**
 * An AWS SDK program reaches both providers through three closed and encrypted nodes, which call
 * them through a forward proxy.
 */
@Tag("system")
class NativePushTest {

  private static final String ALERT = "{\"aps\":{\"alert\":\"tea ☕\"}}";
  private static final String SILENT = "{\"aps\":{\"content-available\":1}}";

  private final Keys keys = new Keys();

  @Test
  void pushesArriveDirectlyAndByTopic() throws Exception {
    try (ProviderMock mock = new ProviderMock(keys);
        PushyServer apple = new PushyServer(keys);
        TunnelProxy proxy = new TunnelProxy("tern:the pass@word");
        PushCluster nodes =
            new PushCluster(
                ClusterSpec.ofNodes("native-push", 3)
                    .withFlags(PushCluster.CLOSED_AND_ENCRYPTED)
                    .withFlags(
                        "--delivery-allow=127.0.0.1",
                        "--delivery-proxy=http://tern:the%20pass%40word@127.0.0.1:" + proxy.port()),
                keys,
                apple.url(),
                mock)) {
      String iphone = nodes.application("APNS", "shop", keys.appleToken());
      String android = nodes.application("GCM", "shop", keys.serviceAccount());
      toApple(nodes, apple, iphone);
      toGoogle(nodes, mock, android);
      withAttributes(nodes, mock);
      refusals(nodes, iphone, android);

      nodes.subscribe("news", iphone, 70, 100);
      String news = nodes.subscribe("news", android, 100, 130);
      // Most phones get their turn seconds after the publish, and a zero must not have expired
      // then.
      mock.latencyMillis = 1_100;
      Map<String, String> nowOrNever = Map.of("AWS.SNS.MOBILE.FCM.TTL", "0");
      nodes.sns.publish(r ->
          r.topicArn(news)
              .message("for everyone")
              .messageAttributes(PushCluster.attributes(nowOrNever)));
      // The devices below 70 got direct pushes, which can arrive twice after a change of leader.
      eventually(() -> {
        assertThat(apple.accepted)
            .extracting(Accepted::device)
            .filteredOn(device -> device >= 70)
            .hasSameElementsAs(PushCluster.numbers(70, 99));
        assertThat(mock.reached())
            .filteredOn(device -> device >= 70)
            .hasSameElementsAs(PushCluster.numbers(100, 130));
        assertThat(nodes.disabled(iphone)).containsExactly(99);
      });
      byCommand(nodes, iphone);
      assertThat(proxy.requests())
          .contains(
              apple.url().replace("https://", "CONNECT "),
              mock.url().replace("https://", "CONNECT "));
      toSubscriber(nodes, proxy);
      keysAreNowhere(nodes);
    }
  }

  private void toApple(PushCluster nodes, PushyServer apple, String iphone) {
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    String voip = nodes.application("APNS_VOIP", "shop", keys.appleToken());
    String certified = nodes.application("APNS", "certified", keys.appleCertificate(tomorrow));
    assertThat(
            nodes
                .sns
                .getPlatformApplicationAttributes(r -> r.platformApplicationArn(certified))
                .attributes())
        .containsEntry(
            "AppleCertificateExpirationDate", tomorrow.truncatedTo(ChronoUnit.SECONDS).toString());
    nodes.sns.publish(r -> r.targetArn(nodes.device(iphone, 1)).message("tea ☕"));
    publish(nodes, nodes.device(iphone, 2), "APNS", SILENT, Map.of());
    publish(nodes, nodes.device(voip, 3), "APNS_VOIP", ALERT, Map.of());
    publish(nodes, nodes.device(certified, 4), "APNS", ALERT, Map.of());
    eventually(() ->
        assertThat(apple.accepted)
            .containsOnly(
                new Accepted(1, Keys.BUNDLE, "alert", "10", ALERT),
                new Accepted(2, Keys.BUNDLE, "background", "5", SILENT),
                new Accepted(3, Keys.BUNDLE + ".voip", "voip", "10", ALERT),
                new Accepted(4, Keys.BUNDLE, "alert", "10", ALERT)));
  }

  private static void toGoogle(PushCluster nodes, ProviderMock mock, String android) {
    String device = nodes.device(android, 5);
    String token = "'token':'" + ProviderMock.token(5) + "'";
    Map<String, String> forms =
        Map.of(
            "{'fcmV1Message':{'message':{'topic':'others','notification':{'title':'Tea'}}}}",
            "{'notification':{'title':'Tea'}," + token + "}",
            "{'data':{'cups':2},'priority':'high','time_to_live':0}",
            "{'data':{'cups':'2'},'webpush':{'data':{'cups':'2'}},'android':{'data':{'cups':'2'},'priority':'high','ttl':'0s'},"
                + token
                + "}");
    forms.forEach((published, sent) -> {
      publish(nodes, device, "GCM", published.replace('\'', '"'), Map.of());
      eventually(() ->
          assertThat(mock.accepted)
              .extracting(Push::body)
              .contains(new JsonObject(sent.replace('\'', '"'))));
    });
  }

  private void withAttributes(PushCluster nodes, ProviderMock sandbox) {
    String device = nodes.device(nodes.application("APNS_SANDBOX", "shop", keys.appleToken()), 6);
    publish(
        nodes,
        device,
        "APNS_SANDBOX",
        ALERT,
        Map.of(
            "AWS.SNS.MOBILE.APNS.PUSH_TYPE", "liveactivity",
            "AWS.SNS.MOBILE.APNS.PRIORITY", "5",
            "AWS.SNS.MOBILE.APNS.COLLAPSE_ID", "order-7",
            "AWS.SNS.MOBILE.APNS.TOPIC", "com.example.other",
            "AWS.SNS.MOBILE.APNS_SANDBOX.TTL", "600"));
    eventually(() -> assertThat(sandbox.reached()).contains(6));
    Map<String, String> headers =
        sandbox.accepted.stream()
            .filter(push -> push.device() == 6)
            .findFirst()
            .orElseThrow()
            .headers();
    assertThat(headers)
        .containsEntry("apns-push-type", "liveactivity")
        .containsEntry("apns-priority", "5")
        .containsEntry("apns-collapse-id", "order-7")
        .containsEntry("apns-topic", "com.example.other");
    assertThat(
            Long.parseLong(headers.getOrDefault("apns-expiration", ""))
                - Instant.now().getEpochSecond())
        .isBetween(1L, 601L);
  }

  /** Programs tell these errors apart by their texts. */
  private static void refusals(PushCluster nodes, String iphone, String android) {
    String apple = nodes.device(iphone, 1);
    String google = nodes.device(android, 5);
    String protocol = "Message Reason: Invalid notification for protocol ";
    assertInvalid(
        () -> nodes.sns.publish(r -> r.targetArn(apple).message("x".repeat(5_000))),
        protocol + "APNS: Notification is too long");
    assertInvalid(
        () -> nodes.sns.publish(r -> r.targetArn(google).message("x".repeat(5_000))),
        protocol + "GCM: Notification data is larger than allowed limit");
    assertInvalid(
        () -> publish(nodes, google, "GCM", "tea", Map.of()),
        protocol + "GCM: Notification is malformed");

    String notHexadecimal =
        "Token Reason: iOS device tokens must be no more than 400 hexadecimal characters";
    for (String token : List.of("<a1b2c3d4 e5f60718>", "ab".repeat(201))) {
      Map<String, String> attributes = Map.of("Token", token);
      assertInvalid(
          () ->
              nodes.sns.createPlatformEndpoint(r -> r.platformApplicationArn(iphone).token(token)),
          notHexadecimal);
      assertInvalid(
          () -> nodes.sns.setEndpointAttributes(r -> r.endpointArn(apple).attributes(attributes)),
          notHexadecimal);

      Map<String, String> id = Map.of("TernEndpointId", UUID.randomUUID().toString());
      String imported =
          nodes
              .sns
              .createPlatformEndpoint(
                  r -> r.platformApplicationArn(iphone).token(token).attributes(id))
              .endpointArn();
      nodes.sns.setEndpointAttributes(r -> r.endpointArn(imported).attributes(attributes));
      assertThat(
              nodes
                  .sns
                  .createPlatformEndpoint(r -> r.platformApplicationArn(iphone).token(token))
                  .endpointArn())
          .isEqualTo(imported);
    }
  }

  private static void assertInvalid(ThrowingCallable call, String reason) {
    assertThatThrownBy(call)
        .isInstanceOf(InvalidParameterException.class)
        .hasMessageStartingWith("Invalid parameter: " + reason);
  }

  private static void byCommand(PushCluster nodes, String iphone) {
    assertThat(nodes.tern("push", "list").done().out())
        .containsPattern("APNS/certified +Certificate +20")
        .contains("GCM/shop");
    String prefix = nodes.device(iphone, 98).replaceFirst("[^/]*$", "");
    String found =
        nodes
            .tern("push", "find", "APNS/shop", ProviderMock.token(99), "--output=json")
            .json()
            .get("arn")
            .asText();
    assertThat(found).startsWith(prefix);
    assertThat(nodes.tern("push", "find", "APNS/shop", "ab").out())
        .contains("no endpoint of APNS/shop has that token");
    assertThat(nodes.tern("push", "test", nodes.device(iphone, 1), ALERT).done().out())
        .startsWith("accepted");
    Outcome refused = nodes.tern("push", "test", found, "tea");
    assertThat(refused.exit()).isEqualTo(1);
    assertThat(refused.out()).contains("not accepted: APNs answered 410 Unregistered");
  }

  private static void toSubscriber(PushCluster nodes, TunnelProxy proxy) throws Exception {
    try (RecordingServer subscriber = RecordingServer.start()) {
      subscriber.handle("/", exchange -> RecordingServer.respond(exchange, 200, ""));
      String topic = nodes.sns.createTopic(r -> r.name("hooks")).topicArn();
      nodes.sns.subscribe(
          r -> r.topicArn(topic).protocol("http").endpoint(subscriber.url() + "/in"));
      eventually(() -> assertThat(subscriber.requests()).isNotEmpty());
      assertThat(proxy.requests()).contains("CONNECT 127.0.0.1:" + subscriber.port());
    }
    assertThat(nodes.logs()).doesNotContain("pass%40word", "pass@word", proxy.authorization());
  }

  private void keysAreNowhere(PushCluster nodes) throws Exception {
    Outcome export = nodes.tern("export");
    assertThat(export.out()).contains("platform applications and their endpoints are left out");
    assertThat(nodes.logs() + export.out() + nodes.sns.listPlatformApplications())
        .doesNotContain(keys.secrets());
    NodeProcess node = nodes.cluster.node(2);
    node.kill();
    Map<String, byte[]> markers = new HashMap<>(Map.of("name", "GCM/shop".getBytes(UTF_8)));
    keys.secrets().forEach(secret -> markers.put(secret, secret.getBytes(UTF_8)));
    assertThat(DiskSearch.found(markers, List.of(nodes.cluster.dataOf(node))))
        .containsExactly("name");
  }

  private static void publish(
      PushCluster nodes,
      String device,
      String platform,
      String payload,
      Map<String, String> attributes) {
    nodes.sns.publish(r ->
        r.targetArn(device)
            .messageStructure("json")
            .message(JsonObject.of(platform, payload).encode())
            .messageAttributes(PushCluster.attributes(attributes)));
  }
}
