package io.tern.state.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.property.Input;
import io.tern.property.Property;
import io.tern.state.AppliedEntry;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.partition.PartitionMachine;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Long random histories: neither the cache, nor restarts, nor the version changes a result. */
class IndexRowsTest {
  private static final int ENTRIES = 1_000;

  /** The hashes were computed by commit 482bce3e, whose index was all in memory. */
  @ParameterizedTest
  @CsvSource({"1, -1569138492983231701", "2, 1044285764527178442", "3, 6952222558078576416"})
  void belowItsLevelItDecidesAsTheReleaseDid(long seed, long hash) {
    StoredMachine replica = new StoredMachine(PartitionImage.EMPTY, 0);
    var _ = replica.run(raise(FeatureLevel.METRICS));
    RandomTraffic traffic = new RandomTraffic(seed);
    for (int i = 0; i < ENTRIES; i++) {
      traffic.applied(replica.run(traffic.next()));
      if (i % 200 == 0) {
        replica.restart();
      }
    }
    assertThat(replica.machine().hash()).isEqualTo(hash);
  }

  @Property(tries = 3)
  void everyCacheGivesTheSameRepliesChangesAndRows(Input in) {
    PartitionMachine inMemory = PartitionMachine.empty();
    List<StoredMachine> replicas =
        Stream.of(0L, 50_000L, Long.MAX_VALUE)
            .map(bytes -> new StoredMachine(PartitionImage.EMPTY, bytes))
            .toList();
    RandomTraffic traffic = new RandomTraffic(in.seed());
    for (int i = 0; i < ENTRIES; i++) {
      Entry entry =
          switch (i) {
            case 300 -> raise(FeatureLevel.INDEX_ROWS);
            case 650 -> raise(FeatureLevel.MESSAGE_SIZES);
            default -> traffic.next();
          };
      AppliedEntry expected = RandomTraffic.run(inMemory, entry);
      traffic.applied(expected);
      replicas.forEach(replica -> assertThat(replica.run(entry)).isEqualTo(expected));
      if (i > 300 && i % 50 == 1) {
        replicas.get(1).restart();
      }
    }
    for (StoredMachine replica : replicas) {
      assertThat(replica.rows()).isNotEmpty().isEqualTo(replicas.getFirst().rows());
      assertThat(replica.machine().image()).isEqualTo(inMemory.image());
      assertThat(replica.machine().quietGauge(new QueueId(1)))
          .isEqualTo(inMemory.quietGauge(new QueueId(1)));
    }
  }

  static Entry raise(FeatureLevel level) {
    return new Entry(EntryTime.ZERO, List.of(new Command.AdvanceLogic(level.level())));
  }
}
