package io.tern.state.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.AppliedEntry;
import io.tern.state.Change;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.Newest;
import io.tern.state.PartitionId;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.index.StoredMachine;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.queue.QueueImage;
import java.util.List;

/**
 * A partition's machine whose cache keeps nothing, a twin that caches all and never restarts, and
 * the rows of its disk.
 */
final class Partition {
  final PartitionId id;
  final Rows rows = new Rows();
  private final StoredMachine uncached = new StoredMachine(Newest.partition().image(), 0);
  private final StoredMachine cached =
      new StoredMachine(Newest.partition().image(), Long.MAX_VALUE);
  private PartitionMachine machine = uncached.machine();
  private final PartitionMachine twin = cached.machine();

  Partition(PartitionId id) {
    this.id = id;
  }

  PartitionMachine machine() {
    return machine;
  }

  void restart() {
    assertThat(uncached.rows()).isEqualTo(cached.rows());
    uncached.restart();
    machine = uncached.machine();
  }

  AppliedEntry apply(Entry entry) {
    AppliedEntry applied = runner(machine).run(entry);
    assertThat(runner(twin).run(entry)).isEqualTo(applied);
    for (Change change : applied.changes()) {
      rows.keep(change);
    }
    return applied;
  }

  /** What a relay would carry: the oldest that wait, with their rows. */
  List<OutboxEntry> waiting(PartitionId destination, int limit) {
    return machine.waiting(destination, 0, limit).stream()
        .map(entry -> rows.whole(destination, entry))
        .toList();
  }

  void assertReplicasAgree() {
    rows.assertHasBodies();
    assertThat(machine.activeReplays()).isEqualTo(twin.activeReplays());
    assertThat(machine.hash()).isEqualTo(twin.hash());
    assertThat(machine.image()).isEqualTo(twin.image());
    PartitionMachine restarted = PartitionMachine.of(machine.image());
    assertThat(restarted.image()).isEqualTo(machine.image());
    for (QueueImage queue : machine.image().queues()) {
      assertThat(restarted.quietGauge(queue.queue())).isEqualTo(twin.quietGauge(queue.queue()));
    }
    assertThat(machine.runningMoveTasks()).isEqualTo(twin.runningMoveTasks());
    assertThat(machine.nextWakeUpMillis()).isEqualTo(twin.nextWakeUpMillis());
  }

  private static EntryRunner runner(PartitionMachine machine) {
    return new EntryRunner(
        new CheckedMachine(machine),
        (command, failure) -> {
          throw new AssertionError("A rule failed at " + command, failure);
        });
  }
}
