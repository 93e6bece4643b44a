package io.tern.conformance.sns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.NotFoundException;
import software.amazon.awssdk.services.sns.model.Subscription;
import software.amazon.awssdk.services.sns.model.Tag;

/**
 * The calls of Terraform's provider for topics and subscriptions: it creates, sets one attribute
 * after another, and reads. What is set is what ten reads in a row on every node give.
 */
@OnEachDeployment
class TopicAttributesStayTest {
  private static final int READS = 10;
  private static final String ROLE = "arn:aws:iam::000000000000:role/feedback";
  private static final List<String> PROTOCOLS =
      List.of("Application", "Firehose", "HTTP", "Lambda", "SQS");

  private final Sns sns;

  TopicAttributesStayTest(Deployment service) {
    this.sns = Sns.of(service);
  }

  @Test
  void attributesOfATopic() {
    String topic = create(sns.newName("stays"), Map.of());
    Map<String, String> wanted = common(topic);
    wanted.put("TracingConfig", "Active");
    setAll(topic, wanted);
    stays(topic, wanted);
    onEveryNode(node ->
        assertThat(node.listTagsForResource(r -> r.resourceArn(topic)).tags())
            .containsExactly(Tag.builder().key("Team").value("orders").build()));

    // What is no longer in the configuration is set to nothing.
    Map<String, String> removed = new LinkedHashMap<>();
    removed.put("DisplayName", "");
    removed.put("KmsMasterKeyId", "");
    removed.put("DeliveryPolicy", "");
    PROTOCOLS.forEach(protocol -> removed.put(protocol + "FailureFeedbackRoleArn", ""));
    setAll(topic, removed);
    onEveryNode(node ->
        assertThat(node.getTopicAttributes(r -> r.topicArn(topic)).attributes())
            .containsEntry("DisplayName", "")
            .containsEntry("Owner", Sns.ACCOUNT)
            .doesNotContainKeys("KmsMasterKeyId", "DeliveryPolicy", "HTTPFailureFeedbackRoleArn"));

    sns.client().deleteTopic(r -> r.topicArn(topic));
    onEveryNode(node ->
        assertThatThrownBy(() -> node.getTopicAttributes(r -> r.topicArn(topic)))
            .isInstanceOf(NotFoundException.class));
  }

  @Test
  void attributesOfAFifoTopic() {
    String topic = create(sns.newName("stays") + ".fifo", Map.of("FifoTopic", "true"));
    Map<String, String> wanted = common(topic);
    wanted.put("ContentBasedDeduplication", "true");
    wanted.put("FifoThroughputScope", "MessageGroup");
    wanted.put("ArchivePolicy", "{\"MessageRetentionPeriod\":\"30\"}");
    setAll(topic, wanted);
    wanted.put("FifoTopic", "true");
    stays(topic, wanted);
  }

  @Test
  void attributesOfASubscription() {
    String topic = create(sns.newName("stays"), Map.of());
    String dead = Sns.queueArn(sns.newQueue("dead"));
    Map<String, String> wanted =
        Map.of(
            "FilterPolicy", "{\"order\":{\"amount\":[{\"numeric\":[\">\",100]}]}}",
            "FilterPolicyScope", "MessageBody",
            "RawMessageDelivery", "true",
            "RedrivePolicy", "{\"deadLetterTargetArn\":\"" + dead + "\"}");
    String subscription = sns.subscribe(topic, sns.newQueue("target"), wanted);
    onEveryNode(node -> {
      assertThat(attributes(node, subscription))
          .containsAllEntriesOf(wanted)
          .containsEntry("PendingConfirmation", "false");
      assertThat(node.listSubscriptionsByTopic(r -> r.topicArn(topic)).subscriptions())
          .extracting(Subscription::subscriptionArn)
          .containsExactly(subscription);
    });

    change(subscription, "FilterPolicy", "{}");
    change(subscription, "RawMessageDelivery", "false");
    sns.client()
        .setSubscriptionAttributes(
            r -> r.subscriptionArn(subscription).attributeName("RedrivePolicy"));
    change(subscription, "FilterPolicyScope", "MessageAttributes");
    onEveryNode(node ->
        assertThat(attributes(node, subscription))
            .containsEntry("RawMessageDelivery", "false")
            .doesNotContainKeys("FilterPolicy", "FilterPolicyScope", "RedrivePolicy"));

    sns.client().unsubscribe(r -> r.subscriptionArn(subscription));
    onEveryNode(node ->
        assertThatThrownBy(() -> attributes(node, subscription))
            .isInstanceOf(NotFoundException.class));
  }

  /** What topics of both kinds have. */
  private static Map<String, String> common(String topic) {
    Map<String, String> wanted = new LinkedHashMap<>();
    wanted.put("DisplayName", "Orders");
    wanted.put("KmsMasterKeyId", "alias/aws/sns");
    wanted.put("SignatureVersion", "2");
    wanted.put(
        "Policy",
        "{\"Statement\":[{\"Action\":\"SNS:Publish\",\"Effect\":\"Allow\",\"Principal\":\"*\","
            + "\"Resource\":\"%s\",\"Sid\":\"s\"}],\"Version\":\"2012-10-17\"}".formatted(topic));
    for (String protocol : PROTOCOLS) {
      wanted.put(protocol + "FailureFeedbackRoleArn", ROLE);
      wanted.put(protocol + "SuccessFeedbackRoleArn", ROLE);
      // Sent with every topic, whether the configuration has it or not.
      wanted.put(protocol + "SuccessFeedbackSampleRate", "0");
    }
    return wanted;
  }

  private String create(String name, Map<String, String> attributes) {
    return sns.client()
        .createTopic(r ->
            r.name(name)
                .attributes(attributes)
                .tags(Tag.builder().key("Team").value("orders").build()))
        .topicArn();
  }

  private void setAll(String topic, Map<String, String> attributes) {
    attributes.forEach((name, value) ->
        sns.client()
            .setTopicAttributes(r -> r.topicArn(topic).attributeName(name).attributeValue(value)));
  }

  private void change(String subscription, String name, String value) {
    sns.client()
        .setSubscriptionAttributes(
            r -> r.subscriptionArn(subscription).attributeName(name).attributeValue(value));
  }

  private static Map<String, String> attributes(SnsClient node, String subscription) {
    return node.getSubscriptionAttributes(r -> r.subscriptionArn(subscription)).attributes();
  }

  private void stays(String topic, Map<String, String> wanted) {
    onEveryNode(node ->
        assertThat(node.getTopicAttributes(r -> r.topicArn(topic)).attributes())
            .containsAllEntriesOf(wanted));
  }

  private void onEveryNode(Consumer<SnsClient> read) {
    for (SnsClient node : sns.clients()) {
      for (int i = 0; i < READS; i++) {
        read.accept(node);
      }
    }
  }
}
