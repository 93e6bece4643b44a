package io.tern.push;

import static io.tern.push.PushCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.push.ProviderMock.Answer;
import io.tern.recording.RecordingServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;

/** What a node reports about devices and phones: events, the delivery log and opt-outs. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecipientFeedbackTest {

  private static final String ROLE = "arn:aws:iam::000000000000:role/logs";
  private static final String STOPPED = "+15550100001";

  private final Keys keys = new Keys();
  private final ProviderMock mock = new ProviderMock(keys);
  private final Queue<String> texts = new ConcurrentLinkedQueue<>();
  private final RecordingServer gateway = gateway();
  private final PushCluster node =
      new PushCluster(
          ClusterSpec.ofNodes("recipient-feedback", 1)
              .withFlags(
                  "--sms-url=" + gateway.url(),
                  "--push-url=" + gateway.url(),
                  "--push-body={pushType} {priority} {collapseId} {topic} {bundleId}",
                  "--lambda-url=" + gateway.url(),
                  "--delivery-allow=127.0.0.1",
                  "--sms-body={to} {text} {senderId} {type} {originationNumber}",
                  "--sms-opted-out=\"code\": ?21610"),
          keys,
          "",
          mock);

  private RecordingServer gateway() {
    RecordingServer server = RecordingServer.concurrent();
    server.handle(
        "/",
        exchange -> {
          String body = RecordingServer.bodyOf(exchange).strip();
          texts.add(body);
          boolean isStopped = body.startsWith(STOPPED) || body.contains("refuse-me");
          RecordingServer.respond(
              exchange, isStopped ? 400 : 201, isStopped ? "{\"code\": 21610}" : "{}");
        });
    return server;
  }

  @BeforeEach
  void reset() {
    mock.reset();
    texts.clear();
  }

  @AfterAll
  void stop() {
    node.close();
    mock.close();
    gateway.close();
  }

  @Test
  void eachChangeOfAnEndpointHasOneEvent() {
    String application = node.application("GCM", "changes", keys.serviceAccount());
    String topic = node.eventTopic("changes");
    node.set(
        application,
        Map.of(
            "EventEndpointCreated",
            topic,
            "EventEndpointUpdated",
            topic,
            "EventEndpointDeleted",
            topic));
    String device = node.device(application, 1);
    node.device(application, 1);
    for (int twice = 0; twice < 2; twice++) {
      node.sns.setEndpointAttributes(
          r -> r.endpointArn(device).attributes(Map.of("CustomUserData", "ann")));
    }
    node.sns.deleteEndpoint(r -> r.endpointArn(device));
    node.sns.deleteEndpoint(r -> r.endpointArn(device));
    String last = node.device(application, 2);
    List<JsonObject> events = node.events("changes", 4);
    assertThat(events)
        .extracting(each -> each.getString("EventType") + " " + each.getString("EndpointArn"))
        .containsExactlyInAnyOrder(
            "EndpointCreated " + device,
            "EndpointUpdated " + device,
            "EndpointDeleted " + device,
            "EndpointCreated " + last);
    assertThat(events.getFirst().getMap())
        .containsEntry("Resource", application)
        .containsEntry("Service", "SNS");
    assertThat(Instant.parse(events.getFirst().getString("Time"))).isBefore(Instant.now());
  }

  @Test
  void aFailedPushHasAnEventAndALineInTheLog() {
    String application = node.application("GCM", "failures", keys.serviceAccount());
    String news = node.subscribe("failing", application, 0, 20);
    String dead = node.device(application, 19);
    String topic = node.eventTopic("failures");
    node.sns.subscribe(r -> r.topicArn(topic).protocol("application").endpoint(dead));
    node.set(
        application,
        Map.of(
            "EventDeliveryFailure", topic,
            "EventEndpointUpdated", node.eventTopic("disabled"),
            "SuccessFeedbackRoleArn", ROLE,
            "FailureFeedbackRoleArn", ROLE,
            "SuccessFeedbackSampleRate", "100"));
    mock.answer = push -> push.device() == 19 ? Answer.stale(push) : Answer.OK;

    String direct = node.sns.publish(r -> r.targetArn(dead).message("tea")).messageId();
    assertThat(node.events("failures", 1).getFirst().getMap())
        .containsEntry("EventType", "DeliveryFailure")
        .containsEntry("FailureType", "InvalidPlatformToken")
        .containsEntry("FailureMessage", "Platform token associated with the endpoint is not valid")
        .containsEntry("MessageId", direct)
        .containsEntry("DeliveryAttempts", 1)
        .containsEntry("EndpointArn", dead);
    assertThat(node.events("disabled", 1).getFirst().getString("EndpointArn")).isEqualTo(dead);

    String broadcast = node.sns.publish(r -> r.topicArn(news).message("tea")).messageId();
    assertThat(node.events("failures", 1))
        .as("no event about the event that the dead device has missed")
        .extracting(each -> each.getString("MessageId") + each.getString("FailureType"))
        .containsExactly(broadcast + "EndpointDisabled");
    eventually(() ->
        assertThat(node.logs())
            .containsPattern(direct + ".*UNREGISTERED.*FAILURE")
            .containsPattern(broadcast + ".*SUCCESS"));
  }

  @Test
  void aDeletedEventTopicIsReportedAndBlocksNothing() {
    String application = node.application("GCM", "stray", keys.serviceAccount());
    assertThatThrownBy(() ->
            node.set(
                application,
                Map.of(
                    "EventEndpointCreated",
                    node.eventTopic("gone").replace("000000000000", "111111111111"))))
        .hasMessageContaining("EventEndpointCreated is not an existing Topic");
    Map<String, String> gone = Map.of("EventEndpointCreated", PushCluster.ARN + "gone");
    node.set(application, gone);
    node.sns.deleteTopic(r -> r.topicArn(PushCluster.ARN + "gone"));
    node.set(application, gone);
    node.device(application, 1);
    eventually(() ->
        assertThat(node.logs())
            .contains("an event cannot be published application=" + application));
    node.set(application, Map.of("EventEndpointCreated", node.eventTopic("stray")));
    String second = node.device(application, 2);
    assertThat(node.events("stray", 1))
        .extracting(each -> each.getString("EndpointArn"))
        .containsExactly(second);
  }

  @Test
  void eventsForAThrottledTopicWaitVisiblyUntilAnotherIsNamed() {
    String application = node.application("GCM", "stalled", keys.serviceAccount());
    String full = node.eventTopic("full");
    node.sqs.tagQueue(r -> r.queueUrl("full").tags(Map.of("tern:max-messages", "1")));
    eventually(() ->
        assertThatThrownBy(() -> node.sns.publish(r -> r.topicArn(full).message("{}")))
            .isNotNull());
    node.set(application, Map.of("EventEndpointCreated", full));
    String device = node.device(application, 1);
    eventually(() -> assertThat(node.cluster.node(0).metrics()).contains("cause=\"event-topic\""));
    eventually(() ->
        assertThat(node.logs())
            .contains("events wait because their topic takes none application=" + application));
    node.set(application, Map.of("EventEndpointCreated", node.eventTopic("roomy")));
    assertThat(node.events("roomy", 1))
        .extracting(each -> each.getString("EndpointArn"))
        .containsExactly(device);
    eventually(() -> assertThat(node.cluster.node(0).metrics()).doesNotContain("event-topic"));
  }

  @Test
  void eventsAndOptOutsSurviveAKill() {
    String application = node.application("GCM", "killed", keys.serviceAccount());
    node.set(application, Map.of("EventEndpointCreated", node.eventTopic("killed")));
    node.tern("sms", "opt-out", "+15550100009").done();
    Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    NodeProcess process = node.cluster.node(0);
    try (ExecutorService apps = Executors.newFixedThreadPool(16)) {
      for (int number : PushCluster.numbers(0, 2_000)) {
        var _ =
            apps.submit(
                () -> process.isAlive() && acknowledged.add(node.device(application, number)));
      }
      eventually(() -> assertThat(acknowledged).hasSizeGreaterThan(100));
      process.kill();
    }
    process.start();
    process.awaitReady();
    Set<String> stored = new HashSet<>();
    node.sns
        .listEndpointsByPlatformApplicationPaginator(r -> r.platformApplicationArn(application))
        .endpoints()
        .forEach(each -> stored.add(each.endpointArn()));
    Set<String> announced = new HashSet<>();
    while (announced.size() < stored.size()) {
      node.events("killed", 1).forEach(each -> announced.add(each.getString("EndpointArn")));
    }
    assertThat(announced).isEqualTo(stored).containsAll(acknowledged);
    assertThat(isOptedOut("+15550100009")).isTrue();
  }

  @Test
  void aNumberOptsOutAtTheProviderOrByCommandAndInAgain() {
    String other = "+15550100002";
    Map<String, String> settings =
        Map.of(
            "DeliveryStatusIAMRole",
            ROLE,
            "DeliveryStatusSuccessSamplingRate",
            "100",
            "DefaultSenderID",
            "Shop",
            "DefaultSMSType",
            "Transactional");
    node.sns.setSMSAttributes(r -> r.attributes(settings));
    String topic = node.sns.createTopic(r -> r.name("texts")).topicArn();
    for (String number : List.of(STOPPED, other, other.substring(1))) {
      node.sns.subscribe(r -> r.topicArn(topic).protocol("sms").endpoint(number));
    }
    String first = node.sns.publish(r -> r.phoneNumber(STOPPED).message("first")).messageId();
    eventually(() -> assertThat(isOptedOut(STOPPED)).isTrue());
    assertThat(node.tern("sms", "opt-out", "+1 (555) 010-0002", STOPPED).done().out())
        .contains("2 numbers");
    assertThat(node.tern("sms", "opt-out", "555").exit()).isEqualTo(2);
    assertThat(node.sns.listPhoneNumbersOptedOut().phoneNumbers()).contains(STOPPED, other);

    node.sns.publish(r -> r.phoneNumber(other).message("unwanted"));
    String unwanted = node.sns.publish(r -> r.topicArn(topic).message("unwanted")).messageId();
    eventually(
        () -> assertThat(node.logs().lines().filter(line -> line.contains(unwanted))).hasSize(2));
    eventually(() -> assertThat(node.logs()).containsPattern(first + ".*opted out.*FAILURE"));
    assertOptsIn(other);
  }

  private void assertOptsIn(String other) {
    assertThat(isOptedOut(other.substring(1))).isTrue();
    node.sns.optInPhoneNumber(r -> r.phoneNumber("+1-555-010-0002"));
    Map<String, MessageAttributeValue> own =
        PushCluster.attributes(
            Map.of(
                "AWS.MM.SMS.OriginationNumber",
                "+15550100000",
                "AWS.SNS.SMS.SenderID",
                "Tea",
                "AWS.SNS.SMS.SMSType",
                "Promotional"));
    String welcome =
        node.sns
            .publish(r -> r.phoneNumber("1-555-010-0002").message("welcome").messageAttributes(own))
            .messageId();
    eventually(() ->
        assertThat(texts)
            .containsExactly(
                STOPPED + " first Shop Transactional",
                other + " welcome Tea Promotional +15550100000"));
    eventually(() -> assertThat(node.logs()).containsPattern(welcome + ".*SUCCESS"));
  }

  @Test
  void aPlatformThatIsNotTurnedOnGoesToTheGatewayWithItsOptions() {
    String device = node.device(node.application("APNS", "gateway", keys.appleToken()), 1);
    Map<String, MessageAttributeValue> own =
        PushCluster.attributes(
            Map.of("AWS.SNS.MOBILE.APNS.COLLAPSE_ID", "c", "AWS.SNS.MOBILE.APNS.TOPIC", "t"));
    node.sns.publish(r -> r.targetArn(device).message("tea").messageAttributes(own));
    eventually(() -> assertThat(texts).containsExactly("alert 10 c t " + Keys.BUNDLE));
    assertThat(mock.connections).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"HTTP", "Lambda", "Application"})
  void theFeedbackAttributesOfATopicChooseWhatIsLogged(String protocol) throws IOException {
    Map<String, String> attributes =
        Map.of(
            protocol + "SuccessFeedbackRoleArn", ROLE,
            protocol + "FailureFeedbackRoleArn", ROLE,
            protocol + "SuccessFeedbackSampleRate", "0");
    String topic = node.sns.createTopic(r -> r.name(protocol).attributes(attributes)).topicArn();
    subscribe(topic, protocol.toLowerCase(Locale.ROOT));
    mock.answer =
        push ->
            push.body().encode().contains("refuse-me")
                ? new Answer(400, "INVALID_ARGUMENT")
                : Answer.OK;
    String unsampled = node.sns.publish(r -> r.topicArn(topic).message("tea")).messageId();
    eventually(() -> assertThat(texts.size() + mock.answered.get()).isPositive());
    String refused = node.sns.publish(r -> r.topicArn(topic).message("refuse-me")).messageId();
    eventually(() -> assertThat(node.logs()).containsPattern(refused + ".*FAILURE"));
    assertThat(node.logs()).doesNotContain(unsampled);
    node.sns.setTopicAttributes(r ->
        r.topicArn(topic)
            .attributeName(protocol + "SuccessFeedbackSampleRate")
            .attributeValue("100"));
    String sampled = node.sns.publish(r -> r.topicArn(topic).message("tea")).messageId();
    eventually(() -> assertThat(node.logs()).containsPattern(sampled + ".*SUCCESS"));
  }

  private void subscribe(String topic, String protocol) {
    String endpoint =
        switch (protocol) {
          case "lambda" -> "arn:aws:lambda:us-east-1:000000000000:function:logged";
          case "http" -> gateway.url();
          default -> node.device(node.application("GCM", "logged", keys.serviceAccount()), 1);
        };
    node.sns.subscribe(r -> r.topicArn(topic).protocol(protocol).endpoint(endpoint));
    if (protocol.equals("http")) {
      eventually(() -> assertThat(texts).isNotEmpty());
      node.sns.confirmSubscription(
          r -> r.topicArn(topic).token(new JsonObject(texts.remove()).getString("Token")));
    }
  }

  private boolean isOptedOut(String number) {
    return node.sns.checkIfPhoneNumberIsOptedOut(r -> r.phoneNumber(number)).isOptedOut();
  }
}
