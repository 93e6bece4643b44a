package io.tern.state.index;

import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.ChosenMessage;
import io.tern.state.Command;
import io.tern.state.Delivery;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.MessageId;
import io.tern.state.MoveTarget;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.MoveRoute;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.limits.QueueSettings;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.queue.Deduplication;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Seeded entries that build backlogs of thousands in a standard queue, a FIFO queue and their
 * dead-letter queues.
 */
final class RandomTraffic {
  private static final PartitionId SELF = new PartitionId(1);

  private record Receipt(QueueId queue, Delivery delivery) {}

  private final Random random;
  private final List<Receipt> receipts = new ArrayList<>();
  private final Map<List<Long>, String> groups = new HashMap<>();
  private final List<OutboxEntry> outbox = new ArrayList<>();
  private final long[] newest = new long[5];
  private long nowMillis = 1;
  private long installs;

  RandomTraffic(long seed) {
    this.random = new Random(seed);
  }

  static AppliedEntry run(PartitionMachine machine, Entry entry) {
    return new EntryRunner(
            machine,
            (command, failure) -> {
              throw new AssertionError("A rule failed at " + command, failure);
            })
        .run(entry);
  }

  Entry next() {
    nowMillis += random.nextInt(random.nextInt(100) == 0 ? 200_000 : 1_000);
    List<Command> commands = new ArrayList<>();
    while (installs < 4) {
      commands.add(install(new QueueId(installs + 1)));
    }
    if (!outbox.isEmpty()) {
      commands.add(
          new Command.AcceptDeliveries(SELF, outbox.getFirst().number() - 1, List.copyOf(outbox)));
      commands.add(new Command.SettleOutbox(SELF, outbox.getLast().number()));
      outbox.clear();
    }
    for (int i = 0; i < 40; i++) {
      commands.add(command());
    }
    return new Entry(new EntryTime(nowMillis, nowMillis), commands);
  }

  void applied(AppliedEntry entry) {
    for (Change change : entry.changes()) {
      switch (change) {
        case Change.MessageStored c -> stored(c.queue(), c.number(), c.group());
        case Change.MessageArrived c -> stored(c.queue(), c.number(), c.group());
        case Change.MessageHidden c ->
            receipts.add(new Receipt(c.queue(), new Delivery(c.number(), c.receiveCount(), 0)));
        case Change.MessageParked c ->
            outbox.add(
                new OutboxEntry(
                    c.outboxNumber(),
                    new Crossing.MovedMessage(
                        c.crossing(), nowMillis, group(c.queue(), c.number()), Bytes.EMPTY)));
        default -> {}
      }
    }
  }

  private void stored(QueueId queue, long number, String group) {
    groups.put(List.of(queue.number(), number), group);
    newest[(int) queue.number()] = number;
  }

  private String group(QueueId queue, long number) {
    return groups.getOrDefault(List.of(queue.number(), number), "");
  }

  private Command command() {
    QueueId queue = new QueueId(1L + random.nextInt(random.nextInt(5) == 0 ? 4 : 2));
    int choice = random.nextInt(100);
    if (choice < 5) {
      return new Command.ReceiveMessages(
          queue, 1 + random.nextInt(10), 15_000L * random.nextInt(4), "");
    }
    if (choice < 7) {
      return rareCommand(queue);
    }
    if (choice < 25 && !receipts.isEmpty()) {
      Receipt receipt = receipts.reversed().get(random.nextInt(Math.min(100, receipts.size())));
      Delivery delivery = receipt.delivery();
      return choice < 18
          ? new Command.DeleteMessage(receipt.queue(), delivery.number(), delivery.receiveCount())
          : new Command.ChangeVisibility(
              receipt.queue(),
              delivery.number(),
              delivery.receiveCount(),
              9_000L * random.nextInt(3));
    }
    String group = "g" + random.nextInt(random.nextBoolean() ? 3 : 5_000);
    return isFifo(queue)
        ? new Command.SendMessage(
            queue,
            Command.QUEUE_DEFAULT,
            group,
            new Deduplication(
                7, random.nextInt(20_000) * 0x9E37_79B9_7F4A_7C15L, new MessageId(1, nowMillis)),
            Bytes.EMPTY)
        : new Command.SendMessage(
            queue,
            random.nextBoolean() ? 0 : random.nextInt(400_000),
            random.nextInt(3) == 0 ? "" : group,
            null,
            Bytes.EMPTY);
  }

  private Command rareCommand(QueueId queue) {
    MoveTarget other = partner(queue);
    String task = "t" + nowMillis / 500_000;
    long number = newest[(int) queue.number()] - random.nextInt(500);
    return switch (random.nextInt(8)) {
      case 0 -> random.nextInt(20) == 0 ? new Command.PurgeQueue(queue, 0) : new Command.Tick();
      case 1 -> random.nextInt(4) == 0 ? install(queue) : new Command.Tick();
      case 2 -> new Command.StartMoveTask(queue, task, other, 0);
      case 3, 4 ->
          new Command.AdvanceMoveTask(queue, task, 20, List.of(new MoveRoute(other.name(), other)));
      default ->
          new Command.TakeOut(
              queue,
              List.of(
                  new ChosenMessage(
                      number, group(queue, number), random.nextBoolean() ? null : other)));
    };
  }

  private Command install(QueueId queue) {
    QueueSettings settings =
        new QueueSettings(
            name(queue.number()),
            30_000,
            random.nextInt(3) == 0 ? 120_000 : 0,
            random.nextInt(8) == 0 ? 90_000 : 600_000,
            isFifo(queue),
            queue.number() < 3 ? new QueueSettings.Redrive(partner(queue), 2) : null);
    installs++;
    return new Command.AcceptDeliveries(
        PartitionId.CATALOGUE,
        installs - 1,
        List.of(new OutboxEntry(installs, new Crossing.InstallQueue(queue, installs, settings))));
  }

  private static boolean isFifo(QueueId queue) {
    return queue.number() % 2 == 0;
  }

  private static MoveTarget partner(QueueId queue) {
    long number = 1 + (queue.number() + 1) % 4;
    return new MoveTarget(new QueueId(number), SELF, name(number));
  }

  private static QueueName name(long queue) {
    return new QueueName("1", "q" + queue);
  }
}
