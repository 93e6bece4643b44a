package io.tern.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Handwritten histories of probes. Times are in seconds. */
class AvailabilityCheckerTest {
  private final List<Operation> operations = new ArrayList<>();

  @Test
  void aLongPauseIsAllowed() {
    probe("q", "n1", "hang", Outcome.UNKNOWN, 0, 12, 24, 36);
    probe("q", "n1", "hang", Outcome.OK, 48);
    assertThat(verdict().violations()).isEmpty();
    assertThat(verdict().undecided()).isZero();
  }

  @Test
  void otherQueuesNodesAndPeriodsDoNotHideAnOutage() {
    probe("other", "n1", "hang", Outcome.OK, 0);
    probe("q", "n2", "hang", Outcome.OK, 0);
    probe("q", "n1", "hang", Outcome.UNKNOWN, 0, 12, 24, 36, 48);
    probe("q", "n1", "healed", Outcome.OK, 60);
    assertThat(verdict().violations()).singleElement().asString().startsWith("q through n1 hang");
  }

  @Test
  void theFailuresOfTwoPeriodsDoNotAddUp() {
    probe("q", "n1", "first", Outcome.UNKNOWN, 0, 10, 20, 30);
    probe("q", "n1", "second", Outcome.UNKNOWN, 40, 50, 60, 70);
    assertThat(verdict().violations()).isEmpty();
    assertThat(verdict().undecided()).isEqualTo(2);
  }

  @Test
  void aTestThatStoodStillProvesNothing() {
    probe("q", "n1", "hang", Outcome.UNKNOWN, 0, 100);
    assertThat(verdict().violations()).isEmpty();
    assertThat(verdict().undecided()).isOne();
  }

  private void probe(String queue, String node, String period, Outcome outcome, int... starts) {
    for (int start : starts) {
      long nanos = start * Times.SECOND;
      operations.add(
          new Operation(
              operations.size(),
              "w",
              "c",
              node,
              nanos,
              nanos + Times.SECOND,
              outcome,
              null,
              new Call.Probe(queue, period),
              new Answer.Nothing()));
    }
  }

  private Verdict verdict() {
    return new AvailabilityChecker()
        .check(new History(operations, List.of(), List.of(), List.of()));
  }
}
