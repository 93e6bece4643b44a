package io.tern.node.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The mean gap between entries, which tells whether a delete would soon find one to share. */
class DeferredCommandsTest {
  private final DeferredCommands deferred = new DeferredCommands(0);
  private long nowNanos;

  @Test
  void the_mean_gap_follows_the_traffic() {
    assertThat(meanGapMillis()).isEqualTo(1_000);
    formEntries(100, 15);
    assertThat(meanGapMillis()).isBetween(15L, 17L);
    formEntries(10, 100);
    assertThat(meanGapMillis()).isBetween(50L, 100L);
  }

  @Test
  void an_idle_hour_is_soon_forgotten() {
    formEntries(100, 15);
    formEntries(1, TimeUnit.HOURS.toMillis(1));
    formEntries(50, 15);
    assertThat(meanGapMillis()).isLessThan(20);
  }

  private void formEntries(int count, long gapMillis) {
    for (int i = 0; i < count; i++) {
      nowNanos += TimeUnit.MILLISECONDS.toNanos(gapMillis);
      deferred.join(new PendingEntry(), nowNanos);
    }
  }

  private long meanGapMillis() {
    return TimeUnit.NANOSECONDS.toMillis(deferred.meanGapNanos());
  }
}
