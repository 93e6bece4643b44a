package io.tern.node.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A wall clock that is wrong for a moment deletes no item. */
class ExpiryClockTest {
  private static final long DAY_SECONDS = 86_400;
  private final ExpiryClock clock = new ExpiryClock();

  @Test
  void aJumpAheadCountsOnlyAfterAnHour() {
    assertThat(aheadAt(0, 0)).isZero();
    assertThat(aheadAt(5, DAY_SECONDS)).isZero();
    assertThat(aheadAt(10, 0)).isZero();
    assertThat(aheadAt(3_609, DAY_SECONDS)).isZero();
    assertThat(aheadAt(3_610, DAY_SECONDS)).isEqualTo(DAY_SECONDS);
    assertThat(aheadAt(3_611, 0)).isZero();
  }

  private long aheadAt(long second, long wallAheadSeconds) {
    return clock.millis(1_000 * (second + wallAheadSeconds), TimeUnit.SECONDS.toNanos(second))
            / 1_000
        - second;
  }
}
