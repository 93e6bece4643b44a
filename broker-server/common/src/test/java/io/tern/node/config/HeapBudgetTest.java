package io.tern.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.limits.Limits;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The shares of heaps from a small container's to a large server's. */
class HeapBudgetTest {
  private static final long MEBIBYTE = 1 << 20;

  @ParameterizedTest
  @CsvSource({"180, 17", "1024, 17", "2048, 32", "65536, 128"})
  void aLargerHeapTakesMoreReplicas(long heapMebibytes, int replicas) {
    assertThat(new HeapBudget(heapMebibytes * MEBIBYTE).replicas()).isEqualTo(replicas);
  }

  @ParameterizedTest
  @ValueSource(longs = {180, 512, 1_024, 16_384})
  void theIndexesHaveRoomWhateverTheHeap(long heapMebibytes) {
    long heap = heapMebibytes * MEBIBYTE;
    HeapBudget shares = new HeapBudget(heap);
    assertThat(shares.indexBytes(3)).isBetween(heap / 6, heap * 11 / 20);
    assertThat(shares.indexBytes(17)).isBetween(heap / 6, shares.indexBytes(3));
    assertThat(shares.requestBytes()).isBetween(2L * Limits.REQUEST_BYTES, 128 * MEBIBYTE);
  }
}
