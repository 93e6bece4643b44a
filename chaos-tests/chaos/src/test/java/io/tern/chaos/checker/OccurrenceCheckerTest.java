package io.tern.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.history.Call;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One schedule, and when and how often its message arrives. */
class OccurrenceCheckerTest {
  private static final Call ARRIVAL =
      new Call.Invoke("events-schedules", List.of("a"), List.of("a"));

  private final HistoryScript script =
      new HistoryScript().call(new Call.Submit(ARRIVAL.target(), null, "a"));

  @Test
  void onceAndOnTimePasses() {
    assertThat(script.later(3_000).call(ARRIVAL).green(new OccurrenceChecker()).isGreen()).isTrue();
  }

  @Test
  void twiceFails() {
    script.later(3_000).call(ARRIVAL).call(ARRIVAL).red(new OccurrenceChecker(), "two messages");
  }

  @Test
  void earlyFails() {
    script.later(2_000).call(ARRIVAL).red(new OccurrenceChecker(), "early");
  }
}
