package io.tern.node.raft.workarounds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/** When the election timeout grows, and when it must not. */
class ElectionBackoffTest {
  private ElectionBackoff backoff = new ElectionBackoff(500);
  private long now = -100_000;

  @Test
  void failedElectionsDoubleItUpToTheCeiling() {
    assertThat(every(4_000, 6, at -> backoff.termEnded(1_000, at)))
        .containsExactly(500, 1_000, 2_000, 4_000, 4_000, 4_000);
  }

  @Test
  void itOutgrowsRepeatedDelaysAndStaysWhileTheyLast() {
    assertThat(every(3_000, 30, at -> backoff.delayed(1_200, at)).subList(5, 30))
        .containsOnly(4_000);
  }

  @Test
  void itReturnsToTheConfiguredValue() {
    every(4_000, 6, at -> backoff.delayed(3_000, at));

    assertThat(every(15_000, 4, _ -> {})).containsExactly(2_000, 1_000, 500, 500);
  }

  @Test
  void oneIncidentThatEveryPartitionReportsChangesNothing() {
    assertThat(every(100, 7, at -> backoff.delayed(9_000, at))).containsOnly(500);
  }

  @Test
  void rareIncidentsChangeNothing() {
    assertThat(every(20_000, 5, at -> backoff.delayed(9_000, at))).containsOnly(500);
  }

  @Test
  void heartbeatsAndOrdinaryFailoversChangeNothing() {
    assertThat(every(1_000, 20, at -> backoff.delayed(300, at))).containsOnly(500);
    assertThat(every(5_000, 20, at -> backoff.termEnded(5_000, at))).containsOnly(500);
  }

  @Test
  void aConfiguredValueAboveTheCeilingStays() {
    backoff = new ElectionBackoff(6_000);

    assertThat(every(13_000, 4, at -> backoff.delayed(9_000, at))).containsOnly(6_000);
    assertThat(every(15_000, 2, _ -> {})).containsOnly(6_000);
  }

  /** The timeout after each of some events. */
  private List<Integer> every(long millis, int times, LongConsumer event) {
    List<Integer> timeouts = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      now += millis;
      event.accept(now);
      backoff.advance(now);
      timeouts.add(backoff.timeoutMillis());
    }
    return timeouts;
  }
}
