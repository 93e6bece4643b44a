package io.tern.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.property.Input;
import io.tern.property.Property;
import io.tern.state.AppliedEntry;
import io.tern.state.CatalogueImage;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionImage;
import io.tern.state.ReplicatedMachine;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.TopicId;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.TopicCrossing;
import io.tern.state.index.IndexCache;
import io.tern.state.partition.PartitionMachine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Neither heap nor disk depends on a machine's past. Random commands of every type run on many
 * queues, and the objects that the machine really retains are measured, not what it says of itself.
 */
class LeakTest {
  /** With messages, a queue also keeps the first entry of each of its maps, and its move tasks. */
  private static final long BUSY_QUEUE_BYTES = 2_000;

  /** An empty queue keeps its consumers' time and the source of its last dead letter. */
  private static final long EMPTIED_QUEUE_BYTES = 128;

  /** Ten move tasks of five queues, the outbox and the inbox. */
  private static final long EMPTIED_PARTITION_BYTES = 15_000;

  /** Signing keys are never deleted, and hash tables keep their size. */
  private static final long EMPTIED_CATALOGUE_BYTES = 10_000;

  private static final long CACHE_BYTES = 8_000;
  private static final long DAY_MILLIS = 86_400_000;
  private static final int FAMILIES = 9;
  private static final int ENTRIES = 600;

  @TempDir private Path folder = Path.of("");
  private final RocksSettings settings = new RocksSettings(RocksBudget.SMALL);
  private final List<PartitionStore> stores = new ArrayList<>();
  private final Set<Class<?>> drawn = new HashSet<>();

  @AfterEach
  void end() {
    stores.forEach(PartitionStore::close);
    settings.close();
  }

  @Property(tries = 1)
  void nothingStaysBehind(Input in) {
    long seed = in.seed();
    drawn.clear();
    checkPartition(seed, _ -> "put note again");
    checkCatalogue(seed);
    assertThat(drawn).containsAll(CodecTest.records(Command.class));
  }

  @Test
  void findsAPlantedLeakOfOneNoteInThreeEntries() {
    assertThatThrownBy(() -> checkPartition(1, entry -> "put " + entry / 3 + " leak"))
        .hasMessageContainingAll("retained bytes", "TreeMap$Entry");
  }

  /**
   * @param note the command of a service for each entry
   */
  private void checkPartition(long seed, IntFunction<String> note) {
    RandomEntries entries = new RandomEntries(seed, FAMILIES, 7_200_000).withControls(seed);
    PartitionStore store = open();
    PartitionMachine machine =
        PartitionMachine.of(
            PartitionImage.EMPTY,
            ServiceReplica.hosted(),
            new IndexCache(store.index(), () -> CACHE_BYTES));
    Replica replica = new Replica(machine, store, entries);
    replica.apply(entries.installs(FeatureLevel.newest()));
    RetainedObjects first = replica.measure();
    int queues = entries.queues().size();
    for (int i = 1; i <= ENTRIES; i++) {
      replica.apply(entries.next(machine, store));
      replica.run(ServiceReplica.FIRST.command(note.apply(i)));
      replica.emptyOutbox();
      if (i % 40 == 0) {
        replica.assertRetains(
            first, queues * BUSY_QUEUE_BYTES + 2 * CACHE_BYTES, "after entry " + i);
      }
    }
    entries.queues().forEach(queue -> replica.run(new Command.PurgeQueue(queue, 0)));
    // A replay that nobody drives would keep its bodies.
    replica.run(entries.fromCatalogue(new TopicCrossing.RemoveTopic(new TopicId(100))));
    replica.passADay();
    replica.assertRetains(
        first,
        first.bytes() + queues * EMPTIED_QUEUE_BYTES + EMPTIED_PARTITION_BYTES,
        "a day after emptying");
    replica.assertEmpty(Table.MESSAGES, Table.DELIVERIES, Table.BODIES, Table.OUTBOX, Table.INDEX);
  }

