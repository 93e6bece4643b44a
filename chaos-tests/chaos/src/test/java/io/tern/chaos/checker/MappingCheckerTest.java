package io.tern.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.Recorder;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Histories that the checker of mappings must accept, and those that it must not. */
class MappingCheckerTest {
  private final Recorder recorder = new Recorder(new AtomicLong()::incrementAndGet);

  @Test
  void retriesRepeatsAndTheFailureDestinationAreFine() {
    submit("a1", "a2", "a3", "b1");
    invoke(List.of("a1", "a2"), List.of("a1"));
    invoke(List.of("b1"), List.of("b1"));
    invoke(List.of("a1", "a2"), List.of());
    invoke(List.of("a3"), List.of("a3"));
    record(new Call.GivenUp("q", List.of("a2")));

    assertThat(violations()).isEmpty();
  }

  @Test
  void aFailedItemThatNeverComesAgainIsLost() {
    submit("a1");
    invoke(List.of("a1"), List.of());

    assertThat(violations()).singleElement().asString().contains("a1 of q", "neither processed");
  }

  @Test
  void anItemMustNotOvertakeAnEarlierOneOfItsGroup() {
    submit("a1", "a2", "b1", "b2");
    invoke(List.of("a1"), List.of());
    invoke(List.of("a2"), List.of("a2"));
    invoke(List.of("a1"), List.of("a1"));
    invoke(List.of("b2", "b1"), List.of("b2", "b1"));

    assertThat(violations())
        .satisfiesExactly(
            first -> assertThat(first).contains("has a2 of q before a1 is done"),
            second -> assertThat(second).contains("has b2 of q before b1 is done"));
  }

  @Test
  void anItemWithAnUnknownOutcomeMayComeLateOrNever() {
    recorder.begin("w", "c", "n").notOk(Outcome.UNKNOWN, "lost", new Call.Submit("q", "a", "a1"));
    recorder.begin("w", "c", "n").notOk(Outcome.UNKNOWN, "lost", new Call.Submit("q", "a", "a2"));
    submit("a3");
    invoke(List.of("a3", "a1"), List.of("a3", "a1"));

    assertThat(violations()).isEmpty();
  }

  @Test
  void anItemThatWasRefusedMustNotCome() {
    recorder.begin("w", "c", "n").notOk(Outcome.FAIL, "refused", new Call.Submit("q", "a", "a1"));
    invoke(List.of("a1"), List.of("a1"));

    assertThat(violations()).singleElement().asString().contains("which was not sent");
  }

  private void submit(String... bodies) {
    for (String body : bodies) {
      record(new Call.Submit("q", body.substring(0, 1), body));
    }
  }

  private void invoke(List<String> bodies, List<String> processed) {
    record(new Call.Invoke("q", bodies, processed));
  }

  private void record(Call call) {
    recorder.begin("w", "c", "n").ok(call, new Answer.Nothing());
  }

  private List<String> violations() {
    return new MappingChecker().check(recorder.history()).violations();
  }
}
