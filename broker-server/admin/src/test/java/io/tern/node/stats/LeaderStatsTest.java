package io.tern.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.QueueFlow;
import io.tern.proto.console.Series;
import io.tern.proto.readings.NodeReport;
import io.tern.proto.readings.PartReading;
import io.tern.proto.readings.Reading;
import io.tern.proto.readings.RecallQuestion;
import io.tern.proto.readings.Recollection;
import io.tern.proto.readings.Redelivered;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.queue.QueueGauge;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What readings make of queues over time, and that it stays within its room. */
class LeaderStatsTest {
  private long millis;
  private final WallClock clock =
      new WallClock() {
        @Override
        public long wallMillis() {
          return millis;
        }

        @Override
        public long monotonicNanos() {
          return millis * 1_000_000;
        }
      };
  private final StatsBudget room = new StatsBudget(3, 2);
  private final DayHistories days = new DayHistories(room);
  private final LeaderStats led =
      new LeaderStats(new QueueEnds(_ -> Optional.empty(), _ -> false, clock), room, days, clock);

  @Test
  void aReadingThatBeganBeforeTheMirrorCaughtUpIsNotPublished() {
    led.begin();
    led.mirrorCaughtUp();
    led.sawAll();
    assertThat(led.published()).isEmpty();
    assertThat(read(7).getParts(0).getVisible()).isEqualTo(7);
  }

  @Test
  void aQueueTakesRoomForAnHourAfterItsLastMessage() {
    assertThat(read(0, 0).getPartsList()).isEmpty();
    read(7, 0);
    read(0, 0);
    assertThat(visible(0)).containsExactly(0L, 7L, 0L);
    for (int i = 0; i < 718; i++) {
      read(0, 0);
    }
    assertThat(visible(0)).hasSize(720).startsWith(7L, 0L);
    read(0, 0);
    read(0, 0);
    assertThat(led.heldBytes()).isZero();
  }

  @Test
  void theHeaviestAndTheWatchedHaveAHistory() {
    read(1, 20, 30);
    assertThat(visible(0)).isEmpty();
    read(1, 20, 30);
    assertThat(visible(0)).containsExactly(1L);
    assertThat(visible(1)).isEmpty();
    assertThat(visible(2)).containsExactly(30L, 30L);
  }

  @Test
  void whatFindsNoRoomIsUnknownAndNotEmpty() {
    Reading whole = read(1, 3, 2, 0);
    assertThat(table(whole).row(queue(3)).known()).isTrue();
    Reading sent = StatsService.fitting(whole, 1);
    assertThat(sent.getPartsList()).extracting(PartReading::getVisible).containsExactly(3L);
    assertThat(table(sent).row(queue(0)).known()).isFalse();
    Reading full = read(1, 3, 2, 4);
    assertThat(full.getPartsList()).hasSize(3);
    assertThat(table(full).row(queue(3)).known()).isFalse();
    assertThat(table(full).isIncomplete()).isTrue();
  }

  @Test
  void aFormerLeaderTellsItsShareOfTheLastMinuteForAMinute() {
    assertThat(readAsFollower(0, 3).getParts(0).getSent()).isEqualTo(3);
    for (int i = 0; i < 11; i++) {
      assertThat(readAsFollower(0, 0).getParts(0).getSent()).isEqualTo(3);
    }
    assertThat(readAsFollower(0, 0).getParts(0).getSent()).isZero();
  }

  @Test
  void aFormerLeaderWithoutRoomMakesNothingUnknown() {
    read(1, 2, 3);
    assertThat(readAsFollower(3, 1).getCutList()).isEmpty();
  }

  @Test
  void thePastsOfNodesAreAddedFromTheirEnd() {
    History former = new History(0);
    former.add(new float[] {5, 0, 9, 60, 0, 0}, 3);
    former.add(new float[6], 1);
    History present = new History(0);
    present.add(new float[] {6, 0, 10, 120, 0, 0}, 1);
    Series series = HistoryMerger.series(List.of(present.past(6), former.past(6)), 2, 50_000);
    assertThat(series.getVisibleList()).containsExactly(5L, 6L);
    assertThat(series.getSentList()).containsExactly(60L, 90L);
    assertThat(series.getFirstMillis()).isEqualTo(40_000);
  }

