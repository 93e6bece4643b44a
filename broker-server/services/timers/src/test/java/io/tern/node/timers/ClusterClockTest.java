package io.tern.node.timers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.WallClock;
import io.tern.node.timerstore.TimerLimits;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which clock the timers follow when clocks disagree or jump. */
class ClusterClockTest implements WallClock {
  private static final long DAY = 86_400_000;

  private long trueMillis = 1_800_000_000_000L;
  private long errorMillis;

  @Override
  public long wallMillis() {
    return trueMillis + errorMillis;
  }

  @Override
  public long monotonicNanos() {
    return trueMillis * 1_000_000;
  }

  @ParameterizedTest
  @CsvSource({"1, 0 0, 0", "-1, 0 0, 0", "0, 1 0, 0", "1, 0 down, 0", "0, 1 down, 0", "0, 1 1, 1"})
  void theMajorityDecidesAndOfTwoTheEarlier(int ownDays, String peerDays, int expectedDays) {
    errorMillis = ownDays * DAY;
    ClusterClock clock = withPeers(peerDays.split(" ", -1));
    assertThat(clock.millis()).isEqualTo(trueMillis + expectedDays * DAY);
  }

  @Test
  void aNodeThatHearsNoOtherDoesNotTrustItsClock() {
    assertThat(withPeers("down", "down").isSet()).isFalse();
  }

  @Test
  void aJumpCountsOnceItHasLasted() {
    ClusterClock clock = withPeers();
    errorMillis = DAY;
    trueMillis += TimerLimits.CLOCK_JUMP_MILLIS - 1;
    clock.compare();
    assertThat(clock.millis()).isEqualTo(trueMillis);
    trueMillis++;
    clock.compare();
    assertThat(clock.millis()).isEqualTo(trueMillis + DAY);
  }

  private ClusterClock withPeers(String... days) {
    ClusterClock clock =
        new ClusterClock(
            this,
            () ->
                Stream.of(days)
                    .map(each ->
                        each.equals("down")
                            ? CompletableFuture.<Long>failedFuture(new IOException())
                            : CompletableFuture.completedFuture(
                                trueMillis + DAY * Long.parseLong(each)))
                    .toList());
    clock.compare();
    return clock;
  }
}
