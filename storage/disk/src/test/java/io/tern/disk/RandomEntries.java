package io.tern.disk;

import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.ChosenMessage;
import io.tern.state.Command;
import io.tern.state.Delivery;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.LayoutCommand;
import io.tern.state.MembershipCommand;
import io.tern.state.MoveTarget;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.TopicCommand;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.NodeAddresses;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.MoveRoute;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.TopicCrossing;
import io.tern.state.limits.QueueSettings;
import io.tern.state.limits.RetryBackoff;
import io.tern.state.partition.PartitionMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Seeded entries with every type of command but those of services and {@link RandomControls}, for a
 * data partition or the catalogue. Queues come in families of five, numbered from 1, 11, 21 and so
 * on. Only the first family subscribes to topics, has move tasks, and is purged or deleted.
 */
final class RandomEntries {
  private static final int QUEUES = 5;
  private static final int FAMILY = 10;
  static final PartitionId SELF = new PartitionId(1);

  private final Random random;
  private final int families;
  private final long retentionMillis;
  private final List<Received> received = new ArrayList<>();
  long queueMillis = 1;
  private long taken;
  private long carried;
  private @Nullable RandomControls controls;

  private record Received(QueueId queue, Delivery delivery) {}

  RandomEntries(long seed, int families, long retentionMillis) {
    this.random = new Random(seed);
    this.families = families;
    this.retentionMillis = retentionMillis;
  }

  /** From now on, each entry begins with one of the commands of whoever is on call. */
  RandomEntries withControls(long seed) {
    controls = new RandomControls(new Random(seed), this);
    return this;
  }

  /** The queue's usual settings, with these changes. */
  Command install(QueueId queue, String prefix, boolean isPaused, @Nullable RetryBackoff backoff) {
    QueueSettings usual = settings(queue.number());
    QueueSettings changed =
        new QueueSettings(
            new QueueName("1", prefix + usual.name().name()),
            usual.visibilityMillis(),
            0,
            retentionMillis,
            usual.fifo(),
            usual.redrive(),
            isPaused,
            backoff);
    return fromCatalogue(new Crossing.InstallQueue(queue, taken, changed));
  }

  List<QueueId> queues() {
    return IntStream.range(0, families * QUEUES)
        .mapToObj(i -> new QueueId(i / QUEUES * (long) FAMILY + i % QUEUES + 1))
        .toList();
  }

  /** The first entry of a catalogue that begins at the newest level. */
  static Entry founding() {
    int level = FeatureLevel.newest();
    Command node =
        new MembershipCommand.RegisterNode(
            new PeerId("n"), "n", "a", new NodeAddresses("p", "r", ""), level);
    return new Entry(
        new EntryTime(1, 1),
        List.of(
            new Command.InitializeCluster(Samples.text("key"), 3),
            node,
            new Command.AdvanceLogic(level)));
  }

  /** The first entry of a data partition. */
  Entry installs(int level) {
    List<Command> commands = new ArrayList<>(List.of(new Command.AdvanceLogic(level)));
    for (QueueId queue : queues()) {
      commands.add(fromCatalogue(new Crossing.InstallQueue(queue, 1, settings(queue.number()))));
    }
    RandomTopics.installs(1).forEach(topic -> commands.add(fromCatalogue(topic)));
    return new Entry(new EntryTime(queueMillis, queueMillis), commands);
  }

  void applied(Entry entry, AppliedEntry result) {
    for (int i = 0; i < result.replies().size(); i++) {
      remember(entry.commands().get(i), result.replies().get(i));
    }
  }

  /** Queues 1 and 2 have dead letters in 3; 4 is a FIFO queue that has them in 5. */
  private QueueSettings settings(long queue) {
    boolean fifo = queue % FAMILY >= 4;
    QueueSettings.Redrive redrive =
        switch ((int) (queue % FAMILY)) {
          case 1, 2 -> new QueueSettings.Redrive(target(queue / FAMILY * FAMILY + 3), 2);
          case 4 -> new QueueSettings.Redrive(target(queue + 1), 2);
          default -> null;
        };
    return new QueueSettings(name(queue), 5_000, 0, retentionMillis, fifo, redrive);
  }

  private static QueueName name(long queue) {
    return new QueueName("1", "q" + queue);
  }

  static MoveTarget target(long queue) {
    return new MoveTarget(new QueueId(queue), SELF, name(queue));
  }

  private void remember(Command command, Reply reply) {
    if (command instanceof Command.ReceiveMessages receive
        && reply instanceof Reply.MessagesReceived(List<Delivery> deliveries)) {
      deliveries.forEach(delivery -> received.add(new Received(receive.queue(), delivery)));
    }
    if (command instanceof Command.AcceptDeliveries accept
        && accept.source().equals(SELF)
        && reply instanceof Reply.DeliveriesTaken(long upTo)) {
      carried = upTo;
    }
  }

