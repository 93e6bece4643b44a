package io.tern.node.readers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.tern.node.memory.DeliveryHealth;
import io.tern.node.memory.Reservation;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.ShardState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How lanes form, repeat and finish batches. */
class LaneTest extends LaneCases {
  LaneTest(@TempDir Path folder) {
    super(folder);
  }

  @Test
  void aBatchEndsAtItsCountItsBytesOrItsTime() throws InterruptedException {
    append("a", "b", "c", "dddddddddddd", "eeee", "ffff", "g");
    start(new Buffering(3, 10, 60_000));

    assertThat(deliver()).containsExactly("a", "b", "c");
    assertThat(deliver()).as("too large for any batch").containsExactly("dddddddddddd");
    assertThat(deliver()).containsExactly("eeee", "ffff");
    append("h");
    synchronized (partition) {
      partition.pass(Duration.ofMinutes(1));
    }
    assertThat(deliver()).containsExactly("g", "h");
  }

  @Test
  void theNextLeaderSendsTheSameBatchWhateverHasChanged() throws InterruptedException {
    append("a", "b");
    Lane first = start(new Buffering(9, 99, 0));
    Call sent = next();
    first.stop();
    append("c");

    start(new Buffering(1, 99, 0));
    Call again = next();
    assertThat(again.batch().id()).isEqualTo(sent.batch().id());
    assertThat(again.texts()).containsExactly("a", "b");
    again.result().complete("");
    assertThat(next().batch().id()).isNotEqualTo(sent.batch().id());
  }

  @Test
  void twoLanesAtOnePositionAgreeOnOneBatch() throws InterruptedException {
    append("a", "b");
    start(new Buffering(2, 99, 0));
    Call sent = next();

    lanes.add(
        new Lane(
            new Ports(),
            reader(new Buffering(1, 99, 0), 0),
            ShardDefinition.getDefaultInstance(),
            INITIAL,
            null));
    lanes.getLast().start();
    Call other = next();
    assertThat(other.batch().id()).isEqualTo(sent.batch().id());
    assertThat(other.texts()).containsExactly("a", "b");
  }

  @Test
  void aLostReplyRepeatsNoRecord() throws InterruptedException {
    append("a", "b");
    start(new Buffering(1, 99, 0));
    Call sent = next();
    repliesToLose.set(1);
    sent.result().complete("");

    assertThat(next().texts()).containsExactly("b");
  }

  @Test
  void progressAndFailuresSurviveTheLane() throws InterruptedException {
    append("a", "b", "c");
    Lane first = start(new Buffering(9, 99, 0));
    Call sent = next();
    sent.batch().save(3, 1, ByteString.copyFromUtf8("half"));
    sent.result().complete("no room");
    assertThat(next().texts()).containsExactly("c");
    assertThat(stats(first).getLastError()).isEqualTo("no room");
    first.stop();

    Lane second = start(new Buffering(9, 99, 0));
    Call again = next();
    assertThat(again.texts()).containsExactly("c");
    assertThat(again.batch().failures()).isEqualTo(1);
    assertThat(again.batch().note().toStringUtf8()).isEqualTo("half");
    assertThat(stats(second).getFailing()).isTrue();
    again.result().complete("");
    await().atMost(Duration.ofMinutes(1)).until(() -> stats(second).getDeliveredRecords() == 3);
    assertThat(stats(second).getFailing()).isFalse();
  }

  @Test
  void aChangeEndsThePauseAndAnExpiredBatchIsCounted() throws InterruptedException {
    append("a");
    Lane lane = start(new Buffering(9, 99, 0));
    lane.follow(reader(new Buffering(9, 99, 0), 3_600_000));
    next().result().complete("down");
    synchronized (partition) {
      partition.pass(Duration.ofHours(25));
    }
    append("b");
    lane.follow(reader(new Buffering(8, 99, 0), 0));

    // The first attempt may have had the first revision, which retries at once.
    for (Call call = next(); call.texts().equals(List.of("a")); call = next()) {
      call.result().complete("down");
    }
    assertThat(stats(lane).getExpiredRecords()).isEqualTo(1);
  }

  @Test
  void aChildWaitsForItsParents() throws InterruptedException {
    areParentsFinished = false;
    append("a");
    start(new Buffering(9, 99, 0));
    await().atMost(Duration.ofMinutes(1)).until(() -> parentQuestions.get() > 1);
    assertThat(calls).isEmpty();

    areParentsFinished = true;
    assertThat(deliver()).containsExactly("a");
  }

  @Test
  void aBatchWaitsForMemoryAndGivesItBack() throws InterruptedException {
    DeliveryHealth healthy = new DeliveryHealth();
    healthy.succeeded();
    List<Reservation> others =
        Stream.of("w", "x", "y", "z").map(name -> memory.reservation(name, name, healthy)).toList();
    assertThat(others).allMatch(other -> other.tryReserve(memory.limitBytes() / 4));
    append("a");
    start(new Buffering(9, 99, 0));
    await().atMost(Duration.ofMinutes(1)).until(() -> memory.waiting() == 1);
    assertThat(calls).isEmpty();

    others.forEach(Reservation::close);

    assertThat(deliver()).containsExactly("a");
    await().atMost(Duration.ofMinutes(1)).until(() -> memory.heldBytes() == 0);
  }

  @Test
  void theBacklogIsTheBatchAndWhatFollowsButNotTheGapOfARestore() throws InterruptedException {
    append("a", "b", "c");
    Lane lane = start(new Buffering(2, 99, 0));
    Call sent = next();
    ShardState.Builder shard = ShardState.newBuilder().setStoredBytes(99).setNextNumber(4);
    assertThat(lane.stats(shard.build()).getRecordsBehind()).isEqualTo(3);

    sent.batch().save(2, 1, ByteString.EMPTY);
    assertThat(lane.stats(shard.build()).getRecordsBehind()).isEqualTo(2);
    assertThat(lane.stats(shard.setNextNumber(1L << 47).build()).getRecordsBehind()).isEqualTo(1);
  }
}
