package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** When a node pauses for a full collection to return memory. */
class HeapShrinkerTest {
  private final AtomicInteger collections = new AtomicInteger();
  private final AtomicLong committedBytes = new AtomicLong(1L << 30);
  private final HeapShrinker shrinker =
      new HeapShrinker(committedBytes::get, collections::incrementAndGet);

  @Test
  void aQuietNodeCollectsOnceAfterEachBurst() {
    shrinker.round(100, 0);
    shrinker.round(101, 0);
    shrinker.round(102, 0);
    assertThat(collections).hasValue(1);
    committedBytes.set(2L << 30);
    shrinker.round(103, 0);
    assertThat(collections).hasValue(2);
  }

  @Test
  void loadALargeIndexOrASmallHeapPreventsTheCollection() {
    shrinker.round(2, 0);
    shrinker.round(100, 0);
    shrinker.round(100, 1L << 28);
    committedBytes.set(1L << 27);
    shrinker.round(100, 0);
    assertThat(collections).hasValue(0);
  }
}