  Entry next(ReplicatedMachine machine, PartitionStore store) {
    // Now and then long enough for a FIFO queue to forget what was sent.
    queueMillis += random.nextInt(60) == 0 ? 400_000 : random.nextInt(2_500);
    List<Command> commands = new ArrayList<>();
    if (controls != null) {
      commands.add(controls.next(machine, store));
    }
    for (int i = random.nextInt(12 * families); i >= 0; i--) {
      commands.add(
          switch (machine) {
            case PartitionMachine partition when random.nextInt(10) == 0 ->
                randomMove(partition, store);
            case PartitionMachine partition when random.nextInt(6) == 0 ->
                randomTopic(partition, store);
            case PartitionMachine _ -> randomMessage();
            case CatalogueMachine catalogue
                when FeatureLevel.MOVING_QUEUES.in(catalogue.logic()) && random.nextInt(3) == 0 ->
                randomLayout(catalogue);
            case CatalogueMachine catalogue when random.nextInt(3) == 0 ->
                RandomMembership.command(random, catalogue);
            default ->
                random.nextBoolean() ? RandomTopics.definition(random) : randomDefinition(random);
          });
    }
    return new Entry(new EntryTime(queueMillis, queueMillis + random.nextInt(100)), commands);
  }

  private Command randomTopic(PartitionMachine machine, PartitionStore store) {
    return switch (random.nextInt(40)) {
      case 0, 1, 2, 3 -> fromCatalogue(RandomTopics.crossing(random, taken));
      case 4, 5, 6, 7 -> RandomTopics.advance(random, machine, store.reader());
      case 8, 9 -> {
        Received known = received(new QueueId(1));
        yield new TopicCommand.GiveUpMessage(
            known.queue(),
            known.delivery().number(),
            known.delivery().receiveCount(),
            random.nextBoolean() ? null : target(known.queue().number() % FAMILY < 4 ? 3 : 5));
      }
      case 10 -> new Command.Tick();
      case 12, 13 -> broadcast(store);
      case 11 -> new TopicCommand.InspectTopic(RandomTopics.topic(random));
      default -> RandomTopics.publish(random);
    };
  }

  /** Replaces a received notification by two that refer to the same body. */
  private Command broadcast(PartitionStore store) {
    for (Received known : received.reversed().stream().limit(60).toList()) {
      Delivery delivery = known.delivery();
      if (known.queue().number() < 4
          && store
                  .reader()
                  .read(known.queue(), delivery.number())
                  .map(StoredMessage::content)
                  .orElse(null)
              instanceof StoredContent.Reference(var notification)) {
        var next = new TopicCommand.Successor(known.queue(), 0, notification);
        return new TopicCommand.AdvanceBroadcast(
            known.queue(), delivery.number(), delivery.receiveCount(), List.of(next, next));
      }
    }
    return new Command.Tick();
  }

  /** What relays and move tasks do; everything crosses to the partition itself. */
  private Command randomMove(PartitionMachine machine, PartitionStore store) {
    QueueId queue = new QueueId(random.nextBoolean() ? 3 : 5);
    String task = "t" + random.nextInt(40);
    return switch (random.nextInt(12)) {
      case 0 ->
          new Command.StartMoveTask(
              queue, task, random.nextBoolean() ? null : target(queue.number() - 1), 0);
      case 1, 2 -> {
        List<Change.MoveTaskChanged> running = machine.runningMoveTasks();
        yield running.isEmpty()
            ? new Command.StartMoveTask(queue, task, null, 0)
            : new Command.AdvanceMoveTask(
                running.getFirst().queue(),
                running.getFirst().task().taskId(),
                1 + random.nextInt(10),
                List.of(
                    new MoveRoute(name(1), target(1)),
                    new MoveRoute(name(2), target(2)),
                    new MoveRoute(name(4), target(4))));
      }
      case 3 -> new Command.CancelMoveTask(queue, task);
      case 7 -> takeOut(random, store);
      case 4, 5, 6 -> new Command.SettleOutbox(SELF, carried);
      default -> carry(machine, store);
    };
  }

  private static Command takeOut(Random random, PartitionStore store) {
    QueueId queue = new QueueId(1 + random.nextInt(QUEUES));
    MoveTarget to = random.nextBoolean() ? null : target(queue.number() < 4 ? 3 : 5);
    PeekedRows found = store.reader().peek(new PeekedRows.Look(queue, true, 0, 4, Long.MAX_VALUE));
    return new Command.TakeOut(
        queue,
        found.rows().stream()
            .map(row -> new ChosenMessage(row.message().number(), row.message().group(), to))
            .toList(),
        /* takesInFlight= */ found.rows().size() % 2 == 0,
        /* recordsSource= */ queue.number() % 2 == 0);
  }

  static Command carry(PartitionMachine machine, PartitionStore store) {
    List<OutboxEntry> entries = new ArrayList<>();
    for (OutboxEntry entry : machine.waiting(SELF, 0, 20)) {
      entries.add(new OutboxEntry(entry.number(), whole(entry, store.reader())));
    }
    return entries.isEmpty()
        ? new Command.Tick()
        : new Command.AcceptDeliveries(SELF, entries.getFirst().number() - 1, entries);
  }

