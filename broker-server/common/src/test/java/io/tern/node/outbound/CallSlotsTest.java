package io.tern.node.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How destinations share the slots for calls. */
class CallSlotsTest {
  private final CallSlots slots = new CallSlots(16, 16);

  @Test
  void destinationsThatHangLeaveSlotsForOthers() {
    assertThat(Stream.of("a", "b", "c", "d").map(key -> slots.acquire(key, 16).getNow(0)))
        .containsExactly(8, 4, 1, 1);
  }

  @Test
  void releasedSlotsGoToWhoeverHoldsFewest() {
    IntStream.range(0, 16).forEach(key -> assertThat(slots.acquire(key, 1)).isDone());
    CompletableFuture<Integer> again = slots.acquire(0, 1);
    CompletableFuture<Integer> newcomer = slots.acquire("new", 5);
    slots.release(1, 1);
    assertThat(newcomer).isCompletedWithValue(1);
    assertThat(again).isNotDone();
    slots.release(0, 1);
    assertThat(again).isCompletedWithValue(1);
  }
}
