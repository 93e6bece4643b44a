package io.tern.node.timers;

import io.tern.disk.MessageCodec;
import io.tern.disk.ServiceRows;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.TimedWork;
import io.tern.node.timerstore.TimerKeys;
import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.timers.ClockHistory;
import io.tern.proto.timers.Timer;
import io.tern.state.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves recurring timers back after a clock that had jumped ahead is corrected. A clock that
 * returns to a time which has really passed is only reported, because occurrences would fire twice.
 * The thread of the {@link TimerTask} does the work.
 */
final class ClockRepair {
  private static final Logger LOG = LoggerFactory.getLogger(ClockRepair.class);
  private static final long SLACK_MILLIS = TimerLimits.CLOCK_JUMP_MILLIS;

  private final Timers timers;
  private final LeaderTerm term;
  private final TimerTask task;

  /** The timer at which a repair continues. */
  private volatile @Nullable Bytes next;

  private volatile long behindMillis;

  ClockRepair(Timers timers, LeaderTerm term, TimerTask task) {
    this.timers = timers;
    this.term = term;
    this.task = task;
  }

  /** Adds the time to a commit that computes due times from it. */
  void record(TimerBatch batch) {
    ClockHistory last = history();
    if (batch.nowMillis() < last.getWallMillis() + SLACK_MILLIS) {
      return;
    }
    ClockHistory.Builder now = startedAt(batch).addAllGaps(last.getGapsList());
    long expectedMillis = last.getWallMillis() + now.getQueueMillis() - last.getQueueMillis();
    if (last.getWallMillis() > 0 && batch.nowMillis() > expectedMillis + SLACK_MILLIS) {
      now.addGapsBuilder()
          .setFromMillis(expectedMillis - SLACK_MILLIS)
          .setUntilMillis(batch.nowMillis());
    }
    if (now.getGapsCount() > TimerLimits.CLOCK_GAPS) {
      now.removeGaps(0);
    }
    batch.write(TimerKeys.CLOCK, now.build().toByteString());
  }

  /** Takes the present time as correct. */
  void begin() {
    next = TimerKeys.FIRST_TIMER;
  }

  void step() {
    ClockHistory last = history();
    long nowMillis = timers.nowMillis();
    behindMillis = Math.max(0, last.getWallMillis() - nowMillis);
    Bytes from = next;
    if (from != null) {
      repairPage(from);
    } else if (behindMillis > SLACK_MILLIS
        && last.getGapsList().stream()
            .anyMatch(
                gap -> gap.getFromMillis() <= nowMillis && nowMillis < gap.getUntilMillis())) {
      begin();
    }
  }

  private void repairPage(Bytes from) {
    TimerBatch batch = task.newBatch();
    List<ServiceRows.Row> rows =
        task.rows()
            .scan(
                from,
                TimerKeys.after(TimerKeys.FIRST_TIMER),
                TimerLimits.COMMIT_ROWS,
                TimerLimits.COMMIT_BYTES);
    Bytes rest = null;
    for (int i = 0; i < rows.size() && !batch.isFull(); i++) {
      batch.find(rows.get(i).key()).ifPresent(timer -> repair(timer, batch));
      rest = TimerKeys.next(rows.get(i).key());
    }
    boolean endsRepair = rows.isEmpty() && behindMillis > 0;
    if (endsRepair) {
      batch.write(TimerKeys.CLOCK, startedAt(batch).build().toByteString());
    }
    if (!batch.isEmpty()) {
      task.commit(batch);
    }
    next = rest;
    if (endsRepair) {
      LOG.warn(
          "schedules follow the corrected clock partition={} seconds={}",
          term.partition().number(),
          behindMillis / 1_000);
    }
  }

  private void repair(Timer timer, TimerBatch batch) {
    // The wrong clock may have passed the end of a schedule, which then has no due time.
    if (timer.getRecord() || (!timer.hasDueMillis() && behindMillis <= SLACK_MILLIS)) {
      return;
    }
    timers
        .requireOwner(timer.getOwner())
        .map(owner ->
            owner.dueMillisAfter(timer, batch.nowMillis() + TimerLimits.CLOCK_TOLERANCE_MILLIS))
        .filter(due ->
            due.orElse(TimedWork.NEVER) < TimerBatch.dueMillis(timer).orElse(TimedWork.NEVER))
        .ifPresent(due -> batch.put(timer, due));
  }

  private ClockHistory.Builder startedAt(TimerBatch batch) {
    return ClockHistory.newBuilder()
        .setWallMillis(batch.nowMillis())
        .setQueueMillis(term.batcher().queueMillis());
  }

  private ClockHistory history() {
    return MessageCodec.parse(
        ClockHistory.parser(), task.rows().get(TimerKeys.CLOCK).orElse(Bytes.EMPTY).array());
  }

  boolean isDue() {
    return next != null;
  }

  /** How far the clock is behind the time from which timers were last computed. */
  long behindMillis() {
    return behindMillis;
  }
}
