package io.tern.node.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.content.EventOrigin;
import io.tern.proto.content.MessageContent;
import io.tern.proto.content.MessageOrigin;
import io.tern.proto.content.TopicMessage;
import io.tern.proto.timers.Delivery;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What traces store. Later versions must read it. */
class GoldenTraceTest {
  @Test
  void theSwitches() {
    String arn = "arn:aws:sqs:us-east-1:000000000000:orders";
    SortedMap<String, String> stored = new TreeMap<>(Map.of(arn, "12 1000 61000"));
    List<RecordingSwitch> switches = List.of(new RecordingSwitch(arn, 12, 1_000, 61_000));

    assertThat(RecordingSwitch.KEY.name()).isEqualTo("7/recordings");
    assertThat(RecordingSwitch.parse(stored)).isEqualTo(switches);
    assertThat(RecordingSwitch.attributes(switches)).isEqualTo(stored);
  }

  @Test
  void theOriginOfAnEvent() {
    EventOrigin origin =
        EventOrigin.newBuilder()
            .addIds("a")
            .setSenderArn("b")
            .setTargetId("c")
            .setDelivery(4)
            .setRedrives(5)
            .setFailedTarget("d")
            .setLastError("e")
            .build();
    String stored = "1a0a01611201621a016321040000000000000028053201643a0165";
    assertThat(
            Stream.of(
                MessageOrigin.newBuilder().setEvent(origin).build().toByteArray(),
                TopicMessage.newBuilder().setEvent(origin).build().toByteArray(),
                Delivery.newBuilder().setOrigin(origin).build().toByteArray()))
        .map(HexFormat.of()::formatHex)
        .containsExactly("2a" + stored, "9201" + stored, "5a" + stored);
  }

  @Test
  void theOriginOfARedrivenMessage() {
    MessageContent message =
        MessageContent.newBuilder()
            .setOrigin(
                MessageOrigin.newBuilder()
                    .addFormerIds("a")
                    .setPublishedId("b")
                    .setTopicArn("c")
                    .setSubscription(4))
            .build();

    assertThat(HexFormat.of().formatHex(message.toByteArray()))
        .isEqualTo("5a0b0a01611201621a01632004");
  }
}
