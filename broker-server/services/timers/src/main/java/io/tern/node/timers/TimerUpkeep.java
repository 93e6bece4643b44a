package io.tern.node.timers;

import io.tern.disk.ServiceRows;
import io.tern.node.timerstore.TimerKeys;
import io.tern.node.timerstore.TimerLimits;
import io.tern.node.timerstore.TimerMachine;
import io.tern.proto.timers.Timer;
import io.tern.proto.timers.Usage;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a partition's rows in step with the catalogue: it stores the timers that follow from
 * definitions, and deletes the rows of owners that are gone. Each step is one commit.
 */
final class TimerUpkeep {
  private static final Logger LOG = LoggerFactory.getLogger(TimerUpkeep.class);

  private final Timers timers;
  private final PartitionId partition;
  private final TimerTask task;

  /** The state of the catalogue, by its count of changes, whose timers are stored. */
  private volatile long storedChanges = -1;

  private volatile boolean isDue;

  /** Where the deletion of an owner's rows continues. */
  private Bytes lastDeleted = Bytes.EMPTY;

  TimerUpkeep(Timers timers, PartitionId partition, TimerTask task) {
    this.timers = timers;
    this.partition = partition;
    this.task = task;
  }

  /** Whether there is work. Any thread may ask. */
  boolean check() {
    isDue = !withNewTimers().isEmpty() || orphan().isPresent();
    return isDue;
  }

  boolean isDue() {
    return isDue;
  }

  void step() {
    if (!isDue) {
      return;
    }
    orphan()
        .filter(usage -> timers.requireOwner(usage.getOwner()).isEmpty())
        .ifPresent(this::deleteRows);
    storeOwnTimers();
    var _ = check();
  }

  private Optional<Usage> orphan() {
    return task.read(TimerMachine::owners).stream()
        .filter(each -> !timers.owners().containsKey(each.getOwner()))
        .findFirst();
  }

  private List<TimerOwner> withNewTimers() {
    return partition.number() != 1 || storedChanges == timers.changes()
        ? List.of()
        : timers.owners().values().stream().filter(TimerOwner::hasOwnTimer).toList();
  }

  private void storeOwnTimers() {
    if (withNewTimers().isEmpty()) {
      return;
    }
    timers.upToDate().join();
    long changes = timers.changes();
    TimerBatch batch = task.newBatch();
    for (TimerOwner owner : withNewTimers()) {
      Timer wanted = owner.ownTimer(batch.nowMillis()).orElseThrow();
      if (batch
          .find(owner.id(), wanted.getName())
          .filter(old -> old.getDefinition().equals(wanted.getDefinition()))
          .isEmpty()) {
        batch.put(wanted, TimerBatch.dueMillis(wanted));
        if (batch.isFull()) {
          task.commit(batch);
          return;
        }
      }
    }
    if (!batch.isEmpty()) {
      task.commit(batch);
    }
    storedChanges = changes;
  }

  private void deleteRows(Usage usage) {
    long owner = usage.getOwner();
    boolean hasTimers = usage.getTimers() + usage.getRecords() > 0;
    Bytes first = hasTimers ? TimerKeys.timer(owner, "") : new TimerKeys.Lane(owner, 0).key(0, 0);
    Bytes end = hasTimers ? TimerKeys.after(first) : new TimerKeys.Lane(owner, -1).end();
    boolean continues =
        TimerKeys.min(first, lastDeleted).equals(first)
            && !TimerKeys.min(end, lastDeleted).equals(end);
    TimerBatch batch = task.newBatch();
    List<ServiceRows.Row> rows =
        task.rows()
            .scan(
                continues ? lastDeleted : first,
                end,
                TimerLimits.COMMIT_ROWS,
                TimerLimits.COMMIT_BYTES);
    for (ServiceRows.Row row : rows) {
      if (hasTimers) {
        batch.find(row.key()).ifPresent(batch::remove);
      } else {
        var _ = batch.settle(row.key());
      }
    }
    batch.forget(owner);
    task.commit(batch);
    lastDeleted = rows.isEmpty() ? Bytes.EMPTY : rows.getLast().key();
    if (!continues && !hasTimers && usage.getPending() > 0) {
      LOG.warn(
          "the pending deliveries of a deleted rule, alarm or schedule group are discarded partition={} deliveries={}",
          partition.number(),
          usage.getPending());
    }
  }
}
