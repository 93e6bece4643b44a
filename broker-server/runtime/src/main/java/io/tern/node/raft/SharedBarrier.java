package io.tern.node.raft;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One barrier for many callers. Each waits for one that began after its call. */
public final class SharedBarrier {
  private final Supplier<CompletableFuture<Void>> barrier;
  private @Nullable CompletableFuture<Void> next;
  private boolean isRunning;

  public SharedBarrier(Supplier<CompletableFuture<Void>> barrier) {
    this.barrier = barrier;
  }

  public CompletableFuture<Void> pass() {
    CompletableFuture<Void> mine;
    synchronized (this) {
      if (next == null) {
        next = new CompletableFuture<>();
      }
      mine = next;
      if (isRunning) {
        return mine;
      }
      isRunning = true;
    }
    runNext();
    return mine;
  }

  private void runNext() {
    CompletableFuture<Void> waiting;
    synchronized (this) {
      waiting = next;
      next = null;
      isRunning = waiting != null;
    }
    if (waiting != null) {
      var _ =
          barrier
              .get()
              .whenComplete((_, failure) -> {
                runNext();
                var _ =
                    failure == null
                        ? waiting.complete(null)
                        : waiting.completeExceptionally(failure);
              });
    }
  }
}
