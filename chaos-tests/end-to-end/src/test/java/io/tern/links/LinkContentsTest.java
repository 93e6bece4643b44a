package io.tern.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.ClusterSpec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Messages that a link cannot simply pass on: those with reserved attributes, and large ones. */
@Tag("connectors")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LinkContentsTest {
  private static final String LOCAL = "arn:aws:sqs:us-east-1:000000000000:";

  private final Site near = new Site(ClusterSpec.ofNodes("contents-near", 1).heap("256m"));
  private final Site far = new Site(ClusterSpec.ofNodes("contents-far", 1));

  LinkContentsTest() {
    near.tern("remote set far " + far.cluster.endpoints().getFirst()).done();
    far.tern("remote set near " + near.cluster.endpoints().getFirst()).done();
  }

  @AfterAll
  void stop() {
    near.close();
    far.close();
  }

  @Test
  void aReservedAttributeOfATopicIsKeptByAPullAndLeftOutOfAPush() {
    String reserved = "AWS.SNS.SMS.SMSType";
    far.queue("sms-pulled");
    far.queue("sms-pushed");
    String pulled = near.queue("sms-pulled");
    String pushed = near.queue("sms-pushed");
    String topic = far.topic("sms", LOCAL + "sms-pulled", LOCAL + "sms-pushed");
    var value =
        software.amazon.awssdk.services.sns.model.MessageAttributeValue.builder()
            .dataType("String")
            .stringValue("Promotional")
            .build();
    far.sns()
        .publish(r ->
            r.topicArn(topic)
                .message("tea")
                .messageAttributes(Map.of(reserved, value, "own", value)));

    near.tern("link pull sms-pulled --from far").done();
    far.tern("link push sms-pushed --to near").done();

    assertThat(Site.take(near.sqs(), pulled, 1).getFirst().messageAttributes())
        .containsOnlyKeys(reserved, "own");
    assertThat(Site.take(near.sqs(), pushed, 1).getFirst().messageAttributes())
        .containsOnlyKeys("own");
  }

  @Test
  void largeMessagesKeepTheirOrderAndAreReceivedOnceDespiteRetries() throws IOException {
    near.queue("dead.fifo");
    String redrive = "{\"maxReceiveCount\":1,\"deadLetterTargetArn\":\"" + LOCAL + "dead.fifo\"}";
    String source = Site.queue(near.sqs(), "large.fifo", Map.of("RedrivePolicy", redrive));
    String target = far.queue("large.fifo");
    List<Integer> sizes = List.of(1, 2, 900_000, 3, 900_001, 900_002, 40_000, 4);
    sizes.forEach(size ->
        near.sqs()
            .sendMessage(r ->
                r.queueUrl(source)
                    .messageBody("x".repeat(size))
                    .messageGroupId("g")
                    .messageDeduplicationId("d" + size)));

    try (UnreliableRemote remote = new UnreliableRemote(far.cluster.endpoints().getFirst())) {
      near.tern("remote set unreliable " + remote.url()).done();
      near.tern("link push large.fifo --to unreliable").done();

      assertThat(Site.take(far.sqs(), target, sizes.size()))
          .map(each -> each.body().length())
          .isEqualTo(sizes);
    }
  }
}
