package io.tern.subscribers;

import static io.tern.subscribers.PushNode.APPLICATION;
import static io.tern.subscribers.PushNode.REDRIVE;
import static io.tern.subscribers.PushNode.TOPIC;
import static io.tern.subscribers.PushNode.UNLISTED;
import static io.tern.subscribers.PushNode.eventually;
import static io.tern.subscribers.PushNode.tokens;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.commandline.Tern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.Endpoint;
import software.amazon.awssdk.services.sns.model.EndpointDisabledException;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sns.model.NotFoundException;
import software.amazon.awssdk.services.sns.model.Subscription;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * Members of subscriber lists behave as other subscriptions do. The test clock skips retry delays.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ListedSubscribersTest {
  private final PushNode node = new PushNode("--test-mode");
  private final SnsClient sns = node.sns;

  @BeforeEach
  void reset() {
    Tern.execute("test", "reset", url()).done();
    node.answer(_ -> 200);
    node.sqs.createQueue(r -> r.queueName("dead"));
    node.createTopic();
    node.createApplication();
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @Test
  void aSubscriptionKeepsItsArnAndAttributes() {
    String arn = node.subscribe("sms", "+15550100", REDRIVE);
    assertThat(arn).matches(TOPIC + ":[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    assertThat(node.subscribe("sms", "+15550100", Map.of())).isEqualTo(arn);
    assertThatThrownBy(
            () -> node.subscribe("sms", "+15550100", Map.of("FilterPolicy", "{\"a\":[1]}")))
        .hasMessageContaining("already exists with different attributes");
    assertThat(attributes(arn))
        .containsAllEntriesOf(REDRIVE)
        .containsAllEntriesOf(
            Map.of(
                "SubscriptionArn",
                arn,
                "TopicArn",
                TOPIC,
                "Owner",
                "000000000000",
                "Protocol",
                "sms",
                "Endpoint",
                "+15550100",
                "PendingConfirmation",
                "false"));
    String other = sns.createTopic(r -> r.name("other")).topicArn();
    assertThatThrownBy(() -> attributes(arn.replace(TOPIC, other)))
        .isInstanceOf(NotFoundException.class);

    unsubscribe(arn);
    unsubscribe(arn);
    node.assertCounts(0, 0, 0);
    assertThat(node.subscribe("sms", "+15550100", Map.of())).isNotEqualTo(arn);
    assertThatThrownBy(() -> attributes(arn)).isInstanceOf(NotFoundException.class);
  }

  @Test
  void pagesShowEverySubscriptionAndEndpointOnce() {
    List<String> arns = new ArrayList<>(node.subscribeDevices(0, 50));
    arns.add(node.subscribe("sms", "+15550100", Map.of()));
    node.subscribe("email", "pending@example.com", Map.of());
    arns.add("PendingConfirmation");
    arns.addAll(node.subscribeDevices(50, 105));

    node.assertCounts(106, 1, 0);
    List<Subscription> ofTopic =
        sns.listSubscriptionsByTopicPaginator(r -> r.topicArn(TOPIC)).subscriptions().stream()
            .toList();
    assertThat(ofTopic)
        .extracting(Subscription::subscriptionArn)
        .hasSize(UNLISTED + arns.size())
        .containsAll(arns);
    assertThat(sns.listSubscriptionsPaginator().subscriptions().stream())
        .containsExactlyInAnyOrderElementsOf(ofTopic);
    assertThat(endpoints()).hasSize(105).doesNotHaveDuplicates();
    assertThat(node.delivered(broadcast())).isEqualTo(tokens(0, 105));
    assertThat(Tern.execute("test", "sms", url()).done().out()).containsOnlyOnce("+15550100");
  }

  @Test
  void anEndpointIsFoundByItsCurrentToken() {
    node.subscribeDevices(0, 1);
    String device = node.device(0);
    assertThatThrownBy(() ->
            sns.createPlatformEndpoint(
                r -> r.platformApplicationArn(APPLICATION).token("0").customUserData("x")))
        .hasMessageContaining(device + " already exists with the same Token");

    setEndpoint(device, "Token", "7");
    assertThat(node.device(7)).isEqualTo(device);
    String second = node.device(0);
    assertThat(second).isNotEqualTo(device).isEqualTo(node.device(0));
    assertThat(node.delivered(broadcast())).containsExactly(7);

    setEndpoint(second, "Token", "7");
    sns.deleteEndpoint(r -> r.endpointArn(second));
    assertThat(node.device(7)).as("after two endpoints had the token").isEqualTo(device);
    assertThat(endpoints()).containsExactly(device);
  }

  @Test
  void aGoneDeviceIsDisabledAndItsDeadLettersCanBeRedriven() {
    List<String> arns = node.subscribeDevices(0, 3);
    String gone = node.device(1);
    node.answer(token -> token == 0 ? 200 : 410);
    String first = broadcast();
    awaitDeadLetters(2);
    eventually(() ->
        assertThat(sns.getEndpointAttributes(r -> r.endpointArn(gone)).attributes())
            .containsEntry("Enabled", "false"));
    assertThatThrownBy(() -> sns.publish(r -> r.targetArn(gone).message("m")))
        .isInstanceOf(EndpointDisabledException.class);
    assertThat(node.attempted(first)).containsExactlyInAnyOrder(0, 1, 2);
    unsubscribe(arns.get(2));
    String second = broadcast();
    awaitDeadLetters(3);
    assertThat(node.attempted(second)).containsExactly(0);

    node.answer(_ -> 200);
    setEndpoint(gone, "Enabled", "true");
    assertThat(node.tern.run("queue", "redrive", "dead").err())
        .contains("moved 2 of 3", "its subscription no longer exists");
    eventually(() -> assertThat(node.delivered(first)).containsExactly(0, 1));
    eventually(() -> assertThat(node.delivered(second)).containsExactly(0, 1));
  }

  @Test
  void runsOfFailingRecipientsDoNotStarveTheOthers() {
    node.subscribeDevices(0, 60);
    node.answer(token -> token < 30 || token >= 55 ? 503 : 200);
    String id = broadcast();
    advance("1m");
    assertThat(node.delivered(id)).isEqualTo(tokens(30, 55));

    node.answer(_ -> 200);
    advance("20m");
    assertThat(node.delivered(id)).isEqualTo(tokens(0, 60));
  }

  @Test
  void aBroadcastResumesAlthoughTheEndOfItsListKeepsFailing() {
    node.subscribeDevices(0, 45);
    node.answer(_ -> 503);
    String id = broadcast();
    node.answer(token -> token < 20 ? 200 : 503);
    advance("30s");
    assertThat(node.delivered(id)).isEqualTo(tokens(0, 20));
  }

  @Test
  void aDeadLetterQueueThatIsSetLaterCanBeRedriven() {
    String arn = node.subscribe("application", node.device(0), Map.of());
    assertThat(node.tern.run("queue", "redrive", "dead").exit()).isEqualTo(1);
    REDRIVE.forEach((name, value) -> setSubscription(arn, name, value));
    node.answer(_ -> 413);
    String id = broadcast();
    awaitDeadLetters(1);
    node.answer(_ -> 200);
    eventually(() -> node.tern.run("queue", "redrive", "dead").done());
    eventually(() -> assertThat(node.delivered(id)).containsExactly(0));
  }

  @Test
  void anOutageBeyondTheRetryScheduleLeavesADeadLetterForEachSubscriber() {
    node.subscribeDevices(0, 12);
    node.answer(_ -> 503);
    String id = broadcast();
    advance("5h");
    awaitDeadLetters(0);
    advance("3h");
    awaitDeadLetters(12);
    assertThat(node.attempted(id)).filteredOn(token -> token == 0).hasSize(51);

    int attempts = node.attempted(id).size();
    node.tern.run("queue", "redrive", "dead").done();
    eventually(() -> assertThat(node.attempted(id)).hasSizeGreaterThanOrEqualTo(attempts + 12));
    node.answer(_ -> 200);
    advance("20m");
    assertThat(node.delivered(id))
        .as("a redrive starts the retries again")
        .isEqualTo(tokens(0, 12));
  }

  @Test
  void aPausedBroadcastReachesThoseWhoWereAndStillAreSubscribed() {
    List<String> arns = node.subscribeDevices(0, 60);
    node.answer(_ -> 503);
    String id = broadcast();
    assertThat(node.attempted(id)).as("the cursor has paused").doesNotContain(40);

    node.subscribeDevices(60, 62);
    unsubscribe(arns.get(0));
    unsubscribe(arns.get(40));
    node.subscribeDevices(40, 42);
    setSubscription(arns.get(42), "RedrivePolicy", "");
    node.answer(_ -> 200);
    advance("20m");

    assertThat(node.delivered(id))
        .isEqualTo(tokens(1, 60).stream().filter(token -> token != 40).toList());
    assertThat(node.delivered(broadcast())).isEqualTo(tokens(1, 62));
    awaitDeadLetters(0);
  }

  @Test
  void aFilterCanBeSetAndRemovedLater() {
    List<String> arns = node.subscribeDevices(0, 3);
    setSubscription(arns.get(1), "FilterPolicy", "{\"kind\":[\"tea\"]}");
    setSubscription(arns.get(2), "FilterPolicy", "{\"kind\":[\"tea\"]}");
    setSubscription(arns.get(2), "FilterPolicyScope", "MessageBody");
    MessageAttributeValue tea =
        MessageAttributeValue.builder().dataType("String").stringValue("tea").build();
    String byAttribute =
        sns.publish(r -> r.topicArn(TOPIC).message("m").messageAttributes(Map.of("kind", tea)))
            .messageId();
    String byBody = node.publish("{\"kind\":\"tea\"}");

    assertThat(node.delivered(broadcast())).containsExactly(0);
    assertThat(node.delivered(byAttribute)).containsExactly(0, 1);
    assertThat(node.delivered(byBody)).containsExactly(0, 2);
    assertThat(
            node.cluster
                .node(0)
                .metric(
                    "sns_number_of_notifications_filtered_out_total{account=\"000000000000\",reason=\"invalid-message-body\""))
        .isEqualTo(2);
    setSubscription(arns.get(1), "FilterPolicy", "{}");
    assertThat(node.delivered(broadcast())).containsExactly(0, 1);
  }

  @Test
  void aRecreatedTopicHasNoneOfTheOldSubscribersOrDeliveries() {
    List<String> old = node.subscribeDevices(0, 12);
    node.answer(_ -> 503);
    String waiting = broadcast();
    sns.deleteTopic(r -> r.topicArn(TOPIC));
    assertThat(sns.listSubscriptions().subscriptions()).isEmpty();

    node.createTopic();
    assertThat(node.subscribeDevices(0, 2)).doesNotContainAnyElementsOf(old);
    unsubscribe(old.getFirst());
    node.answer(_ -> 200);
    advance("20m");
    node.assertCounts(2, 0, 0);
    assertThat(node.delivered(waiting)).isEmpty();
    assertThat(node.delivered(broadcast())).containsExactly(0, 1);
  }

  @Test
  void aRecreatedApplicationHasNoneOfTheOldEndpoints() {
    node.subscribeDevices(0, 3);
    String old = node.device(0);
    sns.deletePlatformApplication(r -> r.platformApplicationArn(APPLICATION));
    node.createApplication();
    String again = node.device(1);
    assertThatThrownBy(() -> sns.getEndpointAttributes(r -> r.endpointArn(old)))
        .isInstanceOf(NotFoundException.class);

    advance("1m");
    assertThat(endpoints()).containsExactly(again);
    assertThat(node.delivered(broadcast())).containsExactly(1);
    awaitDeadLetters(2);
  }

  @Test
  void largeMessagesAreAllowedOnceTheLastPhoneHasLeft() {
    String arn = node.subscribe("sms", "+15550100", Map.of());
    Runnable enlarge =
        () ->
            sns.setTopicAttributes(r ->
                r.topicArn(TOPIC).attributeName("MaximumMessageSize").attributeValue("1048576"));
    assertThatThrownBy(enlarge::run).hasMessageContaining("protocol sms");
    unsubscribe(arn);
    enlarge.run();
  }

  /** Publishes, and returns the message's id when no delivery is due any more. */
  private String broadcast() {
    String id = node.publish("tea");
    advance("1s");
    return id;
  }

  private void advance(String time) {
    Tern.execute("test", "advance", time, url()).done();
  }

  private String url() {
    return "--url=" + node.cluster.endpoints().getFirst();
  }

  private Map<String, String> attributes(String arn) {
    return sns.getSubscriptionAttributes(r -> r.subscriptionArn(arn)).attributes();
  }

  private void setSubscription(String arn, String name, String value) {
    sns.setSubscriptionAttributes(
        r -> r.subscriptionArn(arn).attributeName(name).attributeValue(value));
  }

  private void setEndpoint(String arn, String name, String value) {
    sns.setEndpointAttributes(r -> r.endpointArn(arn).attributes(Map.of(name, value)));
  }

  private void unsubscribe(String arn) {
    sns.unsubscribe(r -> r.subscriptionArn(arn));
  }

  private List<String> endpoints() {
    return sns
        .listEndpointsByPlatformApplicationPaginator(r -> r.platformApplicationArn(APPLICATION))
        .endpoints()
        .stream()
        .map(Endpoint::endpointArn)
        .toList();
  }

  private void awaitDeadLetters(int count) {
    QueueAttributeName visible = QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES;
    eventually(() ->
        assertThat(
                node.sqs
                    .getQueueAttributes(r -> r.queueUrl("dead").attributeNames(visible))
                    .attributes())
            .containsEntry(visible, Integer.toString(count)));
  }
}
