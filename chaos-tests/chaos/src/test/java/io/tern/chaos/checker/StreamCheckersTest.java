package io.tern.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.ListedShard;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.Recorder;
import io.tern.chaos.history.StreamRecord;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each checker of streams accepts a correct history, and finds the faults that it is for. */
class StreamCheckersTest {
  private static final String S0 = ListedShard.idOf(0);
  private static final String S1 = ListedShard.idOf(1);
  private static final String S2 = ListedShard.idOf(2);
  private static final BigInteger HALF = BigInteger.ONE.shiftLeft(127);
  private static final BigInteger LAST = BigInteger.ONE.shiftLeft(128).subtract(BigInteger.ONE);
  private static final ListedShard WHOLE =
      new ListedShard(S0, BigInteger.ZERO, LAST, List.of(), null);
  private static final ListedShard PARENT =
      new ListedShard(S0, BigInteger.ZERO, LAST, List.of(), "99");
  private static final ListedShard LOWER =
      new ListedShard(S1, BigInteger.ZERO, HALF.subtract(BigInteger.ONE), List.of(S0), null);
  private static final ListedShard UPPER = new ListedShard(S2, HALF, LAST, List.of(S0), null);
  private static final Map<String, List<String>> CHILDREN =
      Map.of(S1, List.of(S0), S2, List.of(S0));

  /** Its hash is in the lower half. */
  private static final String KEY = "a";

  private final Recorder recorder = new Recorder(new AtomicLong()::incrementAndGet);

  @Test
  void aSplitWithALatePutAndAStaleReadIsCorrect() {
    list(WHOLE);
    put("a", S0, 1);
    failedPut("b", Outcome.UNKNOWN);
    failedPut("never stored", Outcome.UNKNOWN);
    put("c", S0, 2);
    read(S0, null, "1=a");
    list(PARENT, LOWER, UPPER);
    put("d", S1, 101);
    read(S0, "1", "2=c", "3=b");
    end("3", CHILDREN);
    read(S1, null, "101=d");

    assertThat(Judgement.complaints(recorder.history())).isEmpty();
  }

  @Test
  void aRecordMissingAtTheEndIsLost() {
    put("a", S0, 1);
    put("b", S0, 2);
    read(S0, null, "1=a");
    assertFound("stream-loss: record b .* is lost.*");
  }

  @Test
  void aRecordThatWasReadMustStay() {
    failedPut("a", Outcome.UNKNOWN);
    read(S0, null, "1=a");
    read(S0, null);
    assertFound("stream-loss: record a .* is lost.*");
  }

  @Test
  void aPageMustNotSkipARecord() {
    put("a", S0, 1);
    put("b", S0, 2);
    read(S0, null, "2=b");
    read(S0, null, "1=a", "2=b");
    assertFound("stream-loss: read 3 .* skips record a .*");
  }

  @Test
  void aNumberMustNotBeGivenTwice() {
    put("a", S0, 1);
    put("b", S0, 1);
    read(S0, null, "1=b");
    assertFound("stream-loss: record a .* b has its place");
    assertFound("stream-records: record a .* was changed to record b .*");
  }

  @Test
  void aShardThatNobodyReadIsUndecided() {
    put("a", S0, 1);
    assertFound("undecided by stream-loss: 1");
  }

  @Test
  void aPageMustNotGoBack() {
    put("a", S0, 1);
    read(S0, "1", "1=a");
    assertFound("stream-order: .* returns record a .* after number 1");
  }

  @Test
  void aShardKeepsTheOrderOfAcknowledgements() {
    put("a", S0, 2);
    note(new Call.PutRecord("s", "another key", "b"), new Answer.Written(S0, "1"));
    assertFound("stream-order: record a .* was acknowledged before record b .*");
  }

