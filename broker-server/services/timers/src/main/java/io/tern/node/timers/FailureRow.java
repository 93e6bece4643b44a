package io.tern.node.timers;

import io.tern.node.timerstore.TimerKeys;
import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.console.DeliveryFailure;
import io.tern.proto.timers.SavedFailures;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a partition's unresolved failures in a row, so that a restart does not make a broken daily
 * schedule look healthy. The thread of the {@link TimerTask} does the work.
 */
final class FailureRow {
  private final Timers timers;
  private final TimerTask task;

  /** Null until the row has been read. */
  private @Nullable Set<List<?>> saved;

  private long checkedMillis;

  FailureRow(Timers timers, TimerTask task) {
    this.timers = timers;
    this.task = task;
  }

  void step() {
    if (saved == null) {
      saved = load();
    }
    long nowMillis = timers.node().clock().wallMillis();
    if (Math.abs(nowMillis - checkedMillis) < TimerLimits.SAVE_FAILURES_MILLIS) {
      return;
    }
    checkedMillis = nowMillis;
    List<SavedFailures.Entry> current = task.recentFailures.unresolved();
    if (!outline(current).equals(saved)) {
      TimerBatch batch = task.newBatch();
      batch.write(
          TimerKeys.FAILURES,
          current.isEmpty()
              ? null
              : timers.targets().cipher().seal(0, fitting(current)).toByteString());
      task.commit(batch);
      saved = outline(current);
    }
  }

  private Set<List<?>> load() {
    List<SavedFailures.Entry> entries =
        task.rows()
            .get(TimerKeys.FAILURES)
            .map(row -> timers.targets().cipher().failures(row).getEntriesList())
            .orElse(List.of());
    entries.stream().filter(this::stillApplies).forEach(task.recentFailures::restore);
    return outline(entries);
  }

  /**
   * Its retries may have ended, or its schedule may have been changed, since the row was written.
   */
  private boolean stillApplies(SavedFailures.Entry entry) {
    DeliveryFailure failure = entry.getFailure();
    TimerOwner owner = timers.requireOwner(entry.getOwner()).orElse(null);
    if (owner == null
        || (failure.getOutcome() == DeliveryFailure.Outcome.RETRYING
            && task.read(now -> now.usage(entry.getOwner())).getPending() == 0)) {
      return false;
    }
    return failure.getDueMillis() == 0
        || task.newBatch()
            .find(owner.id(), failure.getSender())
            .filter(timer -> owner.targetsOf(timer).contains(failure.getTarget()))
            .isPresent();
  }

  /** What is worth a write. A failure that repeats is written once an hour. */
  private static Set<List<?>> outline(List<SavedFailures.Entry> entries) {
    return entries.stream()
        .map(each ->
            List.of(
                each.getOwner(),
                each.getRoute(),
                each.getFailure().getSender(),
                each.getFailure().getOutcome(),
                TimeUnit.MILLISECONDS.toHours(each.getFailure().getFailedMillis())))
        .collect(Collectors.toSet());
  }

  private static SavedFailures fitting(List<SavedFailures.Entry> entries) {
    SavedFailures.Builder row = SavedFailures.newBuilder();
    long bytes = 0;
    for (SavedFailures.Entry entry : entries) {
      bytes += entry.getSerializedSize();
      if (bytes <= TimerLimits.SAVED_FAILURE_BYTES) {
        row.addEntries(entry);
      }
    }
    return row.build();
  }
}
