package io.tern.node.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.shards.Shards;
import io.tern.proto.streams.StreamCommand;
import io.tern.proto.streams.StreamState;
import io.tern.proto.streams.Trim;
import io.tern.state.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records and shards expire by the retention clock, whatever the wall clock does. */
class RetentionClockTest {
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
  private final TestPartition partition;

  RetentionClockTest(@TempDir Path folder) {
    partition = new TestPartition(folder, FeatureLevel.STREAM_CLOCK);
    partition.sync(1, 0);
  }

  @AfterEach
  void close() {
    partition.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void noRecordExpiresEarlyOrMoreThanASegmentLate(long seed) {
    Random random = new Random(seed);
    List<Long> stored = new ArrayList<>();
    for (int step = 0; step < 300; step++) {
      if (random.nextInt(8) == 0) {
        partition.wallMillis +=
            random.nextLong(-3 * DAY_MILLIS, 3 * DAY_MILLIS) >> random.nextInt(12);
      }
      partition.append(Integer.toString(step));
      stored.add(partition.clockMillis());
      partition.pass(Duration.ofMinutes(random.nextInt(30)));
      if (random.nextInt(30) == 0) {
        partition.trim();
      }
      int first = Integer.parseInt(partition.texts().getFirst());
      long horizonMillis = partition.clockMillis() - DAY_MILLIS;
      assertThat(stored.subList(0, first)).allMatch(millis -> millis < horizonMillis);
      assertThat(stored.get(first)).isGreaterThan(horizonMillis - DAY_MILLIS / 24);
    }
  }

  @Test
  void withASteadyClockEachRecordExpiresOnTime() {
    partition.append("a");
    partition.pass(Duration.ofMillis(1));
    partition.append("b");
    partition.pass(Duration.ofDays(1));
    assertThat(partition.texts()).containsExactly("b");
  }

  @Test
  void aLongerRetentionBringsNothingBackAndHidesNothing() {
    partition.append("expired");
    partition.pass(Duration.ofHours(25));
    partition.append("old");
    partition.wallMillis += 2 * DAY_MILLIS;
    sync(2, 168, 2);
    partition.wallMillis -= 2 * DAY_MILLIS;
    partition.append("new");
    partition.restart();
    assertThat(partition.texts()).containsExactly("old", "new");
  }

  @Test
  void closedShardsExpireInTheOrderOfTheirClosing() {
    sync(2, 24, 4);
    partition.pass(Duration.ofHours(10));
    partition.wallMillis += 9 * DAY_MILLIS;
    sync(3, 24, 6);
    for (int below : List.of(0, 4, 6)) {
      partition.pass(Duration.ofHours(10));
      assertThat(
              Shards.expiredParentsBelow(
                  partition.image().getFirst().getStream(), partition.clockMillis()))
          .isEqualTo(below);
    }
  }

  @Test
  void aRestoreExpiresNothingAndItsGapIsNotCountedAsRecords() throws IOException {
    partition.append("a");
    partition.append("b");
    partition.wallMillis += 2 * DAY_MILLIS;
    partition.restore();
    partition.sync(1, 0);
    long end = partition.append("c").getFirstNumbers(0) + 1;
    assertThat(partition.texts()).containsExactly("a", "b", "c");
    assertThat(partition.reader().recordsBetween(2, end)).isEqualTo(2);

    partition.pass(Duration.ofHours(25));
    partition.trim();
    assertThat(partition.segmentBytes()).isZero();
    assertThat(partition.reader().recordsBetween(2, end)).isEqualTo(2);
  }

  @Test
  void theOpenSegmentOfABufferGoesOnlyWhenAllOfItIsDelivered() {
    Trim.Builder trim = Trim.newBuilder().setStream(TestPartition.STREAM).setClose(true);
    partition.append("a");
    partition.submit(StreamCommand.newBuilder().setTrim(trim.setDoneNumber(2)));
    assertThat(partition.segmentBytes()).isZero();

    partition.append("b");
    partition.append("c");
    partition.submit(StreamCommand.newBuilder().setTrim(trim.setDoneNumber(3)));
    assertThat(partition.texts()).containsExactly("b", "c");
  }

  /** The first version with this level stored these bytes. Never change them. */
  @Test
  void theStoredStateIsThatOfTheFirstVersion() throws IOException {
    partition.restore();
    partition.sync(1, 0);
    partition.append("a");
    partition.pass(Duration.ofHours(25));
    partition.trim();
    partition.wallMillis += 5_000;
    partition.append("b");
    sync(2, 48, 4);
    assertThat(partition.image())
        .extracting(part -> HexFormat.of().formatHex(part.toByteArray()))
        .containsExactly(
            "0a2f09f9ffffffffffffff1002183022010028044880adf180bd31520908021080d095ffbc31520908041080e58aaabd31",
            "125b09f9ffffffffffffff188380d4e7dfad0220888c8baabd312880e58aaabd31308280d4e7dfad0238888c8baabd3140255025588280d4e7dfad02608280d4e7dfad02900180e58aaabd3198018f4ea2010a0801108180d4e7dfad02");
  }

  private void sync(long version, int hours, int nextShard) {
    partition.submit(
        StreamCommand.newBuilder()
            .setSync(
                StreamState.newBuilder()
                    .setId(TestPartition.STREAM)
                    .setVersion(version)
                    .setRetentionHours(hours)
                    .setNextShard(nextShard)
                    .addOpenShards(0)));
  }
}
