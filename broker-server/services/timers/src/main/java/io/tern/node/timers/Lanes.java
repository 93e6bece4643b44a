package io.tern.node.timers;

import io.tern.disk.ServiceRows;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.TimedWork;
import io.tern.node.timerstore.TimerKeys;
import io.tern.node.timerstore.TimerKeys.Lane;
import io.tern.node.timerstore.TimerLimits;
import io.tern.state.Bytes;
import io.tern.support.Backoff;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Starts a {@link LaneBatch} for each target whose pending rows are due, so that one target cannot
 * hold up another. Of each lane it remembers only the earliest time.
 */
final class Lanes {
  private static final Backoff AFTER_FAILURE = new Backoff(1_000, 15_000);

  private final Timers timers;
  private final LeaderTerm term;
  private final TimerTask task;
  private final Map<Lane, State> lanes = new HashMap<>();
  private final TreeSet<State> idle =
      new TreeSet<>(
          Comparator.<State>comparingLong(State::startMillis)
              .thenComparingLong(each -> each.lane.owner())
              .thenComparingInt(each -> each.lane.target()));
  private boolean isLoaded;

  private static final class State {
    final Lane lane;
    final LaneBatch.History history = new LaneBatch.History();

    /** No row of the lane is due earlier. While it is busy, that holds for new rows only. */
    long dueMillis = TimedWork.NEVER;

    long pausedUntilMillis;
    int failures;
    boolean isBusy;

    State(Lane lane) {
      this.lane = lane;
    }

    long startMillis() {
      return Math.max(dueMillis, pausedUntilMillis);
    }
  }

  Lanes(Timers timers, LeaderTerm term, TimerTask task) {
    this.timers = timers;
    this.term = term;
    this.task = task;
  }

  /** Notes a pending row. */
  synchronized void add(Bytes key) {
    State state = lanes.computeIfAbsent(Lane.of(key), State::new);
    idle.remove(state);
    state.dueMillis = Math.min(state.dueMillis, TimerKeys.dueMillis(key));
    if (!state.isBusy) {
      idle.add(state);
    }
  }

  /** On the thread of the task. The first call reads the first row of each lane. */
  void startDue() {
    for (Bytes from = TimerKeys.FIRST_PENDING; !isLoaded; ) {
      List<ServiceRows.Row> first = task.rows().scan(from, TimerKeys.AFTER_PENDING, 1, 0);
      isLoaded = first.isEmpty();
      for (ServiceRows.Row row : first) {
        add(row.key());
        from = Lane.of(row.key()).end();
      }
    }
    synchronized (this) {
      while (waitMillis() == 0) {
        State state = idle.removeFirst();
        long fromMillis = state.dueMillis;
        state.dueMillis = TimedWork.NEVER;
        state.isBusy = true;
        var _ =
            timers
                .slots()
                .acquire(Timers.destination(state.lane.target()), TimerLimits.LANE_ROWS)
                .thenAccept(slots ->
                    Thread.ofVirtual()
                        .name("timer-lane")
                        .start(() -> send(state, fromMillis, slots)));
      }
    }
  }

  private void send(State state, long fromMillis, int slots) {
    try (LaneBatch batch = new LaneBatch(timers, term, task, state.lane, slots)) {
      long nextMillis = task.isClosed() ? TimedWork.NEVER : batch.run(fromMillis, state.history);
      state.failures = 0;
      end(state, nextMillis, 0);
    } catch (RuntimeException failure) {
      TimerTask.logFailure(failure);
      end(state, fromMillis, term.batcher().queueMillis() + AFTER_FAILURE.millis(++state.failures));
    } catch (InterruptedException _) {
      end(state, fromMillis, 0);
    }
    task.wake();
  }

  private synchronized void end(State state, long nextMillis, long pausedUntilMillis) {
    state.isBusy = false;
    state.dueMillis = Math.min(state.dueMillis, nextMillis);
    state.pausedUntilMillis = pausedUntilMillis;
    if (state.dueMillis == TimedWork.NEVER) {
      lanes.remove(state.lane);
    } else {
      idle.add(state);
    }
  }

  /** Until the next lane can start. */
  synchronized long waitMillis() {
    return idle.isEmpty() || timers.isPaused()
        ? TimedWork.NEVER
        : Math.max(0, idle.first().startMillis() - term.batcher().queueMillis());
  }

  /** Whether it may have pending rows. On the thread of the task. */
  synchronized boolean has(Lane lane) {
    return !isLoaded || lanes.containsKey(lane);
  }

  synchronized boolean isBusy() {
    return lanes.size() > idle.size();
  }
}
