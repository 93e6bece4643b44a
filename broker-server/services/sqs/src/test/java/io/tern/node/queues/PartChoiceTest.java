package io.tern.node.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.catalogue.PartState;
import io.tern.state.limits.PollLimits;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which part of a spread queue a receive asks first, given what the parts have answered. */
class PartChoiceTest {
  private static final int PARTS = 4;
  private static final long NOW = 1_000_000;
  private static final long OLD = NOW - 60_000;
  private static final int PROBES_OF_A_PART = 10;
  private static final int RECEIVES = PROBES_OF_A_PART * PARTS * PollLimits.RECEIVES_PER_PROBE;
  private static final int ALL_BUT_PROBES = RECEIVES - PROBES_OF_A_PART * PARTS;

  private final PartChoice choice =
      new PartChoice(Collections.nCopies(PARTS, PartState.OPEN), new PartRotation());

  @Test
  void everyPartIsAskedOnceBeforeAnyAnswerIsKnown() {
    int[] first = new int[PARTS];
    for (int i = 0; i < PARTS; i++) {
      first[i] = choice.next(NOW);
      choice.asked(first[i], NOW);
    }
    assertThat(first).containsExactlyInAnyOrder(0, 1, 2, 3);
  }

  @Test
  void theOldestBacklogComesFirstAndNoPartStarves() {
    answer(Map.of(1, OLD + 30_000, 2, OLD));
    assertThat(counts(NOW))
        .containsExactly(
            PROBES_OF_A_PART,
            PROBES_OF_A_PART,
            PROBES_OF_A_PART + ALL_BUT_PROBES,
            PROBES_OF_A_PART);
  }

  @Test
  void backlogsOfAboutTheSameAgeTakeTurns() {
    answer(Map.of(0, OLD, 3, OLD + PollLimits.SAME_AGE_MILLIS));
    int[] counts = counts(NOW);
    assertThat(counts[0]).isGreaterThan(RECEIVES * 2 / 5);
    assertThat(counts[3]).isGreaterThan(RECEIVES * 2 / 5);
  }

  @Test
  void allPartsTakeTurnsWhileConsumersKeepUp() {
    answer(Map.of(1, NOW - 100));
    assertEven(counts(NOW));
  }

  @Test
  void aPartThatIsDrainedOrBlockedLosesItsPlace() {
    answer(Map.of(2, OLD));
    choice.foundNoBacklog(2, NOW);
    assertEven(counts(NOW));
  }

  @Test
  void aSilentPartGetsOnlyProbesUntilItAnswers() {
    answer(Map.of(2, OLD));
    choice.asked(2, NOW);
    long later = NOW + PollLimits.SILENT_PART_MILLIS + 1;
    choice.asked(2, later);
    assertThat(counts(later)[2]).isEqualTo(PROBES_OF_A_PART);

    choice.foundBacklog(2, OLD);
    assertThat(counts(later)[2]).isGreaterThan(ALL_BUT_PROBES);
  }

  @Test
  void allPartsTakeTurnsIfAllAreSilent() {
    for (int part = 0; part < PARTS; part++) {
      choice.asked(part, OLD);
    }
    assertEven(counts(NOW));
  }

  @Test
  void aLeaderWhoseClockIsAheadIsNotAvoided() {
    answer(Map.of(1, NOW + 60_000));
    assertEven(counts(NOW));
  }

  @Test
  void aClosedPartComesFirstUntilOnlyNoisyGroupsOrNothingWaitThere() {
    PartChoice moving =
        new PartChoice(List.of(PartState.CLOSED, PartState.OPEN), new PartRotation());
    for (int i = 0; i < RECEIVES; i++) {
      assertThat(moving.next(NOW)).isZero();
    }

    moving.foundBacklog(1, OLD);
    moving.foundNoisyBacklog(0, OLD - 1, NOW);
    assertThat(moving.next(NOW)).isOne();
    moving.foundNoBacklog(0, NOW);
    assertThat(moving.next(NOW)).isOne();
  }

  @Test
  void aQueueThatReturnsToItsOldestMessagesFindsThemWithinARoundOfProbes() {
    PartChoice back = new PartChoice(List.of(PartState.OPEN, PartState.CLOSED), new PartRotation());
    long[] sentMillis = {OLD, OLD + 1};
    int[] counts = new int[2];
    for (int i = 0; i < RECEIVES; i++) {
      int part = back.next(NOW);
      back.foundBacklog(part, sentMillis[part]);
      counts[part]++;
    }

    assertThat(counts[1]).isLessThan(2 * PollLimits.RECEIVES_PER_PROBE);
  }

  /** Every part answers: those in the map with a backlog that was sent at the given time. */
  private void answer(Map<Integer, Long> backlogs) {
    for (int part = 0; part < PARTS; part++) {
      choice.foundNoBacklog(part, NOW);
    }
    backlogs.forEach(choice::foundBacklog);
  }

  private int[] counts(long nowMillis) {
    int[] counts = new int[PARTS];
    for (int i = 0; i < RECEIVES; i++) {
      counts[choice.next(nowMillis)]++;
    }
    return counts;
  }

  private static void assertEven(int[] counts) {
    int share = RECEIVES / PARTS;
    assertThat(Arrays.stream(counts))
        .allSatisfy(count -> assertThat(count).isBetween(share - 5, share + 5));
  }
}
