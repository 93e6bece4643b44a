package io.tern.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.Recorder;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two records were acknowledged, and a third may have been accepted. */
class AccountingCheckerTest {
  @ParameterizedTest
  @CsvSource({"2, 2, 0, 0", "1, 1, 2, 0", "1, 1, 0, 1", "2, 1, 0, 1", "3, 3, 1, 1"})
  void countsMustAddUpAndBeTrue(long delivered, long found, long discarded, int violations) {
    Recorder recorder = new Recorder();
    recorder.begin("w", "c", "n").notOk(Outcome.UNKNOWN, "lost", new Call.Submit("s", null, "c"));
    for (Call call :
        List.of(
            new Call.Submit("s", null, "a"),
            new Call.Submit("s", null, "b"),
            new Call.Counted("s", "delivered", delivered, found),
            new Call.Counted("s", "discarded", discarded, -1))) {
      recorder.begin("w", "c", "n").ok(call, new Answer.Nothing());
    }

    assertThat(new AccountingChecker().check(recorder.history()).violations()).hasSize(violations);
  }
}
