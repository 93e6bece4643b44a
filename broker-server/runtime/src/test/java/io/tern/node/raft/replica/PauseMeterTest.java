package io.tern.node.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.limits.LoadLimits;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A long pause is reported for at least one window, and for at most two. */
class PauseMeterTest {
  private final AtomicLong millis = new AtomicLong(-LoadLimits.PAUSE_WINDOW_MILLIS);
  private final PauseMeter meter = new PauseMeter(() -> millis.get() * 1_000_000);

  @Test
  void theLongestPauseGivesWayToLaterOnes() throws IOException {
    meter.time(() -> millis.addAndGet(500));
    meter.time(() -> millis.addAndGet(1));
    millis.addAndGet(LoadLimits.PAUSE_WINDOW_MILLIS);
    meter.time(() -> millis.addAndGet(250));
    assertThat(meter.longestSeconds()).isEqualTo(0.5);

    millis.addAndGet(LoadLimits.PAUSE_WINDOW_MILLIS);
    assertThat(meter.longestSeconds()).isEqualTo(0.25);
  }

  @Test
  void anIdleReplicaReportsNoPause() throws IOException {
    meter.time(() -> millis.addAndGet(500));
    millis.addAndGet(2 * LoadLimits.PAUSE_WINDOW_MILLIS);
    assertThat(meter.longestSeconds()).isZero();
  }
}
