package io.tern.node.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What becomes of receives that wait when their node leaves. */
class OpenWaitsTest {
  private final OpenWaits waits = new OpenWaits();

  @Test
  void aNodeThatLeavesEndsItsWaitsAndAllowsShortOnesOnly() {
    CompletableFuture<Void> waiting = waits.begin(waits.allowed(20_000), "question");
    CompletableFuture<Void> over = waits.begin(waits.allowed(20_000), "question");
    waits.ended(over);
    assertThat(waiting).isNotDone();

    waits.shorten(1_000);

    assertThat(waiting).isDone();
    assertThat(over).isNotDone();
    assertThat(waits.allowed(20_000)).isEqualTo(1_000);
    assertThat(waits.begin(waits.allowed(20_000), "question")).isNotDone();
    assertThat(waits.begin(20_000, "question")).as("allowed before, begun after").isDone();
  }
}
