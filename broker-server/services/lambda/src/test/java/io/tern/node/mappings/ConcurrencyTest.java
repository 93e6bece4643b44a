package io.tern.node.mappings;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.WallClock;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** How many calls the mapping of a queue gets. */
class ConcurrencyTest implements WallClock {
  private static final CallOutcome SUCCESS = new CallOutcome(Set.of(), true, 200, "", "", false);
  private static final CallOutcome THROTTLED =
      new CallOutcome(Set.of("a"), false, 429, "", "busy", false);

  private final AtomicInteger nodeCalls = new AtomicInteger();
  private final Concurrency concurrency = new Concurrency(nodeCalls, this);
  private long nowMillis;

  @Override
  public long wallMillis() {
    return nowMillis;
  }

  @Override
  public long monotonicNanos() {
    return TimeUnit.MILLISECONDS.toNanos(nowMillis);
  }

  @Test
  void itBeginsWithFiveAndGrowsBy300AMinute() {
    assertThat(begin(concurrency, 1_000, 0)).isEqualTo(5);
    assertThat(begin(concurrency, 1_000, 10_000)).isEqualTo(50);
    assertThat(begin(concurrency, 60, 10_000)).isEqualTo(5);
  }

  @Test
  void aThrottledFunctionGetsOneCallUntilItSucceeds() {
    concurrency.learn(THROTTLED, true);
    concurrency.learn(THROTTLED, true);
    assertThat(begin(concurrency, 1_000, 10_000)).isEqualTo(1);

    concurrency.learn(SUCCESS, false);
    assertThat(begin(concurrency, 3, 10_000)).isEqualTo(2);
  }

  @Test
  void aMappingThatTakesTheNodesCallsLeavesOthersTheirFirstCall() {
    assertThat(begin(concurrency, 1_000, 600_000)).isEqualTo(MappingLimits.NODE_CONCURRENCY);
    assertThat(begin(new Concurrency(nodeCalls, this), 1_000, 0)).isEqualTo(1);
  }

  @Test
  void aMappingThatWaitsForMemoryReceivesNoMore() {
    concurrency.waitsForMemory(true);
    assertThat(begin(concurrency, 1_000, 1_000)).isZero();
    concurrency.waitsForMemory(false);
    assertThat(begin(concurrency, 5, 0)).isEqualTo(5);
  }

  /** How many calls begin in that time, if none ends. */
  private int begin(Concurrency mapping, int maximum, long forMillis) {
    int begun = 0;
    for (long end = nowMillis + forMillis; ; nowMillis += 100) {
      while (mapping.tryBegin(maximum)) {
        mapping.started();
        begun++;
      }
      if (nowMillis == end) {
        return begun;
      }
    }
  }
}
