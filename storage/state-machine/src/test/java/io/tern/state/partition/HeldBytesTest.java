package io.tern.state.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import io.tern.state.Arrival;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.EntryTime;
import io.tern.state.MessageId;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.Crossing.MovedMessage;
import io.tern.state.crossing.Crossing.ParkedMessage;
import io.tern.state.crossing.MoveReason;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.index.IndexCache;
import io.tern.state.index.IndexRows;
import io.tern.state.limits.QueueSettings;
import io.tern.state.queue.Deduplication;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * What a machine and its cache say they take of memory, against the heap: never much less, for then
 * a node would fill it, and not many times more, for then it would refuse what it has room for.
 */
class HeldBytesTest {
  private static final QueueId QUEUE = new QueueId(1);
  private static final QueueName NAME = new QueueName("000000000000", "orders");
  private static final long DAY = 86_400_000;
  private static final int COUNT = 100_000;

  private final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
  private final IndexCache cache = new IndexCache(new NoRows(), () -> Long.MAX_VALUE);
  private final PartitionMachine machine =
      PartitionMachine.of(PartitionImage.EMPTY, List.of(), cache);
  private long clock = 1_000;
  private long crossings;

  @Test
  void queues() {
    measure(COUNT, i -> install(new QueueId(1 + i), false));
  }

  @Test
  void sendsOfAFifoQueue() {
    install(QUEUE, true);
    measure(5 * COUNT, i -> send("a", true));
  }

  @Test
  void groupsOfOneMessage() {
    install(QUEUE, true);
    measure(COUNT, i -> send("group-" + i, true));
  }

  @Test
  void groupsOfAStandardQueue() {
    install(QUEUE, false);
    measure(COUNT, i -> send("tenant-" + i, false));
  }

  @Test
  void delayedMessages() {
    install(QUEUE, false);
    measure(COUNT, i -> run(new Command.SendMessage(QUEUE, 900_000, "", null, Bytes.EMPTY)));
  }

  @Test
  void messagesInFlightAndReceivedBefore() {
    install(QUEUE, false);
    for (int i = 0; i < COUNT; i++) {
      send("", false);
    }
    measure(
        COUNT / 10,
        i -> {
          run(new Command.ReceiveMessages(QUEUE, 10, 30_000, ""));
          if (i % 1_000 == 999) {
            advance(clock + 1_000);
          }
        });
  }

  @Test
  void messagesInFlightOfAFifoQueue() {
    install(QUEUE, true);
    for (int i = 0; i < 20_000; i++) {
      send("group-" + i, true);
    }
    measure(2_000, i -> run(new Command.ReceiveMessages(QUEUE, 10, 30_000, "")));
  }

  @Test
  void deadLetters() {
    install(QUEUE, false);
    measure(
        COUNT,
        i -> {
          // As they are decoded: each with a name of its own.
          QueueName source = new QueueName("000000000000", new String("orders-of-yesterday"));
          ParkedMessage parked =
              new ParkedMessage(
                  QUEUE,
                  new QueueId(7),
                  MoveReason.DEAD_LETTER,
                  "",
                  new Arrival(source, 3, clock),
                  5_000);
          deliver(new MovedMessage(parked, clock, "", Bytes.EMPTY));
        });
  }

  /** Between messages of a tenant, each of the others is an interval by itself. */
  @Test
  void intervalsOfOneMessage() {
    install(QUEUE, false);
    measure(
        COUNT,
        i -> {
          send("", false);
          send("tenant", false);
        });
  }

  @Test
  void whatIsGoneIsNotCounted() {
    install(QUEUE, true);
    long before = held();
    for (int i = 0; i < 10_000; i++) {
      send("group-" + i % 100, true);
    }
    assertThat(held()).isGreaterThan(before + 10_000L * 56);
    run(new Command.PurgeQueue(QUEUE, 0));
    assertThat(held()).isBetween(before, before + 1_000);
    deliver(new Crossing.RemoveQueue(QUEUE));
    assertThat(held()).isEqualTo(PartitionMachine.empty().heldBytes());
  }

  /** Counts what the steps leave behind, on the heap and by the machine itself. */
  private void measure(int steps, IntConsumer step) {
    long usedBefore = usedBytes();
    long heldBefore = held();
    for (int i = 0; i < steps; i++) {
      step.accept(i);
    }
    machine.takeChangedGauges();
    long held = held() - heldBefore;
    long used = usedBytes() - usedBefore;
    assertThat((double) held).isBetween(0.9 * used, 2.5 * used);
    assertThat(PartitionMachine.of(machine.image()).heldBytes())
        .as("after a start")
        .isCloseTo(machine.heldBytes(), withPercentage(25));
  }

  private long held() {
    return machine.heldBytes() + cache.bytes();
  }

  /** Takes no heap. The cache has room for everything, and so never reads a page back. */
  private record NoRows() implements IndexRows {
    @Override
    public byte @Nullable [] get(byte[] key) {
      return null;
    }

    @Override
    public List<byte[]> scan(byte[] from, byte[] end, int limit, boolean isDescending) {
      return List.of();
    }

    @Override
    public void put(byte[] key, byte[] value) {}

    @Override
    public void delete(byte[] key) {}

    @Override
    public void deleteRange(byte[] from, byte[] end) {}
  }

  private void install(QueueId queue, boolean fifo) {
    deliver(
        new Crossing.InstallQueue(
            queue, 1, new QueueSettings(NAME, 30_000, 0, 4 * DAY, fifo, null)));
  }

  private void deliver(Crossing crossing) {
    crossings++;
    run(
        new Command.AcceptDeliveries(
            PartitionId.CATALOGUE, crossings - 1, List.of(new OutboxEntry(crossings, crossing))));
  }

  private void send(String group, boolean fifo) {
    Deduplication key =
        fifo ? new Deduplication(random.nextLong(), random.nextLong(), new MessageId(1, 2)) : null;
    run(new Command.SendMessage(QUEUE, Command.QUEUE_DEFAULT, group, key, Bytes.EMPTY));
  }

  private void run(Command command) {
    for (Change change : machine.decide(command, EntryTime.ZERO).changes()) {
      machine.evolve(change);
    }
  }

  private void advance(long queueMillis) {
    clock = queueMillis;
    for (Change change : machine.advance(new EntryTime(queueMillis, queueMillis))) {
      machine.evolve(change);
    }
  }

  private static long usedBytes() {
    // The serial collector leaves some garbage in place, except in every fourth run.
    for (int i = 0; i < 4; i++) {
      System.gc();
    }
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