  private void checkCatalogue(long seed) {
    RandomEntries entries = new RandomEntries(seed, 1, 0).withControls(seed);
    PartitionStore store = open();
    CatalogueMachine machine = CatalogueMachine.of(CatalogueMachine.empty().image(), store.index());
    Replica replica = new Replica(machine, store, entries);
    replica.apply(RandomEntries.founding());
    RetainedObjects first = replica.measure();
    for (int i = 0; i < ENTRIES; i++) {
      replica.apply(entries.next(machine, store));
    }
    CatalogueImage all = machine.image();
    all.queues().forEach(each -> replica.run(new Command.DeleteQueue(each.queue())));
    all.topics().forEach(each -> replica.run(new TopicDefinitionCommand.DeleteTopic(each.topic())));
    all.resources()
        .forEach(each -> replica.run(new TopicDefinitionCommand.RemoveResource(each.key())));
    // The queues that are kept for an undelete go by themselves.
    entries.queueMillis++;
    replica.passADay();
    machine
        .waitingDestinations()
        .forEach(each -> replica.run(new Command.SettleOutbox(each, Long.MAX_VALUE)));
    replica.passADay();
    long nodeBytes = new RetainedObjects(machine.membership()).bytes();
    replica.assertRetains(
        first, first.bytes() + nodeBytes + EMPTIED_CATALOGUE_BYTES, "a day after deleting");
    replica.assertEmpty(Table.DEFINITIONS, Table.TOPICS, Table.SUBSCRIPTIONS, Table.RESOURCES);
  }

  private PartitionStore open() {
    stores.add(PartitionStore.open(folder.resolve("live-" + stores.size()), null, settings));
    return stores.getLast();
  }

  /** A machine with its rows, and what its leader would do for it. */
  private final class Replica {
    private final ReplicatedMachine machine;
    private final PartitionStore store;
    private final RandomEntries entries;

    Replica(ReplicatedMachine machine, PartitionStore store, RandomEntries entries) {
      this.machine = machine;
      this.store = store;
      this.entries = entries;
    }

    void apply(Entry entry) {
      entry.commands().forEach(command -> drawn.add(command.getClass()));
      AppliedEntry result = PairTest.apply(machine, store, store.applied().index() + 1, entry);
      entries.applied(entry, result);
    }

    void run(Command command) {
      apply(new Entry(new EntryTime(entries.queueMillis, entries.queueMillis), List.of(command)));
    }

    void emptyOutbox() {
      while (!machine.waitingDestinations().isEmpty()) {
        List<OutboxEntry> next = machine.waiting(RandomEntries.SELF, 0, 20);
        run(RandomEntries.carry((PartitionMachine) machine, store));
        run(new Command.SettleOutbox(RandomEntries.SELF, next.getLast().number()));
      }
    }

    /** Without traffic, so only the ticks that the machine asks for happen. */
    void passADay() {
      long endMillis = entries.queueMillis + DAY_MILLIS;
      while (machine.nextWakeUpMillis() < endMillis) {
        entries.queueMillis = Math.max(entries.queueMillis + 1, machine.nextWakeUpMillis());
        run(new Command.Tick());
      }
    }

    RetainedObjects measure() {
      if (machine instanceof PartitionMachine data) {
        var _ = data.takeChangedGauges();
      }
      return new RetainedObjects(machine);
    }

    void assertRetains(RetainedObjects first, long mostBytes, String when) {
      RetainedObjects now = measure();
      assertThat(now.bytes())
          .as("retained bytes %s; what has grown: %s", when, now.growthSince(first))
          .isLessThanOrEqualTo(mostBytes);
    }

    /** The keys of deduplication IDs go with the first entry of a later period. */
    void assertEmpty(Table... tables) {
      entries.queueMillis += DAY_MILLIS;
      run(new Command.Tick());
      for (Table table : tables) {
        assertThat(store.database().isEmpty(table)).as("%s is empty", table).isTrue();
      }
    }
  }
}
