package io.tern.node.kinesis;

import io.tern.proto.streams.ShardDefinition;
import java.nio.charset.StandardCharsets;

/**
 * Writes the sequence numbers of one shard's records in order. Within a second, consecutive records
 * differ by a constant, and adding it costs a fraction of converting each number.
 */
final class SequenceTexts {
  /** 2 to the power of 80, in decimal digits: the weight of a record's number. */
  private static final byte[] STEP =
      "1208925819614629174706176".getBytes(StandardCharsets.ISO_8859_1);

  private final ShardDefinition shard;
  private byte[] digits = {};
  private long number = -1;
  private long second = -1;

  SequenceTexts(ShardDefinition shard) {
    this.shard = shard;
  }

  String text(long nextNumber, long arrivalMillis) {
    if (nextNumber == number + 1 && arrivalMillis / 1_000 == second) {
      addStep();
    } else {
      digits =
          SequenceNumber.of(shard, nextNumber, arrivalMillis)
              .text()
              .getBytes(StandardCharsets.ISO_8859_1);
    }
    number = nextNumber;
    second = arrivalMillis / 1_000;
    return new String(digits, StandardCharsets.ISO_8859_1);
  }

  private void addStep() {
    int carry = 0;
    for (int at = digits.length - 1, step = STEP.length - 1; step >= 0 || carry > 0; at--, step--) {
      int sum = digits[at] + carry + (step >= 0 ? STEP[step] - '0' : 0);
      carry = sum > '9' ? 1 : 0;
      digits[at] = (byte) (sum - 10 * carry);
    }
  }
}
