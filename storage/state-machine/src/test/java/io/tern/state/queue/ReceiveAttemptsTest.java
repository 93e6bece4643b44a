package io.tern.state.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.FeatureLevel;
import io.tern.state.RuleSet;
import io.tern.state.index.IndexCache;
import io.tern.state.index.MapRows;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueImage.Attempt;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is remembered of receives, and for how long. */
class ReceiveAttemptsTest {
  private static final RuleSet OLD = new RuleSet(29);
  private static final RuleSet RULES = new RuleSet(FeatureLevel.newest());

  @Test
  void whatIsTooOldIsForgottenWithTheNextReceive() {
    ReceiveAttempts attempts = empty();
    attempts.remember(attempt("a", 0), RULES);
    attempts.remember(attempt("b", Limits.ATTEMPT_MILLIS - 1), RULES);
    assertThat(attempts.find("a")).isNotNull();
    attempts.remember(attempt("c", Limits.ATTEMPT_MILLIS), RULES);
    assertThat(attempts.find("a")).isNull();
    assertThat(attempts.find("b")).isNotNull();
  }

  @Test
  void beyondTheLimitOfOldLogsTheOldestIsForgotten() {
    ReceiveAttempts attempts = empty();
    for (int i = 0; i <= OLD.mostReceiveAttempts(); i++) {
      attempts.remember(attempt("a" + i, 0), OLD);
    }
    assertThat(attempts.find("a0")).isNull();
    assertThat(attempts.find("a1")).isNotNull();
    assertThat(attempts.image()).hasSize(OLD.mostReceiveAttempts());
  }

  @Test
  void anImageKeepsWhatARetryPutBehindNewerOnes() {
    ReceiveAttempts attempts = empty();
    attempts.remember(attempt("z", 10), RULES);
    attempts.remember(attempt("a", 0), RULES);
    attempts.remember(attempt("b", Limits.ATTEMPT_MILLIS + 5), RULES);
    attempts.remember(attempt("z", 10), RULES);
    ReceiveAttempts copy = empty();
    copy.load(attempts.image());
    assertThat(copy.image()).isEqualTo(attempts.image());
  }

  @Test
  void rowsHoldAnyNumber() {
    IndexCache cache = new MapRows().cache(0);
    cache.advance(1);
    ReceiveAttempts attempts = new ReceiveAttempts(cache, 1);
    attempts.remember(attempt("before", 1), RULES);
    for (int i = 0; i <= OLD.mostReceiveAttempts(); i++) {
      attempts.remember(attempt("a" + i, 2), RULES);
      cache.trim();
    }

    assertThat(attempts.find("before")).isEqualTo(attempt("before", 1));
    assertThat(attempts.find("a0")).isEqualTo(attempt("a0", 2));
    assertThat(attempts.forgetExpired(2 + Limits.ATTEMPT_MILLIS, 7)).isEqualTo(7);
    attempts.clear();
    attempts.remember(attempt("after a purge", 3), RULES);
    assertThat(attempts.find("a8")).isNull();
  }

  private static ReceiveAttempts empty() {
    IndexCache cache = IndexCache.inMemory();
    cache.advance(0);
    return new ReceiveAttempts(cache, 1);
  }

  private static Attempt attempt(String id, long atMillis) {
    return new Attempt(id, atMillis, atMillis + 30_000, List.of());
  }
}
