package io.tern.node.kinesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.tern.property.Input;
import io.tern.property.Property;
import io.tern.proto.kinesis.PutRecordRequest;
import io.tern.protocols.RequestConstraints;
import io.tern.protocols.ValueRule;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts of ValidationException, and the cost of patterns. */
class RequestConstraintsTest {
  private static final RequestConstraints CONSTRAINTS =
      new RequestConstraints(KinesisCalls.WIRE.table());
  private static final String ARN = "arn:aws.*:kinesis:.*:\\d{12}:.*(stream|channel)/\\S+";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          CreateStream | {} | null at 'streamName' | Member must not be null
          CreateStream | {'StreamName':'a b'} | 'a b' at 'streamName' | Member must satisfy regular expression pattern: [a-zA-Z0-9_.-]+
          ListStreams | {'Limit':100000000000} | '2147483647' at 'limit' | Member must have value less than or equal to 10000
          ListStreams | {'Limit':0} | '0' at 'limit' | Member must have value greater than or equal to 1
          CreateStream | {'StreamName':'a','StreamModeDetails':{'StreamMode':'X'}} | 'X' at 'streamModeDetails.streamMode' | Member must satisfy enum value set: [PROVISIONED, ON_DEMAND]
          PutRecords | {'Records':[]} | '[]' at 'records' | Member must have length greater than or equal to 1
          PutRecords | {'Records':[{'Data':''},null]} | null at 'records.2.member.data' | Member must not be null
          PutRecords | {'Records':[{'Data':'','PartitionKey':''}]} | '' at 'records.1.member.partitionKey' | Member must have length greater than or equal to 1
          AddTagsToStream | {'Tags':{'a':'1','':'2'}} | '{a=1, =2}' at 'tags' | Map keys must satisfy constraint: [Member must have length less than or equal to 128, Member must have length greater than or equal to 1]
          RemoveTagsFromStream | {'TagKeys':['a','']} | '[a, ]' at 'tagKeys' | Member must satisfy constraint: [Member must have length less than or equal to 128, Member must have length greater than or equal to 1]
          """)
  void violationsAreWordedAsByAws(String operation, String document, String what, String rule) {
    assertThatThrownBy(() -> check(operation, document))
        .hasMessage(
            "1 validation error detected: Value "
                + what
                + " failed to satisfy constraint: "
                + rule);
  }

  @Test
  void tenViolationsAreReportedAtMost() {
    assertThatThrownBy(() -> check("PutRecords", "{'Records':[" + "{},".repeat(600) + "{}]}"))
        .hasMessageStartingWith("10 validation errors detected: Value '[601 entries]' at 'records'")
        .hasMessageContaining("less than or equal to 500; Value null at 'records.1.member.data'")
        .hasMessageNotContaining("records.10.");
  }

  @Test
  void aBlobIsNotQuotedAndKeysAreCountedInCharacters() {
    PutRecordRequest.Builder put =
        PutRecordRequest.newBuilder()
            .setPartitionKey(Character.toString(0x1f600).repeat(256))
            .setData(ByteString.EMPTY);
    assertThatCode(() -> CONSTRAINTS.accept(put.build())).doesNotThrowAnyException();
    put.setData(ByteString.copyFrom(new byte[10_485_761]));
    assertThatThrownBy(() -> CONSTRAINTS.accept(put.build()))
        .hasMessageContaining("'java.nio.HeapByteBuffer[pos=0 lim=10485761 cap=10485761]'");
  }

  @Property
  void aBoundedPatternMatchesWhatTheOriginalDoes(Input in) {
    List<String> parts = List.of(":kinesis:", ":000000000000:", "stream/", "a", ":", " ", "\n");
    Random random = new Random(in.seed());
    StringBuilder text = new StringBuilder("arn:aws");
    for (String needed : parts.subList(0, 4)) {
      random.ints(random.nextInt(3), 0, parts.size()).forEach(i -> text.append(parts.get(i)));
      text.append(random.nextInt(8) == 0 ? "" : needed);
    }
    assertThat(ValueRule.compile(ARN).matcher(text).matches())
        .isEqualTo(text.toString().matches(ARN));
  }

  @Test
  void anArnMadeToBacktrackIsReadFewTimes() {
    String text =
        "arn:aws" + ":kinesis:".repeat(60) + ":000000000000:".repeat(40) + "stream/".repeat(130);
    AtomicLong reads = new AtomicLong();
    assertThat(ValueRule.compile(ARN).matcher(new Counted(text + " ", reads)).matches()).isFalse();
    assertThat(reads.get()).isLessThan(250_000);
  }

  private record Counted(String text, AtomicLong reads) implements CharSequence {
    @Override
    public int length() {
      return text.length();
    }

    @Override
    public char charAt(int index) {
      reads.incrementAndGet();
      return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.subSequence(start, end);
    }
  }

  private static void check(String operation, String document) {
    CONSTRAINTS.accept(KinesisCalls.CODEC.decode(KinesisCalls.json(operation, document)).request());
  }
}
