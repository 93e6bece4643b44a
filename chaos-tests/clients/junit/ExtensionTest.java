import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tern.junit.PeekedMessage;
import io.tern.junit.PeekedMessage.State;
import io.tern.junit.Tern;
import io.tern.junit.TernTest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;

/** What the JUnit extension offers beyond the examples of the manual. */
@TernTest(definitions = "/queues.yaml")
class ExtensionTest {
  private final Tern tern;
  private final SqsClient sqs;

  ExtensionTest(Tern tern) {
    this.tern = tern;
    this.sqs = tern.sqs();
  }

  @RepeatedTest(2)
  void eachTestBeginsWithTheDefinitions() {
    assertEquals(2, sqs.listQueues().queueUrls().size());
    assertEquals(List.of(), tern.peek("orders"));
    sqs.createQueue(r -> r.queueName("left-behind"));
    sqs.sendMessage(r -> r.queueUrl(orders()).messageBody("left behind"));
  }

  @Test
  void peekShowsStatesAndAttributes() {
    var text = MessageAttributeValue.builder().dataType("String").stringValue("gr\u00fcn");
    var bytes = MessageAttributeValue.builder().dataType("Binary");
    var attributes =
        Map.of(
            "color", text.build(),
            "seal", bytes.binaryValue(SdkBytes.fromByteArray(new byte[] {0, -1})).build());
    sqs.sendMessage(r -> r.queueUrl(orders()).messageBody("\"a\"").messageAttributes(attributes));
    sqs.receiveMessage(r -> r.queueUrl(orders()).visibilityTimeout(900));
    sqs.sendMessage(r -> r.queueUrl(orders()).messageBody("b").delaySeconds(900));
    sqs.sendMessage(r -> r.queueUrl(orders()).messageBody("c").messageGroupId("shop"));

    List<PeekedMessage> messages = tern.peek(orders());
    assertEquals(
        List.of(State.IN_FLIGHT, State.DELAYED, State.VISIBLE),
        messages.stream().map(PeekedMessage::state).toList());
    assertEquals("\"a\"", messages.get(0).body());
    assertEquals(attributes, messages.get(0).attributes());
    assertEquals("shop", messages.get(2).groupId());
  }

  @Test
  void theClockMovesForwardOnly() {
    Instant before = tern.now();
    tern.advance(Duration.ofDays(2));
    assertFalse(tern.now().isBefore(before.plus(Duration.ofDays(2))));
    assertThrows(IllegalStateException.class, () -> tern.advance(Duration.ofSeconds(-1)));
  }

  @Test
  void anErrorNamesItsCause() {
    Exception error = assertThrows(IllegalStateException.class, () -> tern.peek("missing"));
    assertTrue(error.getMessage().contains("does not exist"), error.getMessage());
  }

  @Test
  @Timeout(120)
  void smsAndEmailsAreListed() {
    try (SnsClient sns = tern.client(SnsClient.builder())) {
      sns.publish(r -> r.phoneNumber("+15555550100").message("Your tea is ready"));
      String topic = sns.createTopic(r -> r.name("news")).topicArn();
      sns.subscribe(r -> r.topicArn(topic).protocol("email").endpoint("a@example.com"));
    }
    assertEquals("Your tea is ready", first(tern::sms).message());
    assertEquals("a@example.com", first(tern::emails).to());
  }

  /** A nested class shares the node of the class around it. */
  @Nested
  class Inner {
    @Test
    void hasTheSameNode(Tern same) {
      assertEquals(tern.endpoint(), same.endpoint());
      assertEquals(tern.endpoint().toString(), System.getProperty("tern.endpoint"));
      assertTrue(orders().contains(tern.account()));
    }
  }

  private String orders() {
    return sqs.getQueueUrl(r -> r.queueName("orders")).queueUrl();
  }

  private static <T> T first(Supplier<List<T>> sent) {
    while (sent.get().isEmpty()) {
      Thread.onSpinWait();
    }
    return sent.get().get(0);
  }
}