  @Test
  void aPutWithAnUnknownOutcomeMustNotAppearEarly() {
    put("a", S0, 2);
    failedPut("b", Outcome.UNKNOWN);
    read(S0, null, "1=b", "2=a");
    assertFound("stream-order: record b .* does not follow 2 .*");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 102})
  void aKeyMustNotReturnToTheParent(int number) {
    list(PARENT, LOWER, UPPER);
    put("a", S1, 101);
    put("b", S0, number);
    assertFound("stream-order: record b .* does not follow 101 .*");
  }

  @Test
  void recordsAreNotInventedOrDuplicatedOrStoredAfterARefusal() {
    put("a", S0, 1);
    failedPut("b", Outcome.FAIL);
    read(S0, null, "1=a", "2=b", "3=c", "4=a");
    assertFound("stream-records: record b .* was refused.*");
    assertFound("stream-records: nobody sent record c .*");
    assertFound("stream-records: record a .* is stored again at 4 .*");
  }

  @Test
  void aRecordBelongsInTheShardOfItsKey() {
    list(PARENT, LOWER, UPPER);
    put("a", S2, 101);
    assertFound("stream-records: .* is in a shard that does not have key a");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 1})
  void childrenHaveNoGapAndNoOverlap(int shift) {
    list(
        PARENT,
        LOWER,
        new ListedShard(S2, HALF.add(BigInteger.valueOf(shift)), LAST, List.of(S0), null));
    assertFound("stream-lineage: .* a gap or an overlap.*");
    assertFound("stream-lineage: .* does not cover its hash keys");
  }

  @Test
  void shardsAppearInTheOrderOfTheirIds() {
    list(PARENT, UPPER);
    assertFound("stream-lineage: .* not consecutive.*");
  }

  @Test
  void exactlyTheClosedShardsHaveChildren() {
    list(WHOLE, LOWER, UPPER);
    list(PARENT);
    assertFound("stream-lineage: .* is open and has children");
    assertFound("stream-lineage: .* is closed and has no children");
  }

  @Test
  void aShardDoesNotChange() {
    list(PARENT, LOWER, UPPER);
    list(PARENT, LOWER, new ListedShard(S2, HALF, LAST, List.of(), null));
    assertFound("stream-lineage: .* differs from .*");
  }

  @Test
  void aParentGetsNothingAfterItsEnd() {
    list(PARENT, LOWER, UPPER);
    end(null, CHILDREN);
    put("a", S0, 100);
    assertFound("stream-lineage: record a .* is after the end .*");
    assertFound("stream-lineage: record a .* is past the shard's ending number");
  }

  @Test
  void theEndOfAShardNamesAllChildren() {
    list(PARENT, LOWER, UPPER);
    end(null, Map.of(S1, List.of(S0)));
    assertFound("stream-lineage: .* names the children .*");
  }

  @Test
  void anExistingShardIsAlwaysFound() {
    begin()
        .notOk(Outcome.FAIL, "400 ResourceNotFoundException", new Call.GetRecords("s", S0, null));
    assertFound("stream-not-found: operation 1 .*");
  }

  private void assertFound(String complaint) {
    assertThat(Judgement.complaints(recorder.history())).anyMatch(each -> each.matches(complaint));
  }

  private void put(String data, String shard, int number) {
    note(new Call.PutRecord("s", KEY, data), new Answer.Written(shard, Integer.toString(number)));
  }

  private void failedPut(String data, Outcome outcome) {
    begin().notOk(outcome, "failed", new Call.PutRecord("s", KEY, data));
  }

  /** A page that reaches the tail, of records given as number=data. */
  private void read(String shard, @Nullable String after, String... records) {
    List<StreamRecord> page =
        Stream.of(records)
            .map(each -> each.split("=", 2))
            .map(parts -> new StreamRecord(parts[0], KEY, parts[1]))
            .toList();
    note(new Call.GetRecords("s", shard, after), new Answer.Records(page, true, Map.of()));
  }

  private void end(@Nullable String after, Map<String, List<String>> children) {
    note(new Call.GetRecords("s", S0, after), new Answer.Records(List.of(), true, children));
  }

  private void list(ListedShard... shards) {
    note(new Call.ListShards("s"), new Answer.Shards(List.of(shards)));
  }

  private void note(Call call, Answer answer) {
    begin().ok(call, answer);
  }

  private Recorder.Begun begin() {
    return recorder.begin("streams", "client", "n1");
  }
}