  @Test
  void aTrendKnowsItsLastMinuteAndSinceWhenItFallsBehind() {
    Trend trend = new Trend(0);
    PartReading.Builder told = PartReading.newBuilder();
    for (long now = 5_000; now <= 600_000; now += 5_000) {
      trend.note(
          gauge(0, now), new QueueFlow(3, 0, 0, now <= 300_000 ? 2 : 0, 0, 2, 0, 0, 0, false), now);
      trend.foundFirst(1, now / 2);
      trend.tell(told, gauge(0, now), now);
    }
    assertThat(
            List.of(
                told.getSent(),
                told.getDeleted(),
                told.getOldestSeconds(),
                told.getUnaskedSeconds(),
                told.getBehindSeconds()))
        .containsExactly(36, 24, 300, 300, 600);
    trend.note(gauge(0, 1), new QueueFlow(0, 0, 0, 99, 0, 99, 0, 0, 0, false), 605_000);
    trend.tell(told, gauge(0, 1), 605_000);
    assertThat(told.getUnaskedSeconds() + told.getBehindSeconds()).isZero();
  }

  /** For an hour, the consumers delete 10 messages in each reading. */
  @ParameterizedTest
  @CsvSource({"900, 300, true", "590, 300, false", "6000, 3600, false", "11, 5, true"})
  void consumersAreBehindIfEachBurstLeavesMore(int burst, int everySeconds, boolean isBehind) {
    Trend trend = new Trend(0);
    PartReading.Builder told = PartReading.newBuilder();
    Deque<Long> waiting = new ArrayDeque<>();
    int longest = 0;
    for (long now = 0; now < 3_600_000; now += 5_000) {
      int sent = now % (everySeconds * 1_000L) == 0 ? burst : 0;
      waiting.addAll(Collections.nCopies(sent, now));
      int deleted = Math.min(10, waiting.size());
      IntStream.range(0, deleted).forEach(_ -> waiting.removeFirst());
      QueueGauge gauge = gauge(0, waiting.size());
      trend.note(gauge, new QueueFlow(sent, 0, 0, deleted, 0, deleted, 0, 0, 0, false), now);
      trend.foundFirst(1, waiting.isEmpty() ? now : waiting.getFirst());
      trend.tell(told, gauge, now);
      longest = Math.max(longest, told.getBehindSeconds());
    }

    assertThat(List.of(longest >= 600, told.getBehindSeconds() >= 600)).containsOnly(isBehind);
  }

  @Test
  void afterAStartAQueueWithoutConsumersIsJudgedByItsOldestMessage() {
    Trend trend = new Trend(0);
    PartReading.Builder told = PartReading.newBuilder();
    List<Integer> unasked = new ArrayList<>();
    for (long now : new long[] {5_000, 60_000, 65_000}) {
      trend.note(
          gauge(0, 1), new QueueFlow(0, 0, 0, now == 65_000 ? 1 : 0, 0, 0, 0, 0, 0, false), now);
      trend.foundFirst(1, -1_800_000);
      trend.tell(told, gauge(0, 1), now);
      unasked.add(told.getUnaskedSeconds());
    }

    assertThat(unasked).containsExactly(5, 1_860, 0);
  }

  @Test
  void aConsumerThatHoldsAMessageForHoursIsStillThere() {
    Trend trend = new Trend(0);
    PartReading.Builder told = PartReading.newBuilder();
    QueueGauge held =
        new QueueGauge(
            new QueueId(0),
            1,
            9,
            1,
            0,
            Long.MAX_VALUE,
            0,
            0,
            false,
            0,
            0,
            false,
            Long.MAX_VALUE,
            List.of());
    trend.note(held, QueueFlow.NONE, 7_200_000);
    trend.tell(told, held, 7_200_000);
    assertThat(told.getUnaskedSeconds()).isZero();
  }

