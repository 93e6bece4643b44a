package io.tern.node.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.tern.node.metricmath.SeriesName;
import io.tern.proto.cloudwatch.AlarmHistoryItem;
import io.tern.proto.metrics.AlarmRecord;
import io.tern.proto.metrics.IndexRow;
import io.tern.proto.metrics.MetricChange;
import io.tern.proto.metrics.MetricCommand;
import io.tern.proto.metrics.SeriesId;
import io.tern.proto.metrics.StoredAlarm;
import io.tern.proto.metrics.StoredSize;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.service.ServiceContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The limits, the retention and the stored form of metrics. */
class MetricMachineTest {
  private static final Path GOLDEN = Path.of("src/test/golden");

  private final MetricMachine machine = new MetricMachine();
  private final List<MetricChange> changes = new ArrayList<>();
  private int logic = FeatureLevel.METRICS.level();

  @Test
  void beyondTheLimitOnlyNewSeriesOfThatAccountAreDropped() {
    assertThat(run(put("a", 0, 0, MetricLimits.ACCOUNT_SERIES + 3), 0)).isEqualTo(3);
    assertThat(run(put("a", 0, MetricLimits.ACCOUNT_SERIES - 1, 2), 0)).isOne();
    assertThat(run(put("b", 0, 0, 2), 0)).isZero();

    MetricMachine restarted = new MetricMachine();
    machine.image().forEach(restarted::load);
    assertThat(restarted.image()).isEqualTo(machine.image());
    assertThat(restarted.heldBytes()).isEqualTo(machine.heldBytes());
  }

  @Test
  void aKnownSeriesGoesOnWhenOtherAccountsHaveFilledTheCluster() {
    assertThat(run(put("a", 0, 0, 1), 0)).isZero();
    IntStream.range(0, 10)
        .forEach(
            i -> assertThat(run(put("flood" + i, 0, 0, MetricLimits.ACCOUNT_SERIES), 0)).isZero());

    assertThat(run(put("a", 1, 0, 2), 0)).isOne();
  }

  @Test
  void watchedSeriesHaveHigherLimitsOnceAllReplicasKnowThem() {
    int limit = MetricLimits.ACCOUNT_SERIES;
    MetricCommand watched = put("a", 0, 0, 2 * limit + 1).toBuilder().setWatched(true).build();
    assertThat(run(watched, 0)).isEqualTo(limit + 1);
    logic = FeatureLevel.WATCHED_SERIES.level();
    assertThat(run(watched, 0)).isOne();
    assertThat(run(put("a", 0, 0, 5), 0)).as("known series that nobody watches").isZero();
  }

  /** An older replica stores the kinds of a newer node in the same way. */
  @Test
  void anUnknownKindKeepsItsNumberInTheKey() throws IOException {
    SeriesId series =
        SeriesId.parseFrom(SeriesId.newBuilder().setKindValue(99).build().toByteArray());
    assertThat(MetricKeys.point("", 0, series, 0, 0).array()).contains(99);
  }

  @Test
  void onlyTheRetentionClockExpiresData() {
    assertThat(run(put("a", 0, 0, 5), 0)).isZero();
    assertThat(run(put("b", 9_000, 0, 1), MetricLimits.RETENTION_MILLIS)).isZero();
    assertThat(machine.image()).map(MetricChange::getAccount).contains("a");

    assertThat(run(put("b", 9_000, 0, 1), MetricLimits.RETENTION_MILLIS + 3_600_000)).isZero();
    assertThat(machine.image()).map(MetricChange::getAccount).contains("b").doesNotContain("a");
  }

  @Test
  void aFullAccountLosesItsOldestHourAndAFullHourTakesNoMore() {
    for (int hour = 1; hour <= 5; hour++) {
      machine.load(
          MetricChange.newBuilder()
              .setAccount("a")
              .addHours(
                  StoredSize.newBuilder().setKey(hour).setSize(MetricLimits.ACCOUNT_HOUR_BYTES))
              .build());
    }

    assertThat(run(put("a", 6, 0, 1), 0)).isZero();
    assertThat(machine.image().getLast().getHoursList())
        .map(StoredSize::getKey)
        .containsExactly(2L, 3L, 4L, 5L, 6L);
    assertThat(run(put("a", 5, 0, 1), 0)).isOne();
  }

  /**
   * Never change the files: data folders and backups hold the like. Each line of messages.txt is
   * one message in Base64.
   */
  @Test
  void whatTheFirstVersionStoredMeansTheSame() throws IOException {
    List<byte[]> lines =
        Files.readAllLines(GOLDEN.resolve("messages.txt")).stream()
            .map(Base64.getDecoder()::decode)
            .toList();
    MetricCommand command = MetricCommand.parseFrom(lines.get(0));
    assertThat(run(command, 5)).isZero();
    List<String> found = new ArrayList<>();
    Stream.of(
            changes.getFirst(),
            StoredAlarm.parseFrom(lines.get(1)),
            AlarmRecord.parseFrom(lines.get(2)),
            AlarmHistoryItem.parseFrom(lines.get(3)))
        .forEach(each ->
            found.add(TextFormat.printer().emittingSingleLine(true).printToString(each).strip()));
    SeriesId series = SeriesName.of(command.getPoints(0).getIndex().getMetric()).id("us-east-1");
    found.add("hash " + machine.hash(changes.getFirst()));
    found.add(HexFormat.of().formatHex(MetricKeys.point("a", 2, series, 3, 4).array()));
    found.add(HexFormat.of().formatHex(MetricKeys.index("a", 5).array()));

    // MetricDeclarationsTest, which sees all services, checks the remaining lines.
    assertThat(Files.readAllLines(GOLDEN.resolve("logic-25.txt")))
        .startsWith(found.toArray(String[]::new));
  }

  private static MetricCommand put(String account, long hour, int firstSeries, int series) {
    MetricCommand.Builder command = MetricCommand.newBuilder().setAccount(account);
    IntStream.range(firstSeries, firstSeries + series)
        .forEach(id ->
            command
                .addPointsBuilder()
                .setSeconds(3_600 * hour)
                .setSeries(SeriesId.newBuilder().setId(id))
                .setIndex(IndexRow.newBuilder().setRegion("r")));
    return command.build();
  }

  /** Returns how many points were dropped. */
  private int run(MetricCommand command, long retentionMillis) {
    var decision =
        machine.decide(
            command, new ServiceContext(new EntryTime(0, 0), retentionMillis, logic, 1, _ -> true));
    changes.addAll(decision.update().changes());
    decision.update().changes().forEach(machine::evolve);
    return decision.reply().getDropped();
  }
}
