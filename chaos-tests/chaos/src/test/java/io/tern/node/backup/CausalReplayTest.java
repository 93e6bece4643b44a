package io.tern.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.CommandCodec;
import io.tern.node.raft.MachineFactory;
import io.tern.simulator.SimulatedLogs;
import io.tern.state.Change;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.PartitionId;
import io.tern.state.ReplicatedMachine;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.crossing.CausalOrder;
import io.tern.state.crossing.CrossingMarks;
import io.tern.state.crossing.Cut;
import io.tern.state.index.IndexCache;
import io.tern.state.partition.PartitionMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The logs of simulated clusters arrive in any order and end at any time, and the copy is a
 * consistent cut after every entry. Queues move meanwhile, and no cut puts a message out of reach.
 * {@code -Dtern.replay.seeds=N} runs more histories.
 */
@Tag("once")
class CausalReplayTest {
  private static final int SEEDS = Integer.getInteger("tern.replay.seeds", 6);
  private static final int TIMES = 5;

  private final LongAdder lateParts = new LongAdder();

  @Test
  void everyPrefixIsConsistentAndNothingWaitsForEver() {
    long inconsistentByTime = LongStream.rangeClosed(1, SEEDS).parallel().map(this::replay).sum();
    System.out.printf(
        "%d histories; cutting by time alone was inconsistent at %d of %d times%n",
        SEEDS, inconsistentByTime, SEEDS * TIMES);
    assertThat(inconsistentByTime).as("cuts that needed the waits").isPositive();
    assertThat(lateParts.sum()).as("idle parts with messages in all cuts").isPositive();
  }

  /** Returns at how many of its times the logs do not fit together without the waits. */
  private long replay(long seed) {
    SimulatedLogs logs = SimulatedLogs.of(seed);
    Random random = new Random(seed);
    Copy whole = new Copy(logs, Long.MAX_VALUE, seed);
    whole.feed(random);
    for (Partition partition : whole.partitions) {
      assertThat(partition.applied).as("seed %d", seed).isEqualTo(partition.log.size());
      assertThat(partition.machine.hash()).isEqualTo(partition.log.getLast().hash());
    }
    long inconsistent = 0;
    for (int i = 0; i < TIMES; i++) {
      long untilMillis = whole.times.get(random.nextInt(whole.times.size()));
      Copy one = new Copy(logs, untilMillis, seed);
      Copy other = new Copy(logs, untilMillis, seed);
      one.feed(random);
      other.feed(random);
      assertThat(one.positions()).as("two restores, seed %d", seed).isEqualTo(other.positions());
      assertThat(one.times).allMatch(time -> time <= untilMillis);
      inconsistent += other.contradictionWithoutWaits().isPresent() ? 1 : 0;
    }
    return inconsistent;
  }

  private final class Copy {
    final List<Partition> partitions = new ArrayList<>();
    final List<Long> times = new ArrayList<>();
    final CausalOrder order = new CausalOrder();
    final TreeMap<PartitionId, CrossingMarks> marks = new TreeMap<>();
    final long untilMillis;
    final long seed;
    boolean checks = true;

    Copy(SimulatedLogs logs, long untilMillis, long seed) {
      this.untilMillis = untilMillis;
      this.seed = seed;
      for (List<SimulatedLogs.Slot> log : logs.partitions()) {
        Partition partition = new Partition(this, new PartitionId(partitions.size()), log);
        partitions.add(partition);
        marks.put(partition.id, CrossingMarks.NONE);
        order.add(partition.id, partition, -1, CrossingMarks.NONE);
      }
    }

    void feed(Random random) {
      while (partitions.stream().anyMatch(each -> each.arrived < each.log.size())) {
        Partition partition = partitions.get(random.nextInt(partitions.size()));
        partition.arrived =
            Math.min(
                partition.log.size(),
                partition.arrived + random.nextInt(1 << random.nextInt(9)) + 1);
        order.advance();
      }
    }

    List<Integer> positions() {
      return partitions.stream().map(partition -> partition.applied).toList();
    }

    void applied(Partition partition, Entry entry) {
      times.add(entry.time().wallMillis());
      marks.put(partition.id, CrossingMarks.of(partition.machine.currentImage().crossing()));
      if (checks) {
        assertThat(Cut.contradiction(marks)).as("seed %d, entries %s", seed, positions()).isEmpty();
        CatalogueMachine catalogue = (CatalogueMachine) partitions.getFirst().machine;
        for (Partition each : partition.id.isCatalogue() ? partitions : List.of(partition)) {
          if (each.machine instanceof PartitionMachine data) {
            lateParts.add(Reachability.check(catalogue, each.id, data));
          }
        }
      }
    }

    Optional<String> contradictionWithoutWaits() {
      checks = false;
      for (Partition partition : partitions) {
        while (partition.next() != null) {
          var _ = partition.applyNext();
        }
      }
      return Cut.contradiction(marks);
    }
  }

  private static final class Partition implements CausalOrder.Log {
    final Copy copy;
    final PartitionId id;
    final List<SimulatedLogs.Slot> log;
    final ReplicatedMachine machine;
    int arrived;
    int applied;

    Partition(Copy copy, PartitionId id, List<SimulatedLogs.Slot> log) {
      this.copy = copy;
      this.id = id;
      this.log = log;
      this.machine = MachineFactory.real(id, null, IndexCache.inMemory());
    }

    private Optional<Entry> entry() {
      return Optional.of(log.get(applied).logged().getData().toByteArray())
          .filter(data -> data.length > 0)
          .map(CommandCodec::decodeEntry);
    }

    @Override
    public CausalOrder.@Nullable Step next() {
      if (applied == arrived) {
        return null;
      }
      Optional<Entry> entry = entry();
      return entry.isPresent() && entry.get().time().wallMillis() > copy.untilMillis
          ? null
          : new CausalOrder.Step(applied, entry.map(Entry::commands).orElse(List.of()), 0);
    }

    @Override
    public List<Change> applyNext() {
      Optional<Entry> entry = entry();
      applied++;
      if (entry.isEmpty()) {
        return List.of();
      }
      List<Change> changes = new EntryRunner(machine, (_, _) -> {}).run(entry.get()).changes();
      copy.applied(this, entry.get());
      return changes;
    }
  }
}
