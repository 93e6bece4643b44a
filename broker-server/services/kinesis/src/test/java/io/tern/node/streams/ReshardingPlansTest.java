package io.tern.node.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.StreamDefinition;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plans of UpdateShardCount and of on-demand growth, and the quota that bounds them. */
class ReshardingPlansTest {
  private final StreamDefinition.Builder stream = StreamDefinition.newBuilder();
  private final Lineage lineage = new Lineage(stream, List.of(1, 2, 3), 1_000);

  @ParameterizedTest
  @CsvSource({"2, 4, 6", "4, 2, 6", "4, 5, 15", "3, 6, 9", "6, 3, 9", "7, 7, 7", "4, 3, 11"})
  void scalingAddsOnlyTheShardsThatEqualRangesNeed(int from, int to, int total) {
    lineage.addFirstShards(from);

    UniformScaling.plan(lineage, open(), to);

    assertThat(Lineage.afterPlan(stream, 2_000)).hasSize(total);
  }

  @Test
  void everyScalingLeavesEqualRangesWithoutAGap() {
    lineage.addFirstShards(3);
    lineage.split(open().getFirst(), BigInteger.TEN);
    finish(2_000);

    for (int target : new int[] {4, 8, 4, 3, 5, 10, 13, 7, 14, 27, 14, 7, 4, 2, 1}) {
      UniformScaling.plan(lineage, open(), target);
      finish(2_000);

      BigInteger next = BigInteger.ZERO;
      for (ShardDefinition shard : open()) {
        assertThat(Lineage.first(shard)).isEqualTo(next);
        next = Lineage.last(shard).add(BigInteger.ONE);
        assertThat(next.subtract(Lineage.first(shard)))
            .isCloseTo(
                HashKey.COUNT.divide(BigInteger.valueOf(target)), within(BigInteger.valueOf(100)));
      }
      assertThat(next).isEqualTo(HashKey.COUNT);
      assertThat(open()).hasSize(target);
    }
    assertThat(stream.getShardsList())
        .allMatch(shard -> shard.getParentsList().stream().allMatch(p -> p < shard.getIndex()));
  }

  @Test
  void aClockThatIsBehindClosesNoShardBeforeItsCreation() {
    lineage.addFirstShards(1);
    UniformScaling.plan(lineage, open(), 2);

    finish(500);

    assertThat(stream.getShards(0).getClosedMillis()).isEqualTo(1_000);
  }

  @Test
  void growthEndsAtTheNarrowestShardAndAtTheQuota() {
    lineage.addFirstShards(4);
    for (int round = 0; round < 20; round++) {
      HotShards.split(lineage, open().subList(0, 1), 100);
      finish(2_000);
    }
    assertThat(open()).as("one hot key").hasSize(10);

    HotShards.split(lineage, open(), 3);
    finish(2_000);
    assertThat(open()).hasSize(13);
  }

  @Test
  void theQuotaCountsTheAccountAndTheStream() {
    AccountQuota quota =
        new AccountQuota("r", "a", StreamLimits.ACCOUNT_SHARDS - 5, StreamLimits.ON_DEMAND_STREAMS);

    assertThat(quota.room(1)).isEqualTo(5);
    assertThat(quota.room(StreamLimits.STREAM_SHARDS - 2)).isEqualTo(2);
    quota.checkShards(1, 5);
    assertThatThrownBy(() -> quota.checkShards(1, 6)).hasMessageContaining("shard limit");
    assertThatThrownBy(quota::checkOnDemandStream).hasMessageContaining("on-demand streams");
  }

  private void finish(long nowMillis) {
    List<ShardDefinition> all = Lineage.afterPlan(stream, nowMillis);
    stream.clearPlannedShards().clearShards().addAllShards(all);
  }

  private List<ShardDefinition> open() {
    return stream.getShardsList().stream()
        .filter(KinesisStream::isOpen)
        .sorted(Comparator.comparing(Lineage::first))
        .toList();
  }
}
