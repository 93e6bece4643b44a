package io.tern.node.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Large reads wait for each other, in order and within a limit. */
class ReadTurnsTest {
  private final ReadTurns turns = new ReadTurns(2);
  private final List<CompletableFuture<String>> running = new ArrayList<>();

  private CompletableFuture<String> read() {
    return turns.run(
        Runnable::run,
        () -> {
          running.add(new CompletableFuture<>());
          return running.getLast();
        });
  }

  @Test
  void aReadThatEndsOrFailsPassesItsTurnOn() {
    List<CompletableFuture<String>> reads = List.of(read(), read(), read(), read());
    assertThat(running).hasSize(2);
    running.get(1).completeExceptionally(new IllegalStateException());
    assertThat(reads.get(1)).isCompletedExceptionally();
    assertThat(running).hasSize(3);
    running.get(2).complete("third");
    assertThat(reads.get(2)).isCompletedWithValue("third");
    assertThat(running).hasSize(4);
  }

  @Test
  void tooManyWaitingReadsAreThrottled() {
    for (int i = 0; i < 2 + StreamLimits.QUEUED_READS; i++) {
      assertThat(read()).isNotDone();
    }
    assertThatThrownBy(this::read).hasMessageContaining("too many reads are waiting");
  }
}
