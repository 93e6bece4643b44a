package io.tern.conformance.sns;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Topics that take longer messages than SNS usually has them. */
@OnEachDeployment
class LargeTopicTest {
  private static final Map<String, String> LARGE = Map.of("MaximumMessageSize", "1048576");

  private final Sns sns;

  LargeTopicTest(Deployment service) {
    this.sns = Sns.of(service);
  }

  @Test
  void queuesGetLongMessages() {
    String topic = sns.newTopic("large", LARGE);
    String queue = sns.newQueue("large");
    sns.subscribe(topic, queue, Map.of("RawMessageDelivery", "true"));
    String message = "x".repeat(300_000);
    sns.publish(topic, message);
    assertThat(sns.next(queue).body()).isEqualTo(message);
    assertThat(sns.topicAttributes(topic)).containsAllEntriesOf(LARGE);
    Sns.assertInvalid(
        () -> sns.publish(topic, "x".repeat(1_048_577)), "Invalid parameter: Message too long");
  }

  @Test
  void onlyWhatCanTakeThemSubscribes() {
    String topic = sns.newTopic("large", LARGE);
    for (String protocol : List.of("http", "email", "sms")) {
      Sns.assertInvalid(
          () ->
              sns.client()
                  .subscribe(
                      r -> r.topicArn(topic).protocol(protocol).endpoint(endpoint(protocol))),
          "Invalid parameter: Protocol Reason: "
              + protocol
              + " is not supported by a topic whose MaximumMessageSize is above 262144");
    }
    String usual = sns.newTopic("usual");
    sns.client().subscribe(r -> r.topicArn(usual).protocol("email").endpoint("a@example.com"));
    Sns.assertInvalid(
        () -> set(usual, "1048576"),
        "Invalid parameter: AttributeValue Reason: the topic has a subscription of protocol email,"
            + " which takes no messages above 262144 bytes");
    set(usual, "1024");
    Sns.assertInvalid(
        () -> sns.publish(usual, "x".repeat(1_025)), "Invalid parameter: Message too long");
    set(usual, "");
    assertThat(sns.topicAttributes(usual)).doesNotContainKey("MaximumMessageSize");
  }

  private void set(String topic, String size) {
    sns.client()
        .setTopicAttributes(
            r -> r.topicArn(topic).attributeName("MaximumMessageSize").attributeValue(size));
  }

  private static String endpoint(String protocol) {
    return switch (protocol) {
      case "http" -> "http://shop.example/hook";
      case "email" -> "a@example.com";
      default -> "+4915112345678";
    };
  }
}
