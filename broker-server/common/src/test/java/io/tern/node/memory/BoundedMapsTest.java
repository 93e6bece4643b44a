package io.tern.node.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BoundedMapsTest {
  @Test
  void aFullMapForgetsOnlyTheEntryThatWasUsedLeastRecently() {
    Map<Integer, String> map = BoundedMaps.of(1_000);
    IntStream.range(0, 1_000).forEach(key -> map.put(key, "old"));
    assertThat(map.get(0)).isEqualTo("old");

    map.put(1_000, "new");

    assertThat(map).hasSize(1_000).containsKeys(0, 2, 1_000).doesNotContainKey(1);
  }
}
