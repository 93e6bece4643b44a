package io.tern.node.readers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.streams.ShardState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lane accounts for every record, and only the retention clock expires one. */
class LaneCountsTest extends LaneCases {
  LaneCountsTest(@TempDir Path folder) {
    super(folder);
  }

  @Test
  void recordsThatExpireBehindASlowCallAreCounted() throws InterruptedException {
    append("a");
    Lane lane = start(new Buffering(9, 99, 0));
    Call slow = next();
    append("b", "c");
    pass(Duration.ofHours(18));
    assertThat(stats(lane).getRetentionRatio()).isEqualTo(0.75);
    pass(Duration.ofHours(7));
    append("d");
    slow.result().complete("");

    assertThat(deliver()).containsExactly("d");
    awaitCounts(lane, 2, 2);
  }

  @Test
  void theExpiredPartOfABatchIsNotCountedAsDelivered() throws InterruptedException {
    append("a", "b");
    pass(Duration.ofMinutes(10));
    append("c");
    Lane lane = start(new Buffering(9, 99, 0));
    Call first = next();
    pass(Duration.ofHours(24).minusMinutes(5));
    first.result().complete("down");

    assertThat(deliver()).containsExactly("c");
    awaitCounts(lane, 1, 2);
    assertThat(stats(lane).getDeliveredBytes()).isEqualTo(2);
  }

  @Test
  void aRecordThatWasDoneOutOfOrderDoesNotExpireLater() throws InterruptedException {
    append("waits", "filtered", "done");
    Lane lane = start(new Buffering(9, 99, 0));
    Call first = next();
    first.batch().count(Batch.Outcome.FILTERED, 1);
    first.batch().count(Batch.Outcome.DELIVERED, 1);
    first.batch().save(1, 1, ByteString.EMPTY);
    assertThat(stats(lane).getRecordsBehind()).isEqualTo(1);
    pass(Duration.ofHours(25));
    first.result().complete("down");

    awaitCounts(lane, 2, 1);
    assertThat(stats(lane).getFilteredRecords()).isEqualTo(1);
  }

  @Test
  void whatExpiredBeforeTheReaderBeganIsNotItsLoss() throws InterruptedException {
    append("a");
    pass(Duration.ofHours(25));
    append("b");
    Lane lane = start(new Buffering(9, 99, 0));

    assertThat(deliver()).containsExactly("b");
    awaitCounts(lane, 1, 0);
  }

  @Test
  void aReaderWithoutAccessSaysWhyAndCountsWhatExpires() throws InterruptedException {
    denial.set("denied");
    append("a", "b");
    Lane lane = start(new Buffering(9, 99, 0));
    await().atMost(Duration.ofMinutes(1)).until(() -> lane.doneNumber() == 1);
    pass(Duration.ofHours(25));
    append("c");
    awaitCounts(lane, 0, 2);
    assertThat(stats(lane).getLastError()).isEqualTo("denied");

    denial.set(null);
    assertThat(deliver()).containsExactly("c");
  }

  @Test
  void aRecordFromTheFutureDoesNotHoldUpItsBatch() throws InterruptedException {
    partition.wallMillis += Duration.ofHours(1).toMillis();
    append("a");
    partition.wallMillis -= Duration.ofHours(1).toMillis();
    append("b");
    Lane lane = start(new Buffering(9, 99, 2_000));
    pass(Duration.ofSeconds(2));

    assertThat(next().texts()).containsExactly("a", "b");
    assertThat(stats(lane).getMillisBehind()).isEqualTo(2_000);
  }

  @Test
  void theBacklogHasTheRecordsOnBothSidesOfARestore() throws IOException, InterruptedException {
    append("a", "b");
    partition.restore();
    var _ = partition.sync(1, 0);
    append("c", "d");
    Lane lane = start(new Buffering(1, 99, 0));
    assertThat(next().texts()).containsExactly("a");
    ShardState shard = partition.image().getLast().getShard();

    lane.measureGap(shard);
    assertThat(lane.stats(shard).getRecordsBehind()).isEqualTo(4);
  }

  private void pass(Duration time) {
    synchronized (partition) {
      partition.pass(time);
    }
  }

  private static void awaitCounts(Lane lane, long delivered, long expired) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThat(stats(lane))
                .extracting(ReaderStats::getDeliveredRecords, ReaderStats::getExpiredRecords)
                .containsExactly(delivered, expired));
  }
}
