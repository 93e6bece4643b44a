package io.tern.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.AppliedEntry;
import io.tern.state.CatalogueImage;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.MachineImage;
import io.tern.state.PartitionImage;
import io.tern.state.RecipientChange;
import io.tern.state.ReplicatedMachine;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.DeletedQueue;
import io.tern.state.catalogue.PartState;
import io.tern.state.index.IndexCache;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.queue.QueueImage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random histories through the real machines and a real store: after each stretch the index and the
 * rows are a pair, and a replica that starts from a checkpoint and replays the log is the same as
 * one that never stopped.
 */
class PairTest {
  private static final int STRETCHES = 12;
  private static final int ENTRIES = 40;

  @TempDir Path folder;
  private final RocksSettings settings = new RocksSettings(RocksBudget.SMALL);
  private final List<PartitionStore> opened = new ArrayList<>();
  private final Set<Class<?>> kinds = new HashSet<>();

  @AfterEach
  void end() {
    opened.forEach(PartitionStore::close);
    settings.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 7, 8})
  void aDataPartition(long seed) {
    RandomEntries entries = new RandomEntries(seed, 1, 60_000);
    run(entries, PartitionMachine.empty(), entries.installs(FeatureLevel.newest()));

    // ServiceStorageTest covers the changes of services.
    kinds.add(Change.ServiceChange.class);
    assertThat(kinds)
        .containsAll(CodecTest.records(Change.PartitionChange.class))
        .contains(Change.ClockAdvanced.class, Change.InboxAdvanced.class);
  }

  @ParameterizedTest
  @ValueSource(longs = {4, 6})
  void theCatalogue(long seed) {
    Entry initialize =
        new Entry(
            new EntryTime(1, 1), List.of(new Command.InitializeCluster(Samples.text("key"), 3)));
    run(new RandomEntries(seed, 1, 60_000), CatalogueMachine.empty(), initialize);

    // RecipientRowsTest covers the changes of subscriber lists and endpoints.
    kinds.addAll(CodecTest.records(RecipientChange.class));

    assertThat(kinds)
        .containsAll(CodecTest.records(Change.CatalogueChange.class))
        .contains(
            Change.ClockAdvanced.class,
            Change.LogicAdvanced.class,
            Change.OutboxAppended.class,
            Change.OutboxSettled.class);
  }

  @Test
  void aCatalogueWhoseQueuesMove() {
    CatalogueMachine catalogue = CatalogueMachine.empty();

    run(new RandomEntries(1, 1, 60_000), catalogue, RandomEntries.founding());

    assertThat(catalogue.image().queues())
        .flatMap(queue -> queue.layout().states())
        .contains(PartState.values());
  }

  @Test
  void aDataPartitionUnderControls() {
    RandomEntries entries = new RandomEntries(3, 1, 600_000).withControls(3);
    PartitionMachine machine = PartitionMachine.empty();

    run(entries, machine, entries.installs(FeatureLevel.newest()));

    assertThat(machine.image().queues())
        .flatMap(QueueImage::tasks)
        .anyMatch(task -> task.filter() != null);
  }

  @Test
  void aCatalogueUnderControls() {
    CatalogueMachine catalogue = CatalogueMachine.empty();

    run(new RandomEntries(3, 1, 60_000).withControls(3), catalogue, RandomEntries.founding());

    assertThat(catalogue.image().queues())
        .anyMatch(DeletedQueue::isDeleted)
        .anyMatch(queue -> queue.pausedUntilMillis() > 0);
  }

  private void run(RandomEntries entries, ReplicatedMachine machine, Entry first) {
    PartitionStore store = open("steady", null);
    PartitionStore restarted = open("restarted", null);
    ReplicatedMachine other = fresh(machine.image(), restarted);
    int applied = 0;
    List<Entry> log = new ArrayList<>();
    for (int stretch = 1; stretch <= STRETCHES; stretch++) {
      for (int i = 0; i < ENTRIES; i++) {
        Entry entry = applied == 0 ? first : entries.next(machine, store);
        log.add(entry);
        AppliedEntry result = apply(machine, store, applied, entry);
        result.changes().forEach(change -> kinds.add(change.getClass()));
        entries.applied(entry, result);
        assertThat(apply(other, restarted, applied, entry)).isEqualTo(result);
        applied++;
      }
      assertThat(IndexFromRows.read(store).differences(machine.image())).isEmpty();
      Path checkpoint = folder.resolve("c" + stretch);
      restarted.checkpoint(checkpoint, Samples.at(applied - 1), other.currentImage());
      restarted.close();
      restarted = open("restarted", checkpoint);
      other = fresh(restarted.image().orElseThrow(), restarted);
      assertThat(other.image()).isEqualTo(machine.image());
    }
    String kind = machine instanceof CatalogueMachine ? "catalogue" : "partition";
    GoldenFiles.record(kind, log, folder.resolve("c" + STRETCHES));
  }

  private PartitionStore open(String live, @Nullable Path checkpoint) {
    PartitionStore store = PartitionStore.open(folder.resolve(live), checkpoint, settings);
    opened.add(store);
    return store;
  }

  private static ReplicatedMachine fresh(MachineImage image, PartitionStore store) {
    return switch (image) {
      case PartitionImage partition ->
          PartitionMachine.of(partition, List.of(), new IndexCache(store.index(), () -> 0, 4));
      case CatalogueImage catalogue -> CatalogueMachine.of(catalogue, store.index());
    };
  }

  static AppliedEntry apply(
      ReplicatedMachine machine, PartitionStore store, long index, Entry entry) {
    Entry read = CommandCodec.decodeEntry(CommandCodec.encode(entry));
    AppliedEntry result =
        new EntryRunner(
                machine,
                (command, failure) -> {
                  throw new AssertionError("A rule failed on " + command, failure);
                })
            .run(read);
    store.write(Samples.at(index), result.changes());
    return result;
  }
}
