package io.tern.node.streams;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Lets a few large reads run at a time, in the order in which they came. That bounds the records
 * that a node holds between the disk and its answers, however many clients read.
 */
final class ReadTurns {
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int free;

  ReadTurns(int atOnce) {
    this.free = atOnce;
  }

  /**
   * Runs a read on that executor when it has its turn. The turn lasts until the actions that depend
   * directly on the result have run.
   */
  <T> CompletableFuture<T> run(Executor home, Supplier<CompletableFuture<T>> read) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable start =
        () -> {
          var _ =
              CompletableFuture.completedFuture(read)
                  .thenComposeAsync(Supplier::get, home)
                  .whenComplete((value, failure) -> {
                    var _ =
                        failure == null
                            ? result.complete(value)
                            : result.completeExceptionally(failure);
                    next();
                  });
        };
    if (takeOrQueue(start)) {
      start.run();
    }
    return result;
  }

  private synchronized boolean takeOrQueue(Runnable start) {
    if (free > 0) {
      free--;
      return true;
    }
    if (waiting.size() >= StreamLimits.QUEUED_READS) {
      throw KinesisError.THROUGHPUT_EXCEEDED.with(
          "Rate exceeded: too many reads are waiting on this node.");
    }
    waiting.add(start);
    return false;
  }

  private void next() {
    Runnable start;
    synchronized (this) {
      start = waiting.poll();
      free += start == null ? 1 : 0;
    }
    if (start != null) {
      start.run();
    }
  }
}
