package io.tern.node.raft.replica;

import io.tern.state.limits.LoadLimits;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Times the steps of one {@link Replica}, during each of which it applies nothing else. */
public final class PauseMeter {
  private static final long WINDOW_NANOS =
      TimeUnit.MILLISECONDS.toNanos(LoadLimits.PAUSE_WINDOW_MILLIS);

  /** Applies an entry, or writes or opens a checkpoint. */
  interface Step<T extends @Nullable Object> {
    T run() throws IOException;
  }

  private final LongSupplier clockNanos;
  private volatile boolean inStep;
  private long window;
  private long longestNanos;
  private long previousLongestNanos;

  PauseMeter(LongSupplier clockNanos) {
    this.clockNanos = clockNanos;
  }

  <T extends @Nullable Object> T time(Step<T> step) throws IOException {
    long startNanos = clockNanos.getAsLong();
    inStep = true;
    try {
      T result = step.run();
      ended(startNanos);
      return result;
    } finally {
      inStep = false;
    }
  }

  public boolean isInStep() {
    return inStep;
  }

  /** From any thread: the longest step that ended in this window or the previous one. */
  public synchronized double longestSeconds() {
    advance(clockNanos.getAsLong());
    return Math.max(longestNanos, previousLongestNanos) / 1e9;
  }

  private synchronized void ended(long startNanos) {
    long nowNanos = clockNanos.getAsLong();
    advance(nowNanos);
    longestNanos = Math.max(longestNanos, nowNanos - startNanos);
  }

  private void advance(long nowNanos) {
    long current = Math.floorDiv(nowNanos, WINDOW_NANOS);
    if (current != window) {
      previousLongestNanos = current == window + 1 ? longestNanos : 0;
      longestNanos = 0;
      window = current;
    }
  }
}
