package io.tern.node.partition;

import io.tern.node.config.WallClock;
import io.tern.state.limits.Limits;
import io.tern.support.Backoff;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A barrier that waits out an election, as {@link PartitionRouter} does for commands. It changes
 * nothing, so it may be tried again whatever failed. Requests that must miss no queue pass it.
 */
public final class RetryingBarrier implements Supplier<CompletableFuture<Void>> {
  private static final Backoff BACKOFF = new Backoff(5, 100);

  private final Supplier<CompletableFuture<Void>> barrier;
  private final WallClock clock;

  public RetryingBarrier(Supplier<CompletableFuture<Void>> barrier, WallClock clock) {
    this.barrier = barrier;
    this.clock = clock;
  }

  @Override
  public CompletableFuture<Void> get() {
    long deadline = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(Limits.ROUTE_MILLIS);
    return attempt(deadline, 1);
  }

  private CompletableFuture<Void> attempt(long deadlineNanos, int number) {
    return barrier
        .get()
        .exceptionallyCompose(failure ->
            clock.monotonicNanos() - deadlineNanos >= 0
                ? CompletableFuture.failedFuture(failure)
                : pause(BACKOFF.millis(number))
                    .thenCompose(done -> attempt(deadlineNanos, number + 1)));
  }

  private static CompletableFuture<Void> pause(long millis) {
    return new CompletableFuture<Void>().completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
  }
}
