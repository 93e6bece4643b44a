package io.tern.node.kinesis;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.streams.Lineage;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.StreamDefinition;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sequence numbers have AWS's layout. */
class SequenceNumberTest {
  @Test
  void aKnownNumberIsWrittenAndRead() {
    SequenceNumber number = new SequenceNumber(1_700_000_000, 1, 5, 1_700_000_100);
    String text = "49646437577130777162115407028973509772956158055602454546";
    assertThat(number.text()).isEqualTo(text);
    assertThat(SequenceNumber.parse(text)).contains(number);
  }

  @Test
  void everyNumberIsReadAsItWasWritten() {
    Random random = new Random(1);
    for (int i = 0; i < 10_000; i++) {
      SequenceNumber number =
          new SequenceNumber(
              random.nextLong(1L << 36),
              random.nextInt(Integer.MAX_VALUE),
              random.nextLong() >>> (1 + random.nextInt(63)),
              random.nextLong(1L << 36));
      assertThat(SequenceNumber.parse(number.text())).contains(number);
    }
  }

  @Test
  void childrenHaveHigherNumbersThanTheirParentsEvenWithinOneSecond() {
    StreamDefinition.Builder stream = StreamDefinition.newBuilder();
    Lineage lineage = new Lineage(stream, List.of(1, 2), 1_700_000_000_000L);
    lineage.addFirstShards(16);
    ShardDefinition parent = stream.getShards(15);
    ShardDefinition child = lineage.split(parent, Lineage.last(parent)).getFirst();
    assertThat(new BigInteger(SequenceNumber.starting(child).text()))
        .isGreaterThan(new BigInteger(SequenceNumber.ending(parent).text()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1", "21267647932558653966460912964485513216"})
  void otherNumbersAreNotRead(String text) {
    assertThat(SequenceNumber.parse(text)).isEmpty();
  }
}
