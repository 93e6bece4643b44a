package io.tern.node.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.shards.ShardKey;
import io.tern.proto.streams.ShardDemand;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.ThroughputRequest;
import io.tern.proto.streams.ThroughputRequest.Kind;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Throughput limits and the detection of hot shards, by a clock that the test sets. */
class ShardLoadTest {
  private static final int MIB = 1 << 20;
  private static final long SECOND = 1_000_000_000L;

  private final AtomicLong nanos = new AtomicLong();
  private final ShardBudgets budgets = new ShardBudgets(nanos::get);
  private final HotShards hotShards = new HotShards();

  @Test
  void aShardTakesAThousandRecordsOrAMebibyteInASecond() {
    assertThat(take(Kind.WRITE, 0, 1_200, 1)).isEqualTo(1_000);
    assertThat(take(Kind.WRITE, 1, 10, MIB / 4)).isEqualTo(4);

    nanos.addAndGet(SECOND / 2);
    budgets.forgetIdle();
    assertThat(take(Kind.WRITE, 0, 1_200, 1)).isEqualTo(500);
    assertThat(take(Kind.WRITE, 1, 10, MIB / 4)).isEqualTo(2);

    nanos.addAndGet(60 * SECOND);
    assertThat(take(Kind.WRITE, 1, 10, MIB / 4)).isEqualTo(4);
  }

  @Test
  void aLargeRecordPassesAndIsPaidForAfterwards() {
    assertThat(take(Kind.WRITE, 0, 2, 10 * MIB)).isEqualTo(1);

    nanos.addAndGet(8 * SECOND);
    assertThat(take(Kind.WRITE, 0, 1, 1)).isZero();
    nanos.addAndGet(2 * SECOND);
    assertThat(take(Kind.WRITE, 0, 1, MIB)).isEqualTo(1);
  }

  @Test
  void readsAreLimitedByCallsAndByWhatTheyReturned() {
    assertThat(take(Kind.READ, 0, 9, 0)).isEqualTo(5);
    assertThat(take(Kind.ITERATOR, 0, 9, 0)).isEqualTo(5);
    take(Kind.RETURNED, 0, 1, 10 * MIB);

    nanos.addAndGet(3 * SECOND);
    assertThat(take(Kind.READ, 0, 1, 0)).isZero();
    nanos.addAndGet(2 * SECOND);
    assertThat(take(Kind.READ, 0, 1, 0)).isEqualTo(1);
  }

  @Test
  void aShardIsHotAfterTwoPeriodsOfManyBytesOrRecords() {
    assertThat(sample(1, 0)).isEmpty();
    assertThat(sample(2, 6_000_000)).isEmpty();
    assertThat(sample(3, 7_000_000)).as("after a burst").isEmpty();
    assertThat(sample(4, 13_000_000)).isEmpty();
    assertThat(sample(6_000, 13_100_000)).containsExactly(new ShardKey(0, 0));
    assertThat(sample(6_000, 13_100_000)).isEmpty();
  }

  private List<ShardKey> sample(long nextNumber, long storedBytes) {
    ShardState state =
        ShardState.newBuilder().setNextNumber(nextNumber).setStoredBytes(storedBytes).build();
    return hotShards.sample(List.of(state), nanos.addAndGet(10 * SECOND));
  }

  private int take(Kind kind, int shard, int count, int bytes) {
    ShardDemand.Builder demand =
        ShardDemand.newBuilder().setShard(shard).addAllBytes(Collections.nCopies(count, bytes));
    return budgets
        .take(ThroughputRequest.newBuilder().setKind(kind).addShards(demand).build())
        .getAllowed(0);
  }
}