  private static Crossing whole(OutboxEntry entry, MessageReader reader) {
    return switch (entry.crossing()) {
      case Crossing.ParkedMessage parked -> {
        StoredMessage message = reader.parked(SELF, entry.number()).orElseThrow();
        yield new Crossing.MovedMessage(
            parked, message.sentMillis(), message.group(), message.carriedContent());
      }
      case TopicCrossing.FanOut fanOut ->
          new TopicCrossing.CarriedFanOut(
              fanOut, reader.fanOutBody(SELF, entry.number(), fanOut).orElseThrow());
      case Crossing other -> throw new AssertionError("A data partition handed over " + other);
    };
  }

  private Received received(QueueId queue) {
    return received.isEmpty()
        ? new Received(queue, new Delivery(1, 1, 0))
        : received.get(received.size() - 1 - random.nextInt(Math.min(60, received.size())));
  }

  private Command randomMessage() {
    QueueId queue = queues().get(random.nextInt(families * QUEUES));
    Received known = received(queue);
    Delivery delivery = known.delivery();
    return switch (random.nextInt(24)) {
      case 0 -> rareCommand(new QueueId(queue.number() % FAMILY));
      case 1, 2 ->
          new Command.ChangeVisibility(
              known.queue(),
              delivery.number(),
              delivery.receiveCount(),
              random.nextInt(3) * 4_000L);
      case 3, 4 ->
          new Command.DeleteMessage(known.queue(), delivery.number(), delivery.receiveCount());
      case 5, 6, 7, 8, 9, 10, 11 ->
          new Command.ReceiveMessages(
              queue,
              1 + random.nextInt(10),
              Command.QUEUE_DEFAULT,
              random.nextBoolean() ? "" : "a" + random.nextInt(random.nextBoolean() ? 9 : 1 << 30),
              queueMillis % 7 == 0);
      case 12 -> send(queue, random, random.nextInt(9_000), Samples.text("delayed"));
      default ->
          send(queue, random, Command.QUEUE_DEFAULT, Samples.text("m".repeat(random.nextInt(300))));
    };
  }

  private Command rareCommand(QueueId queue) {
    return switch (random.nextInt(13)) {
      case 0, 1 -> new Command.PurgeQueue(queue, 30_000);
      case 2 -> fromCatalogue(new Crossing.RemoveQueue(queue));
      case 3, 4, 5, 6, 7, 8 ->
          fromCatalogue(new Crossing.InstallQueue(queue, taken, settings(queue.number())));
      default -> new Command.Tick();
    };
  }

  private static Command send(QueueId queue, Random random, long delayMillis, Bytes content) {
    int group = random.nextInt(6);
    if (queue.number() % FAMILY < 4) {
      return new Command.SendMessage(
          queue, delayMillis, group < 4 ? "" : "g" + group, null, content);
    }
    int key = random.nextInt(2_000);
    return new Command.SendMessage(
        queue, delayMillis, "g" + group, Samples.deduplication(key), content);
  }

  Command fromCatalogue(Crossing crossing) {
    OutboxEntry entry = new OutboxEntry(taken + 1, crossing);
    return new Command.AcceptDeliveries(PartitionId.CATALOGUE, taken++, List.of(entry));
  }

  /** Few queues and few destinations, so that moves come to their last step. */
  private Command randomLayout(CatalogueMachine catalogue) {
    QueueDefinition known = catalogue.queue(name(random.nextInt(6)));
    QueueId queue = known == null ? new QueueId(1) : known.queue();
    PartitionId partition = new PartitionId(1 + random.nextInt(3));
    List<OutboxEntry> waiting = catalogue.waiting(partition, 0, Integer.MAX_VALUE);
    return switch (random.nextInt(10)) {
      case 0 -> new LayoutCommand.PinQueue(queue, random.nextInt(3) == 0);
      case 1, 2 ->
          new LayoutCommand.ReportPart(queue.part(random.nextInt(3)), random.nextBoolean());
      case 3, 4 ->
          new Command.SettleOutbox(partition, waiting.isEmpty() ? 0 : waiting.getLast().number());
      default ->
          new LayoutCommand.MoveQueue(queue, List.of(partition), "because", random.nextInt(8) == 0);
    };
  }

  private static Command randomDefinition(Random random) {
    QueueId queue = new QueueId(1 + random.nextInt(60));
    TreeMap<String, String> attributes = new TreeMap<>();
    attributes.put("DelaySeconds", Integer.toString(random.nextInt(3)));
    return switch (random.nextInt(11)) {
      case 8 -> new Command.TagQueue(queue, attributes);
      case 9 -> new Command.UntagQueue(queue, List.of("DelaySeconds"));
      case 10 -> new Command.ReplacePolicy(queue, "", "{}");
      case 0 -> new Command.Tick();
      case 1 -> new Command.DeleteQueue(queue);
      case 2 -> new Command.SetQueueAttributes(queue, attributes);
      case 3 ->
          new Command.SettleOutbox(new PartitionId(1 + random.nextInt(3)), random.nextInt(200));
      default ->
          new Command.CreateQueue(
              new QueueName("1", "q" + random.nextInt(40)), attributes, new TreeMap<>(), 60_000);
    };
  }
}
