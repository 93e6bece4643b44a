package io.tern.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.ServerMemory;
import io.tern.chaos.report.Trend;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The soak names the classes that leak. */
class NodeUsageTest {
  @Test
  void onlyAGrowingClassIsCharted() {
    List<NodeUsage> usage =
        LongStream.range(0, 90)
            .mapToObj(minute -> usage(minute, Map.of("Cache", 1_000L, "Leak", 100 + minute)))
            .toList();
    assertThat(NodeUsage.risingClasses(usage))
        .extracting(Trend::name)
        .containsExactly("Objects of Leak in KiB");
  }

  @Test
  void aNativeLeakIsToldFromACacheThatFills() {
    assertThat(failuresWithNativeLeak(0)).isEmpty();
    assertThat(failuresWithNativeLeak(1))
        .containsExactly("Native allocations without the RocksDB cache in MiB");
  }

  private static List<String> failuresWithNativeLeak(long bytesPerMinute) {
    ServerMemory steady = new ServerMemory(Map.of(), 0);
    List<NodeUsage> usage =
        IntStream.range(0, 90)
            .mapToObj(minute ->
                new NodeUsage(
                    minute, steady, 200 + minute + minute * bytesPerMinute, minute, 0, 0, 0, 0))
            .toList();
    return NodeUsage.trends(usage).stream()
        .filter(trend -> trend.mustLevelOff() && trend.keepsRising())
        .map(Trend::name)
        .toList();
  }

  private static NodeUsage usage(long minute, Map<String, Long> bytesByClass) {
    return new NodeUsage(minute, new ServerMemory(bytesByClass, 0), 0, 0, 0, 0, 0, 0);
  }
}