  @Test
  void aTrendKeepsToOnePoisonMessageUntilItIsGone() {
    Trend trend = new Trend(0);
    Map<Long, Integer> receives = new HashMap<>(Map.of(70L, 6, 80L, 7, 90L, 5));
    List<Long> named = new ArrayList<>();
    for (long suspect : new long[] {70, 80, 0, 80, 0, 0}) {
      trend.note(gauge(0, 99), new QueueFlow(0, 0, 0, 1, 0, 0, 0, 0, suspect, false), 0);
      LongFunction<Optional<Redelivered>> lookUp =
          number ->
              Optional.ofNullable(receives.get(number))
                  .map(count ->
                      Redelivered.newBuilder().setNumber(number).setReceives(count).build());
      trend.findRedelivered(lookUp, () -> lookUp.apply(90));
      PartReading.Builder told = PartReading.newBuilder();
      trend.tell(told, gauge(0, 99), 0);
      named.add(told.getRedelivered().getNumber());
      if (named.size() >= 3) {
        receives.remove(named.getLast());
      }
    }
    assertThat(named).containsExactly(70L, 70L, 70L, 80L, 90L, 0L);
  }

  @Test
  void aChartHasAGapWhileAPartitionHasNoLeader() {
    read(190);
    led.withoutLeader(Set.of(new PartitionId(1)));
    readAsFollower(0, 0);
    led.withoutLeader(Set.of());
    read(190);
    Recollection past = led.recall(RecallQuestion.newBuilder().addQueues(0).build());
    Series series = HistoryMerger.ofQueue(List.of(past), new QueueId(0), 720, millis);
    assertThat(series.getVisibleList()).containsExactly(190L, 0L, 190L);
    assertThat(series.getGapsList()).containsExactly(1);
  }

  @Test
  void theDayOfAQueueOutlastsItsHourAndTheDaysStayWithinTheirRoom() {
    for (int i = 0; i < 60; i++) {
      read(8);
    }
    for (int i = 0; i < 1_440; i++) {
      read(0);
    }
    RecallQuestion question =
        RecallQuestion.newBuilder().addQueues(0).setDayEndMillis(millis).build();

    assertThat(visible(0)).isEmpty();
    assertThat(HistoryMerger.day(List.of(led.recall(question)), millis).getVisibleList())
        .startsWith(8L, 0L);
    for (long queue = 0; queue < 100_000; queue++) {
      days.add(Map.of(DayHistories.ofQueue(queue), new float[History.COLUMNS]), 0, millis);
    }
    assertThat(days.heldBytes()).isEqualTo(4L * DayHistory.BYTES);
  }

  private static QueueTable table(Reading reading) {
    NodeReport report = NodeReport.newBuilder().setReading(reading).addPartitions(1).build();
    return new QueueTable(
        QueueTable.Origin.of(0, List.of(report)),
        new StatsSnapshot(Map.of(), Map.of(new PeerId("n1"), report), Map.of(), 0),
        new CatalogueSummary(new CatalogueMirror(_ -> number -> new UUID(0, number)), List.of()),
        null);
  }

  private List<Long> visible(int queue) {
    Recollection past = led.recall(RecallQuestion.newBuilder().addQueues(queue).build());
    return HistoryMerger.ofQueue(List.of(past), new QueueId(queue), 720, millis).getVisibleList();
  }

  private Reading read(long... visible) {
    return reading(() -> {
      for (int at = 0; at < visible.length; at++) {
        led.saw(queue(at), queue(at).part(0), gauge(at, visible[at]), QueueFlow.NONE);
      }
    });
  }

  private Reading readAsFollower(int queue, long sent) {
    QueueFlow flow = new QueueFlow(sent, 0, 0, 0, 0, 0, 0, 0, 0, false);
    return reading(() -> led.saw(queue(queue), queue(queue).part(0), null, flow));
  }

  private Reading reading(Runnable seeing) {
    millis += 5_000;
    led.mirrorCaughtUp();
    led.begin();
    seeing.run();
    led.sawAll();
    return led.published().orElseThrow().reading();
  }

  private static QueueDefinition queue(int number) {
    return new QueueDefinition(
        new QueueId(number),
        new QueueName("a", "q" + number),
        1,
        List.of(new PartitionId(1)),
        new TreeMap<>(),
        new TreeMap<>(),
        0,
        0);
  }

  private static QueueGauge gauge(int queue, long visible) {
    return new QueueGauge(
        new QueueId(queue),
        1,
        visible,
        0,
        0,
        Long.MAX_VALUE,
        0,
        0,
        false,
        0,
        0,
        false,
        Long.MAX_VALUE,
        List.of());
  }
}
