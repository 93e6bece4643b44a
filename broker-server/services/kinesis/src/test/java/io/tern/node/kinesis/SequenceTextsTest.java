package io.tern.node.kinesis;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.streams.ShardDefinition;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The quick way to write sequence numbers agrees with the plain one. */
class SequenceTextsTest {
  @Test
  void stepsAndJumpsGiveTheSameTexts() {
    ShardDefinition shard =
        ShardDefinition.newBuilder().setIndex(7).setEpochSeconds(1_700_000_000).build();
    SequenceTexts texts = new SequenceTexts(shard);
    Random random = new Random(1);
    long number = 0;
    long millis = 1_700_000_000_000L;
    for (int i = 0; i < 20_000; i++) {
      number += random.nextInt(500) == 0 ? random.nextLong(1L << 48) : 1;
      millis += random.nextInt(3);
      assertThat(texts.text(number, millis))
          .isEqualTo(SequenceNumber.of(shard, number, millis).text());
    }
  }
}
