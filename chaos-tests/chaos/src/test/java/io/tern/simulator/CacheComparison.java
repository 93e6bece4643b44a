package io.tern.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Command;
import io.tern.state.Decision;
import io.tern.state.Entry;
import io.tern.state.PartitionImage;
import io.tern.state.partition.PartitionMachine;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies a data partition's log with a cache that keeps no row and with one that keeps all. The
 * replicas cannot serve for this: they load complete images, which gives them different pages.
 */
final class CacheComparison {
  private static final int CHECKPOINT_ENTRIES = 50;

  private final SimulatedIndex uncachedRows = new SimulatedIndex();
  private final SimulatedIndex cachedRows = new SimulatedIndex();
  private PartitionMachine cached = cachedRows.open(PartitionImage.EMPTY, Long.MAX_VALUE);
  private PartitionMachine uncached = uncachedRows.open(PartitionImage.EMPTY, 0);
  private int entries;

  /** Both must give the replies and changes that the replicas gave. */
  void apply(Entry entry, List<Decision> expected) {
    assertThat(run(uncached, entry)).as("decisions without a cache").isEqualTo(expected);
    assertThat(run(cached, entry)).as("decisions with all rows cached").isEqualTo(expected);
    if (++entries % CHECKPOINT_ENTRIES == 0) {
      compareCheckpoints();
    }
  }

  /** The machine without a cache then restarts from its checkpoint. */
  void compareCheckpoints() {
    PartitionImage image = uncached.currentImage().plain();
    assertThat(image)
        .as("image after %d entries", entries)
        .isEqualTo(cached.currentImage().plain());
    assertThat(uncachedRows).as("index rows after %d entries", entries).isEqualTo(cachedRows);
    uncached = uncachedRows.open(image, 0);
  }

  private static List<Decision> run(PartitionMachine machine, Entry entry) {
    List<Decision> decisions = new ArrayList<>();
    machine.advance(entry.time()).forEach(machine::evolve);
    for (Command command : entry.commands()) {
      Decision decision = machine.decide(command, entry.time());
      decision.changes().forEach(machine::evolve);
      decisions.add(decision);
    }
    return decisions;
  }
}
