package io.tern.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.state.Entry;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.index.IndexCache;
import io.tern.state.index.IndexRows;
import io.tern.state.partition.PartitionMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Old checkpoints become rows, and the log after them is decided as their release decided it. */
class MigrationTest {
  /** What 0.4.0 computed for the whole {@link OldHistory}. */
  private static final long HASH = 0xde524d56aa97b3ddL;

  private static final long CACHE_BYTES = 200_000;

  @TempDir private Path folder = Path.of("");
  private final RocksSettings settings = new RocksSettings(RocksBudget.SMALL);
  private final OldHistory history = new OldHistory();

  @AfterEach
  void end() {
    settings.close();
  }

  @Test
  void theWholeLogGivesTheHashOfTheRelease() {
    try (PartitionStore store = open(null)) {
      PartitionMachine machine = machine(store);

      replay(machine, store, 0, history.entries().size());

      assertThat(machine.hash()).isEqualTo(HASH);
    }
  }

  @ParameterizedTest
  @CsvSource({"busy-25, 0", "busy-29, 1", "busy-33, 2"})
  void anOldCheckpointAndItsSuccessorGiveTheHashOfTheRelease(String name, int number)
      throws IOException {
    Path converted = folder.resolve("converted");
    int last = history.checkpoint(2);
    try (PartitionStore store = open(GoldenFiles.checkpoint(name, folder))) {
      PartitionMachine machine = machine(store);
      replay(machine, store, history.checkpoint(number), last);
      store.checkpoint(converted, store.applied(), machine.currentImage());
    }

    try (PartitionStore store = open(converted)) {
      PartitionMachine machine = machine(store);
      replay(machine, store, last, history.entries().size());

      assertThat(machine.hash()).isEqualTo(HASH);
      assertThat(store.database().isEmpty(Table.DEDUPLICATION)).isTrue();
    }
  }

  @Test
  void aConversionStaysWithinTheCacheAndCanBeginAgain() throws IOException {
    Path checkpoint = GoldenFiles.checkpoint("busy-25", folder);
    PartitionImage first;
    try (PartitionStore store = open(checkpoint)) {
      IndexCache[] cache = new IndexCache[1];
      long[] mostBytes = {0};
      cache[0] =
          new IndexCache(
              new WatchedRows(
                  store.index(), () -> mostBytes[0] = Math.max(mostBytes[0], cache[0].bytes())),
              () -> CACHE_BYTES);
      first =
          PartitionMachine.of(
                  (PartitionImage) store.storedImage().orElseThrow(), List.of(), cache[0])
              .image();

      assertThat(mostBytes[0]).isBetween(CACHE_BYTES / 2, 5 * CACHE_BYTES);
    }

    try (PartitionStore store = open(checkpoint)) {
      assertThat(machine(store).image()).isEqualTo(first);
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 3, touched messages", "4, 1, groups", "5, 2, delayed", "6, 1, receive attempts"})
  void aMissingChunkIsNoticed(byte list, long queue, String what) throws IOException {
    try (PartitionStore store = open(GoldenFiles.checkpoint("busy-25", folder))) {
      delete(store, Table.IMAGE, Keys.imageChunk(new QueueId(queue), list, 1));

      assertThatThrownBy(store::image)
          .isInstanceOf(UnreadableBytes.class)
          .hasMessageContaining(what);
    }
  }

  @Test
  void deduplicationIdsThatAreMissingOrHaveNoOwnerAreNoticed() throws IOException {
    try (PartitionStore store = open(GoldenFiles.checkpoint("busy-25", folder))) {
      delete(store, Table.DEDUPLICATION, Keys.message(new QueueId(1), 5_000));
      assertThatThrownBy(store::image).hasMessageContaining("17000 deduplication rows of");

      delete(store, Table.IMAGE, Keys.imageQueue(new QueueId(1)));
      assertThatThrownBy(store::image).hasMessageContaining("which has deduplication rows");
    }
  }

  private void delete(PartitionStore store, Table table, byte[] key) {
    store
        .database()
        .<@Nullable Void>use(
            "damage",
            open -> {
              open.delete(store.database().family(table), settings.writeOptions(), key);
              return null;
            });
  }

  private PartitionStore open(@Nullable Path checkpoint) {
    return PartitionStore.open(folder.resolve("live"), checkpoint, settings);
  }

  private static PartitionMachine machine(PartitionStore store) {
    return PartitionMachine.of(
        (PartitionImage) store.storedImage().orElse(PartitionImage.EMPTY),
        List.of(),
        new IndexCache(store.index(), () -> CACHE_BYTES));
  }

  private void replay(PartitionMachine machine, PartitionStore store, int from, int end) {
    List<Entry> log = history.entries();
    for (int i = from; i < end; i++) {
      var _ = PairTest.apply(machine, store, i, log.get(i));
    }
  }

  /** Tells of each write, which is when the cache is fullest. */
  private record WatchedRows(IndexRows rows, Runnable writing) implements IndexRows {
    @Override
    public byte @Nullable [] get(byte[] key) {
      return rows.get(key);
    }

    @Override
    public List<byte[]> scan(byte[] from, byte[] end, int limit, boolean isDescending) {
      return rows.scan(from, end, limit, isDescending);
    }

    @Override
    public void put(byte[] key, byte[] value) {
      writing.run();
      rows.put(key, value);
    }

    @Override
    public void delete(byte[] key) {
      rows.delete(key);
    }

    @Override
    public void deleteRange(byte[] from, byte[] end) {
      rows.deleteRange(from, end);
    }
  }
}
