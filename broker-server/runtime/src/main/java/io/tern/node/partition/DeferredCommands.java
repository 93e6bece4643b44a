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

  /** The mean gap follows about so many entries. */
  private static final int AVERAGED_GAPS = 16;

  /** A longer gap counts as this one, so that the mean soon recovers from an idle time. */
  private static final long LONGEST_GAP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Deferred(WaitingCommands commands, long dueNanos, boolean wasOffered) {}

  private final List<Deferred> all = new ArrayList<>();
  private final WaitHistory history = new WaitHistory();

  /** The traffic is steady if the next entry is formed before this time. */
  private long steadyUntilNanos;

  private boolean isSteady;
  private long lastEntryNanos;
  private long meanGapNanos = LONGEST_GAP_NANOS;

  DeferredCommands(long nowNanos) {
    this.steadyUntilNanos = nowNanos;
    this.lastEntryNanos = nowNanos;
  }

  /** The mean time between recent entries. */
  synchronized long meanGapNanos() {
    return meanGapNanos;
  }

  /** Defers commands until the given time at the latest, whatever the traffic is. */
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
    long gapNanos = Math.min(nowNanos - lastEntryNanos, LONGEST_GAP_NANOS);
    meanGapNanos += (gapNanos - meanGapNanos) / AVERAGED_GAPS;
    lastEntryNanos = nowNanos;
    isSteady = nowNanos - steadyUntilNanos < 0;
    steadyUntilNanos = nowNanos + STEADY_NANOS;
    while (!all.isEmpty() && entry.fits(all.getFirst().commands())) {
      Deferred next = all.removeFirst();
      entry.take(next.commands());
      if (next.wasOffered()) {
        history.paidOff();
      }
    }
  }

  /** Removes all commands as soon as one is due, since they can share its entry. */
  synchronized List<WaitingCommands> takeIfDue(long nowNanos) {
    if (untilDueNanos(nowNanos) > 0) {
      return List.of();
    }
    if (all.stream().anyMatch(each -> each.wasOffered() && nowNanos - each.dueNanos() >= 0)) {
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
