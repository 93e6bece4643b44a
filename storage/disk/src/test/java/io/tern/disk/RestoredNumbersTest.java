package io.tern.disk;

import static io.tern.disk.Samples.ORDERS;
import static io.tern.disk.Samples.PAYMENTS;
import static io.tern.disk.Samples.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.AppliedEntry;
import io.tern.state.CatalogueImage;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.MachineImage;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicCommand;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.TopicId;
import io.tern.state.TopicName;
import io.tern.state.TopicReply;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.TopicCrossing;
import io.tern.state.index.IndexCache;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.TopicSettings;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.topic.Replay;
import io.tern.state.topic.ReplayStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No id or message number is given out twice, whichever backups are restored and how often. */
class RestoredNumbersTest {
  private static final TopicId ARCHIVED = new TopicId(20);
  private static final TopicId PLAIN = new TopicId(21);
  private static final TopicId LATE = new TopicId(22);
  private static final TopicName NAME = new TopicName("us-east-1", "000000000000", "t.fifo");

  @TempDir private Path folder = Path.of("");
  private final RocksSettings settings = new RocksSettings(RocksBudget.SMALL);
  private final List<PartitionStore> stores = new ArrayList<>();
  private long wallMillis = Instant.parse("2026-12-01T00:00:00Z").toEpochMilli();
  private int count;

  @AfterEach
  void end() {
    stores.forEach(PartitionStore::close);
    settings.close();
  }

  /** A machine with its rows. */
  private final class Replica {
    final PartitionStore store;
    final ReplicatedMachine machine;

    Replica(MachineImage empty) {
      store = open(null);
      machine = machine(empty);
    }

    Replica(Path checkpoint) {
      store = open(checkpoint);
      machine = machine(store.image().orElseThrow());
    }

    private ReplicatedMachine machine(MachineImage image) {
      return image instanceof PartitionImage partition
          ? PartitionMachine.of(partition, List.of(), new IndexCache(store.index(), () -> 0))
          : CatalogueMachine.of((CatalogueImage) image);
    }

    Reply run(Command command) {
      EntryRunner runner =
          new EntryRunner(
              machine,
              (_, failure) -> {
                throw failure;
              });
      wallMillis += 10;
      AppliedEntry applied =
          runner.run(new Entry(new EntryTime(++count, wallMillis), List.of(command)));
      store.write(at(count), applied.changes());
      assertThat(applied.replies().getFirst()).isNotInstanceOf(Reply.Rejected.class);
      return applied.replies().getFirst();
    }

    void install(long number, Crossing crossing) {
      run(
          new Command.AcceptDeliveries(
              PartitionId.CATALOGUE, number - 1, List.of(new OutboxEntry(number, crossing))));
    }

    long send(QueueId queue) {
      return number(new Command.SendMessage(queue, 0, "", null, Samples.text("m")));
    }

    long publish(TopicId topic) {
      var key = Samples.deduplication(count);
      return number(
          new TopicCommand.Publish(topic, key.id(), "g", key, Samples.text("m"), 1, List.of()));
    }

    private long number(Command command) {
      return ((Reply.MessageAccepted) run(command)).number();
    }

    Path checkpoint() {
      assertThat(IndexFromRows.read(store).differences(machine.image())).isEmpty();
      Path checkpoint = fresh();
      store.checkpoint(checkpoint, store.applied(), machine.currentImage());
      return checkpoint;
    }
  }

  private PartitionStore open(@Nullable Path checkpoint) {
    stores.add(PartitionStore.open(fresh(), checkpoint, settings));
    return stores.getLast();
  }

  private Path fresh() {
    return folder.resolve("folder-" + ++count);
  }

  private Replica restore(Path backup) throws IOException {
    wallMillis += 1_000;
    Checkpoints place = new Checkpoints(fresh());
    RestoredCheckpoint.make(backup, fresh(), place, settings, 1, _ -> true, List.of());
    return new Replica(place.newest().orElseThrow().directory());
  }

  private Replica partition() {
    Replica replica = new Replica(PartitionMachine.empty().image());
    replica.install(1, new Crossing.InstallQueue(ORDERS, 1, Samples.SETTINGS));
    replica.install(2, topic(ARCHIVED, 86_400_000));
    replica.install(3, topic(PLAIN, 0));
    return replica;
  }

  private static Crossing topic(TopicId topic, long archiveMillis) {
    return new TopicCrossing.InstallTopic(topic, 1, new TopicSettings(NAME, true, archiveMillis));
  }

