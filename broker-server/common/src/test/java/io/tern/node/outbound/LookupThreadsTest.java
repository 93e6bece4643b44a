package io.tern.node.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.state.limits.DeliveryLimits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** DNS lookups take few threads, and only so many may wait. */
class LookupThreadsTest {
  @Test
  void anIdleThreadIsUsedAgain() {
    try (LookupThreads threads = new LookupThreads()) {
      Thread first = CompletableFuture.supplyAsync(Thread::currentThread, threads).join();
      await().until(() -> first.getState() == Thread.State.TIMED_WAITING);
      assertThat(CompletableFuture.supplyAsync(Thread::currentThread, threads).join())
          .isSameAs(first);
    }
  }

  @Test
  void lookupsBeyondTheLimitAreRefused() {
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    try (LookupThreads threads = new LookupThreads()) {
      for (int i = 0; i < DeliveryLimits.EGRESS_LOOKUPS + DeliveryLimits.EGRESS_EXCHANGES; i++) {
        threads.execute(answer::join);
      }
      assertThatThrownBy(() -> threads.execute(answer::join))
          .isInstanceOf(RejectedExecutionException.class);
    } finally {
      answer.complete(true);
    }
  }
}
