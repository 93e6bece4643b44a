package io.tern.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.CommandCodec;
import io.tern.disk.RocksBudget;
import io.tern.disk.RocksSettings;
import io.tern.node.raft.MachineFactory;
import io.tern.proto.cluster.LogBatch;
import io.tern.simulator.SimulatedLogs;
import io.tern.state.PartitionId;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A replay ends at the same entries and states, whichever partitions it keeps. The simulated clocks
 * differ, so partitions that are not kept hold back entries of those that are.
 */
@Tag("recovery")
class DividedReplayTest {
  @TempDir private Path folder = Path.of("");

  /**
   * @param positions the last entry and the hash of each partition
   */
  private record End(List<List<Long>> positions, Map<PartitionId, Path> checkpoints) {}

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void everyNodeReachesTheSameCut(long seed) {
    SimulatedLogs logs = SimulatedLogs.of(seed);
    List<Long> times =
        logs.partitions().stream()
            .flatMap(List::stream)
            .map(slot -> slot.logged().getData().toByteArray())
            .filter(data -> data.length > 0)
            .map(data -> CommandCodec.decodeEntry(data).time().wallMillis())
            .sorted()
            .toList();
    End backup = replay("backup", logs, Map.of(), times.get(times.size() / 2), _ -> true);
    for (long untilMillis : List.of(times.get(times.size() * 3 / 4), times.getLast())) {
      End whole = replay(untilMillis + "-all", logs, backup.checkpoints(), untilMillis, _ -> true);
      for (int own = 1; own < logs.partitions().size(); own++) {
        List<PartitionId> kept = List.of(PartitionId.CATALOGUE, new PartitionId(own));
        End part =
            replay(
                untilMillis + "-" + own, logs, backup.checkpoints(), untilMillis, kept::contains);
        assertThat(part.positions()).isEqualTo(whole.positions());
        assertThat(kept).containsAll(part.checkpoints().keySet());
      }
    }
  }

  private End replay(
      String name,
      SimulatedLogs logs,
      Map<PartitionId, Path> backup,
      long untilMillis,
      Predicate<PartitionId> isKept) {
    Path work = folder.resolve(name);
    try (RocksSettings rocks = new RocksSettings(RocksBudget.SMALL);
        Replay replay =
            new Replay(
                new Replay.Scope(untilMillis, true),
                rocks,
                MachineFactory::real,
                id -> work.resolve(Integer.toString(id.number())),
                isKept)) {
      for (int number = 0; number < logs.partitions().size(); number++) {
        LogBatch.Builder batch = LogBatch.newBuilder();
        logs.partitions().get(number).forEach(slot -> batch.addEntries(slot.logged()));
        Deque<LogBatch> log = new ArrayDeque<>(List.of(batch.build()));
        PartitionId id = new PartitionId(number);
        replay.add(id, backup.get(id), log::poll);
      }
      replay.advance();
      List<List<Long>> positions = new ArrayList<>();
      for (PartitionId id : replay.ids()) {
        ReplayedPartition partition = replay.partition(id);
        positions.add(List.of(partition.applied().index(), partition.machine().hash()));
      }
      return new End(positions, replay.checkpoints(work.resolve("replayed")));
    }
  }
}