  /** The last two were on their way from the catalogue when the first backup was taken. */
  private static List<Long> numbers(Replica replica) {
    replica.install(4, new Crossing.InstallQueue(PAYMENTS, 1, Samples.SETTINGS));
    replica.install(5, topic(LATE, 0));
    return List.of(
        replica.send(ORDERS),
        replica.publish(ARCHIVED),
        replica.publish(PLAIN),
        replica.send(PAYMENTS),
        replica.publish(LATE));
  }

  /** The original, its backup twice, a backup of the restored one twice, and the first again. */
  private List<List<Long>> history(Replica original, Function<Replica, List<Long>> use)
      throws IOException {
    Path first = original.checkpoint();
    List<List<Long>> history = new ArrayList<>();
    history.add(use.apply(original));
    history.add(use.apply(restore(first)));
    Replica again = restore(first);
    history.add(use.apply(again));
    Path second = again.checkpoint();
    history.add(use.apply(again));
    history.add(use.apply(restore(second)));
    history.add(use.apply(restore(second)));
    history.add(use.apply(restore(first)));
    return history;
  }

  @Test
  void theNumbersOfQueuesAndTopicsOnlyGrow() throws IOException {
    List<List<Long>> history = history(partition(), RestoredNumbersTest::numbers);

    for (int i = 0; i < history.getFirst().size(); i++) {
      int counter = i;
      assertThat(history.stream().map(numbers -> numbers.get(counter)))
          .as("counter %d", counter)
          .isSorted()
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void theIdsOfQueuesTopicsAndSubscriptionsOnlyGrow() throws IOException {
    Replica original = new Replica(CatalogueMachine.empty().image());
    original.run(new Command.InitializeCluster(Samples.text("key"), 1));

    List<Long> ids = history(original, this::ids).stream().flatMap(List::stream).toList();

    assertThat(ids).isSorted().doesNotHaveDuplicates();
    assertThat(new QueueId(ids.getLast()).partIndex()).isZero();
  }

  private List<Long> ids(Replica catalogue) {
    var none = new TreeMap<String, String>();
    String name = "n" + count;
    catalogue.run(new Command.CreateQueue(new QueueName(NAME.account(), name), none, none, 0));
    catalogue.run(
        new TopicDefinitionCommand.CreateTopic(
            new TopicName(NAME.region(), NAME.account(), name), none, none));
    TopicId topic = ((CatalogueImage) catalogue.machine.image()).topics().getLast().topic();
    catalogue.run(
        new TopicDefinitionCommand.Subscribe(
            topic, "http", "http://a/", NAME.account(), none, true));
    CatalogueImage image = (CatalogueImage) catalogue.machine.image();
    return List.of(
        image.queues().getLast().queue().number(),
        topic.number(),
        image.subscriptions().getLast().subscription().number());
  }

  @Test
  void numbersSkipOnceAndTheSkipSurvivesARestart() throws IOException {
    // The first restart comes before any entry.
    Replica restored = new Replica(restore(partition().checkpoint()).checkpoint());
    long first = restored.send(ORDERS);
    assertThat(first).isGreaterThan(1L << 40);

    assertThat(numbers(new Replica(restored.checkpoint())))
        .containsExactly(first + 1, first, first, first, first);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1970-01-01T00:00:00Z", "2026-11-01T00:00:00Z", "2300-01-01T00:00:00Z"})
  void withAWrongClockAFixedAmountIsSkipped(String time) throws IOException {
    Path backup = partition().checkpoint();
    wallMillis = Instant.parse(time).toEpochMilli();

    assertThat(numbers(restore(backup)))
        .containsOnly(
            1 + ClusterLimits.RESTORE_FALLBACK_SECONDS * ClusterLimits.RESTORE_NUMBERS_PER_SECOND);
  }

  @Test
  void anArchiveIsReplayedAcrossTheGap() throws IOException {
    Replica original = partition();
    long before = original.publish(ARCHIVED);
    SubscriptionId subscription = new SubscriptionId(30);
    Replay replay = new Replay(subscription, 1, 0, -1, 0, ReplayStatus.PENDING);
    original.install(4, new TopicCrossing.InstallReplay(ARCHIVED, replay));
    Replica restored = restore(original.checkpoint());
    long after = restored.publish(ARCHIVED);
    restored.run(new Command.Tick());

    assertThat(restored.store.reader().bodies(ARCHIVED, 1, 10, 1_000))
        .extracting(StoredBody::number)
        .containsExactly(before, after);
    assertThat(
            restored.run(
                new TopicCommand.AdvanceReplay(
                    ARCHIVED, subscription, 1, 0, after, List.of(), true)))
        .isEqualTo(new TopicReply.ReplayStands(replay.at(after + 1, ReplayStatus.COMPLETED)));
  }
}
