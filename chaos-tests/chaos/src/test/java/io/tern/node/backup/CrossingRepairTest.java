package io.tern.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.Folders;
import io.tern.disk.RocksBudget;
import io.tern.disk.RocksSettings;
import io.tern.node.backup.CrossingRepair.Finding;
import io.tern.node.raft.MachineFactory;
import io.tern.proto.cluster.LogBatch;
import io.tern.simulator.SimulatedLogs;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.partition.PartitionMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A survivor of a simulated cluster has each log up to another moment, and may lack a partition.
 * {@code -Dtern.rescue.seeds=N} runs more histories.
 */
@Tag("recovery")
class CrossingRepairTest {
  private static final int SEEDS = Integer.getInteger("tern.rescue.seeds", 12);
  private static final int SURVIVORS = 3;
  private static final int MOST_LAG_MILLIS = 8_000;

  @TempDir private Path folder = Path.of("");
  private final Map<Finding, Long> all = new EnumMap<>(Finding.class);

  @Test
  void theRescuedPartitionsFitTogetherAndKeepTheirEntries() throws IOException {
    try (RocksSettings rocks = new RocksSettings(RocksBudget.SMALL)) {
      for (long seed = 1; seed <= SEEDS; seed++) {
        SimulatedLogs logs = SimulatedLogs.of(seed);
        Random random = new Random(seed);
        for (int survivor = 0; survivor < SURVIVORS; survivor++) {
          try (Replay replay =
              new Replay(
                  new Replay.Scope(Long.MAX_VALUE, false),
                  rocks,
                  MachineFactory::real,
                  id -> folder.resolve("work/" + id.number()),
                  _ -> true)) {
            rescue(replay, logs, random, survivor == 0 ? 1 + random.nextInt(3) : -1);
          } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError("seed " + seed + ", survivor " + survivor, failure);
          }
          Folders.delete(folder.resolve("work"));
        }
      }
    }
    System.out.println(SEEDS * SURVIVORS + " rescues: " + all);
    assertThat(all).containsKeys(Finding.DELIVERED, Finding.SENT_LATER, Finding.LEFT_OUT);
  }

  private void rescue(Replay replay, SimulatedLogs logs, Random random, int missing) {
    List<SimulatedLogs.Slot> some = logs.partitions().getLast();
    long failedMillis = MOST_LAG_MILLIS + some.get(random.nextInt(some.size())).trueMillis();
    Map<PartitionId, Long> lastIndexes = new TreeMap<>();
    for (int number = 0; number < logs.partitions().size(); number++) {
      long endMillis = failedMillis - random.nextInt(MOST_LAG_MILLIS / 2);
      LogBatch.Builder batch = LogBatch.newBuilder();
      logs.partitions().get(number).stream()
          .takeWhile(slot -> slot.trueMillis() <= endMillis)
          .forEach(slot -> batch.addEntries(slot.logged()));
      if (number != missing) {
        Deque<LogBatch> log = new ArrayDeque<>(List.of(batch.build()));
        replay.add(new PartitionId(number), null, log::poll);
        lastIndexes.put(new PartitionId(number), batch.getEntriesCount() - 1L);
      }
    }
    CrossingRepair repair = new CrossingRepair(replay, lastIndexes);
    repair.run();
    // It refuses partitions that are no consistent cut.
    assertThat(replay.checkpoints(folder.resolve("work/replayed"))).hasSameSizeAs(replay.defined());
    lastIndexes.forEach((id, last) -> {
      Map<Finding, Long> findings = repair.findings(id);
      findings.forEach((finding, count) -> all.merge(finding, count, Long::sum));
      assertThat(findings).doesNotContainKeys(Finding.LOST, Finding.AHEAD_OF_CATALOGUE);
      assertThat(
              replay.partition(id).applied().index() + findings.getOrDefault(Finding.LEFT_OUT, 0L))
          .isGreaterThanOrEqualTo(last);
    });
    replay.catalogue().queues().forEach(queue -> assertInstalled(replay, queue));
  }

  private static void assertInstalled(Replay replay, QueueDefinition queue) {
    for (int part = 0; part < queue.partitions().size(); part++) {
      PartitionId home = queue.partitions().get(part);
      QueueId id = queue.part(part).queue();
      boolean isOnItsWay =
          replay
              .partition(PartitionId.CATALOGUE)
              .machine()
              .waiting(home, 0, Integer.MAX_VALUE)
              .stream()
              .filter(entry -> entry.number() > replay.order().taken(PartitionId.CATALOGUE, home))
              .map(OutboxEntry::crossing)
              .anyMatch(each ->
                  each instanceof Crossing.InstallQueue install && install.queue().equals(id));
      assertThat(
              isOnItsWay || ((PartitionMachine) replay.partition(home).machine()).gauge(id) != null)
          .as("%s is in %s", queue.name(), home)
          .isTrue();
    }
  }
}
