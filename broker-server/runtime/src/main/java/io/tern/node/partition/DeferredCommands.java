package io.tern.node.partition;

import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Commands that join the next entry of a {@link CommandBatcher} instead of causing one. Each has a
 * deadline, after which it gets an entry of its own.
 */
final class DeferredCommands {
  private static final long STEADY_NANOS =
      TimeUnit.MILLISECONDS.toNanos(ClusterLimits.STEADY_ENTRY_MILLIS);

  private record Deferred(WaitingCommands commands, long dueNanos, boolean delaysClient) {}

  private final List<Deferred> all = new ArrayList<>();
  private final WaitHistory history = new WaitHistory();

  /** The traffic is steady if the next entry is formed before this time. */
  private long steadyUntilNanos;

  private boolean isSteady;

  DeferredCommands(long nowNanos) {
    this.steadyUntilNanos = nowNanos;
  }

  /** Defers commands that no client waits for. */
  synchronized void add(WaitingCommands commands, long dueNanos) {
    all.add(new Deferred(commands, dueNanos, false));
  }

  /** Defers a client's commands if another entry is likely to follow at once. */
  synchronized boolean offer(WaitingCommands commands, long nowNanos) {
    return expectsEntry(nowNanos)
        && all.size() < Limits.PIPELINED_COMMANDS
        && history.mayWait()
        && all.add(new Deferred(commands, steadyUntilNanos, true));
  }

  private boolean expectsEntry(long nowNanos) {
    return isSteady && nowNanos - steadyUntilNanos < 0;
  }

  /** Adds all that fit to an entry that is being formed. */
  synchronized void join(PendingEntry entry, long nowNanos) {
    isSteady = nowNanos - steadyUntilNanos < 0;
    steadyUntilNanos = nowNanos + STEADY_NANOS;
    while (!all.isEmpty() && entry.fits(all.getFirst().commands())) {
      Deferred next = all.removeFirst();
      entry.take(next.commands());
      if (next.delaysClient()) {
        history.paidOff();
      }
    }
  }

  /** Removes all commands as soon as one is due, since they can share its entry. */
  synchronized List<WaitingCommands> takeIfDue(long nowNanos) {
    if (untilDueNanos(nowNanos) > 0) {
      return List.of();
    }
    if (all.stream().anyMatch(each -> each.delaysClient() && nowNanos - each.dueNanos() >= 0)) {
      history.missed();
    }
    return takeAll();
  }

  synchronized List<WaitingCommands> takeAll() {
    List<WaitingCommands> taken = all.stream().map(Deferred::commands).toList();
    all.clear();
    return taken;
  }

  /**
   * How long the batcher may sleep; {@link Long#MAX_VALUE} if there is no deadline. It covers what
   * may still be offered, so that an offer wakes no thread.
   */
  synchronized long sleepNanos(long nowNanos) {
    // An offer that has read the clock a moment earlier must not be accepted after this answer.
    isSteady = expectsEntry(nowNanos);
    return Math.min(
        untilDueNanos(nowNanos), isSteady ? steadyUntilNanos - nowNanos : Long.MAX_VALUE);
  }

  private long untilDueNanos(long nowNanos) {
    long nanos = Long.MAX_VALUE;
    for (Deferred each : all) {
      nanos = Math.min(nanos, each.dueNanos() - nowNanos);
    }
    return nanos;
  }
}
