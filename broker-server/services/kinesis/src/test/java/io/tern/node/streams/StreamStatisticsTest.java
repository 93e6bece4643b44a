package io.tern.node.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.metrics.ResourceSamples;
import io.tern.proto.streams.Extent;
import io.tern.proto.streams.NumberRange;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ShardState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The numbers behind the console and the metrics that a running cluster rarely shows. */
class StreamStatisticsTest {
  private final ShardState restored =
      ShardState.newBuilder().setSegment(4_000_011).setNextNumber(4_000_016).build();
  private final List<Extent> closed = List.of(segment(101, 121), segment(4_000_001, 4_000_011));

  @Test
  void theNumbersThatARestoreSkipsAreNotRecords() {
    assertThat(records(restored, closed, 10)).isEqualTo(35);
    assertThat(records(restored.toBuilder().clearSegment().build(), closed, 10)).isEqualTo(30);
  }

  @Test
  void theRecordsAfterAPositionAreCountedAcrossARestore() {
    List<NumberRange> numbers = UsageTask.numbers(restored, closed, 10);
    assertThat(numbers).hasSize(2);
    assertThat(StreamUsage.recordsFrom(119, numbers)).isEqualTo(17);
    assertThat(StreamUsage.recordsFrom(500, numbers)).isEqualTo(15);
    assertThat(StreamUsage.recordsFrom(Long.MAX_VALUE, numbers)).isZero();
  }

  @Test
  void recordsBeyondTheSegmentsThatWereReadAreCountedByTheirNumbers() {
    assertThat(records(restored, List.of(segment(3_999_991, 4_000_001)), 1)).isEqualTo(25);
  }

  @Test
  void theIteratorAgeIsRememberedForAMinute() {
    StreamTraffic traffic = new StreamTraffic(new ResourceSamples(), 1);
    traffic.read(new RecordPage(List.of(), Position.getDefaultInstance(), false, List.of()), 0);
    for (int reading = 0; reading < StreamStatsLimits.AGE_READINGS; reading++) {
      assertThat(traffic.take().ageMillis()).isPositive();
    }
    assertThat(traffic.take().ageMillis()).isZero();
  }

  private static long records(ShardState shard, List<Extent> closed, int limit) {
    return StreamUsage.recordsFrom(0, UsageTask.numbers(shard, closed, limit));
  }

  private static Extent segment(long first, long end) {
    return Extent.newBuilder().setFirstNumber(first).setEndNumber(end).build();
  }
}
