package io.tern.node.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.sqs.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a message looks like on the other side of a link. */
class OutgoingMessageTest {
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
    assertThat(fifo("a").reduced().orElseThrow().entry(0).getMessageDeduplicationId())
        .isEqualTo(first);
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
  void aRefusedMessageIsOfferedWithLessAndLess() {
    assertThat(offers(true)).containsExactly("marks group", "group");
    assertThat(offers(false)).containsExactly("marks group", "group", "marks", "");
    message.putAttributes("AWSTraceHeader", "Root=1");
    assertThat(offers(true))
        .containsExactly("marks group trace", "group trace", "marks group", "group");
  }

  private List<String> offers(boolean isFifo) {
    return Stream.iterate(
            Optional.of(
                new OutgoingMessage(message.build(), isFifo, "a", OutgoingMessage.Form.WHOLE)),
            Optional::isPresent,
            refused -> refused.flatMap(OutgoingMessage::reduced))
        .map(offer -> offer.orElseThrow().entry(0))
        .map(entry ->
            (entry.getMessageAttributesCount() > 0 ? " marks" : "")
                + (entry.hasMessageGroupId() ? " group" : "")
                + (entry.getMessageSystemAttributesCount() > 0 ? " trace" : ""))
        .map(String::strip)
        .toList();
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

  private OutgoingMessage fifo(String mark) {
    return new OutgoingMessage(message.build(), true, mark, OutgoingMessage.Form.WHOLE);
  }
}
