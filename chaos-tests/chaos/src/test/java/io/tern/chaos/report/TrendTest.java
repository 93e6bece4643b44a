package io.tern.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The soak tells a leak from ordinary changes. */
class TrendTest {
  @Test
  void aSlowLeakIsFoundDespiteSpikes() {
    assertThat(trend(minute -> minute % 7 == 0 ? 500 : 100 + minute * 0.3).keepsRising()).isTrue();
  }

  @Test
  void warmUpAndCheckpointsAreNoLeak() {
    assertThat(trend(minute -> Math.min(minute, 40)).keepsRising()).isFalse();
    assertThat(trend(minute -> 100 + minute % 5 * 10).keepsRising()).isFalse();
  }

  private static Trend trend(IntToDoubleFunction value) {
    return new Trend(
        "Heap",
        true,
        IntStream.range(0, 90)
            .mapToObj(minute -> new Trend.Sample(minute, value.applyAsDouble(minute)))
            .toList());
  }
}
