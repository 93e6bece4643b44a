package io.tern.node.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.SendMessageBatchRequestEntry;
import org.junit.jupiter.api.Test;

/** What a message looks like on the other side of a link. */
class ParcelTest {
  private static final String ID = "5fea7756-0ea4-451a-a703-a558b933e274";

  private final Message.Builder message =
      Message.newBuilder()
          .setMessageId(ID)
          .setBody("tea")
          .putAttributes("MessageGroupId", "ann")
          .putAttributes("MessageDeduplicationId", "the same for every tea")
          .putAttributes("SequenceNumber", "1");

  @Test
  void theDeduplicationIdBelongsToOneStayInTheSource() {
    String first = fifo("a").entry(0).getMessageDeduplicationId();
    message.setReceiptHandle("of a later receive");
    assertThat(fifo("b").entry(0).getMessageDeduplicationId()).isEqualTo(first);
    assertThat(fifo("a").bare().entry(0).getMessageDeduplicationId()).isEqualTo(first);
    message.putAttributes("SequenceNumber", "2");
    assertThat(fifo("a").entry(0).getMessageDeduplicationId()).isNotEqualTo(first);
  }

  @Test
  void aLoopIsFoundAcrossOtherLinks() {
    cross("link0");
    for (int i = 1; i < LinkLimits.MARKS; i++) {
      assertThat(fifo("link" + i).isLooping()).isFalse();
      cross("link" + i);
    }
    assertThat(fifo("link0").isLooping()).isTrue();
    cross("one more");
    assertThat(fifo("link0").isLooping()).as("the marks are bounded").isFalse();
  }

  @Test
  void aBareMessageKeepsOnlyWhatItsQueueNeeds() {
    cross("a");
    message.putAttributes("AWSTraceHeader", "Root=1");
    SendMessageBatchRequestEntry standard = new Parcel(message.build(), false, "b", true).entry(0);
    assertThat(standard)
        .isEqualTo(
            SendMessageBatchRequestEntry.newBuilder().setId("0").setMessageBody("tea").build());
    assertThat(fifo("b").bare().entry(0).getMessageGroupId()).isEqualTo("ann");
  }

  @Test
  void aRemotesOddValuesDoNotStopAPull() {
    assertThat(fifo("a").pulled().id()).hasToString(ID);
    message.setMessageId("17").putAttributes("SentTimestamp", "yesterday");
    assertThat(fifo("a").pulled().id()).isEqualTo(fifo("b").pulled().id());
    assertThat(fifo("a").pulled().sentMillis()).isZero();
  }

  private void cross(String mark) {
    message.putAllMessageAttributes(fifo(mark).entry(0).getMessageAttributesMap());
  }

  private Parcel fifo(String mark) {
    return new Parcel(message.build(), true, mark, false);
  }
}
