package io.tern.node.raft.checkpoints;

import io.tern.node.config.WallClock;
import io.tern.state.limits.CatchUpLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The checkpoints of one partition that are being sent, or were sent recently. Their receivers need
 * the log that follows them, so {@code LogRetention} asks here. Safe for any thread.
 */
public final class OutgoingTransfers {
  private static final long AFTER_TRANSFER_NANOS =
      TimeUnit.MILLISECONDS.toNanos(CatchUpLimits.AFTER_TRANSFER_MILLIS);

  private record Finished(long index, long nanos) {}

  private final WallClock clock;
  private final List<Long> running = new ArrayList<>();
  private final Deque<Finished> finished = new ArrayDeque<>();

  OutgoingTransfers(WallClock clock) {
    this.clock = clock;
  }

  synchronized void began(long index) {
    running.add(index);
  }

  synchronized void ended(long index) {
    if (running.remove(Long.valueOf(index))) {
      finished.addLast(new Finished(index, clock.monotonicNanos()));
      if (finished.size() > CatchUpLimits.FINISHED_TRANSFERS) {
        finished.removeFirst();
      }
    }
  }

  /** The entry of the oldest checkpoint that is pinned now; the largest number if none is. */
  synchronized long oldestPinned() {
    return running.stream().min(Long::compare).orElse(Long.MAX_VALUE);
  }

  /**
   * The entries after which receivers need the log.
   *
   * @param slowest how far the slowest member has committed; earlier checkpoints have arrived, or
   *     went to a backup
   */
  public synchronized List<Long> neededAfter(long slowest) {
    long nowNanos = clock.monotonicNanos();
    finished.removeIf(each -> nowNanos - each.nanos() > AFTER_TRANSFER_NANOS);
    return Stream.concat(running.stream(), finished.stream().map(Finished::index))
        .filter(index -> index >= slowest)
        .toList();
  }
}
