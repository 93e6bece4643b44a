package io.tern.node.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.StoredMessage;
import io.tern.node.config.WallClock;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Decision;
import io.tern.state.Delivery;
import io.tern.state.EntryTime;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.limits.QueueSettings;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.queue.QueueGauge;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fair queue stays fair when it is spread: the real rules in each part, in simulated time. */
class SpreadFairnessTest {
  private static final QueueId QUEUE = new QueueId(7);
  private static final QueueName NAME = new QueueName("000000000000", "orders");
  private static final String NOISY = "noisy";
  private static final int CONSUMERS = 6;
  private static final int STEP_MILLIS = 40;
  private static final int STEPS = 500;

  /** By then each part has found the noisy tenant out. */
  private static final int WARM_STEPS = 150;

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final List<PartitionMachine> machines = new ArrayList<>();
  private final Map<Place, StoredMessage> waiting = new HashMap<>();
  private long millis = 1_000_000;

  private final WallClock clock =
      new WallClock() {
        @Override
        public long wallMillis() {
          return millis;
        }

        @Override
        public long monotonicNanos() {
          return millis * 1_000_000;
        }
      };

  private record Place(QueueId part, long number) {}

  @AfterEach
  void stopTimer() {
    timer.shutdownNow();
  }

  /** In each step, two quiet messages are sent, and one consumer takes its next ten. */
  @ParameterizedTest
  @CsvSource({
    "2, 1, 0",
    "2, 2, 20000",
    "3, 1, 20000",
    "3, 3, 0",
    "3, 3, 20000",
    "8, 1, 0",
    "8, 8, 20000"
  })
  void quietMessagesDoNotWaitAndTheNoisyOnesFlow(int parts, int noisyParts, long waitMillis) {
    QueueDefinition queue = install(parts);
    for (int i = 0; i < STEPS * 10 * noisyParts; i++) {
      send(i % noisyParts, NOISY);
    }
    int backlog = waiting.size();
    millis += 60_000;
    SpreadPolls polls = new SpreadPolls(new Parts(), timer, clock);
    Deque<ReceivedMessages.Messages> held = new ArrayDeque<>();
    Random random = new Random(parts);

    for (int step = 0; step < STEPS; step++) {
      millis += STEP_MILLIS;
      for (int i = 0; i < 2 && step >= WARM_STEPS; i++) {
        send(random.nextInt(parts), "tenant-" + random.nextInt(50));
      }
      if (held.size() == CONSUMERS) {
        delete(held.removeFirst());
      }
      ReceiveRequest request = new ReceiveRequest(QUEUE, 10, 30_000, waitMillis, "");
      held.add((ReceivedMessages.Messages) polls.receive(queue, request).join());

      assertThat(waiting.values().stream().filter(each -> !each.group().equals(NOISY)))
          .allMatch(each -> millis - each.sentMillis() <= 2_000, "has waited two seconds at most");
    }
    assertThat(backlog - waiting.size()).isGreaterThan(STEPS * 10 / 3);
  }

  private QueueDefinition install(int parts) {
    QueueSettings settings = new QueueSettings(NAME, 30_000, 0, 86_400_000, false, null);
    for (int part = 0; part < parts; part++) {
      machines.add(PartitionMachine.empty());
      Crossing install = new Crossing.InstallQueue(QUEUE.part(part), 1, settings);
      var _ =
          run(
              QUEUE.part(part),
              new Command.AcceptDeliveries(
                  PartitionId.CATALOGUE, 0, List.of(new OutboxEntry(1, install))));
    }
    List<PartitionId> partitions =
        IntStream.rangeClosed(1, parts).mapToObj(PartitionId::new).toList();
    return new QueueDefinition(
        QUEUE,
        NAME,
        1,
        partitions,
        new TreeMap<>(Map.of(QueueAttributes.PARTITIONS, Integer.toString(parts))),
        Collections.emptySortedMap(),
        0,
        0);
  }

  private void send(int index, String tenant) {
    QueueId part = QUEUE.part(index);
    long number = Objects.requireNonNull(machines.get(index).queue(part)).nextNumber();
    var _ = run(part, new Command.SendMessage(part, 0, tenant, null, Bytes.EMPTY));
    waiting.put(
        new Place(part, number), new StoredMessage(number, millis, tenant, null, Bytes.EMPTY));
  }

  private void delete(ReceivedMessages.Messages batch) {
    for (ReceivedMessages.Message message : batch.messages()) {
      var _ =
          run(
              batch.part(),
              new Command.DeleteMessage(batch.part(), message.delivery().number(), 1));
    }
  }

  private Reply run(QueueId part, Command command) {
    PartitionMachine machine = machines.get(part.partIndex());
    EntryTime time = new EntryTime(millis, millis);
    machine.advance(time).forEach(machine::evolve);
    Decision decision = machine.decide(command, time);
    decision.changes().forEach(machine::evolve);
    return decision.reply();
  }

  private QueueGauge gauge(QueueId part) {
    return Objects.requireNonNull(machines.get(part.partIndex()).gauge(part));
  }

  /** Leaders that answer at once. */
  private final class Parts implements SpreadPolls.Leaders {
    @Override
    public CompletableFuture<ReceivedMessages> receive(
        PartitionId partition, ReceiveRequest request) {
      QueueId part = request.queue();
      Reply reply = run(part, new Command.ReceiveMessages(part, 10, 30_000, ""));
      List<ReceivedMessages.Message> messages = new ArrayList<>();
      for (Delivery delivery : ((Reply.MessagesReceived) reply).deliveries()) {
        StoredMessage stored = waiting.remove(new Place(part, delivery.number()));
        messages.add(new ReceivedMessages.Message(delivery, Objects.requireNonNull(stored)));
      }
      return CompletableFuture.completedFuture(
          new ReceivedMessages.Messages(part, messages, gauge(part).onlyNoisyWait()));
    }

    @Override
    public CompletableFuture<Boolean> look(PartitionId partition, QueueId part, long waitMillis) {
      return gauge(part).receivable() > 0
          ? CompletableFuture.completedFuture(true)
          : new CompletableFuture<>();
    }

    @Override
    public boolean isOutdated(QueueDefinition queue) {
      return false;
    }

    @Override
    public void giveBack(PartitionId partition, ReceivedMessages.Messages messages) {
      throw new AssertionError("No consumer leaves.");
    }
  }
}
