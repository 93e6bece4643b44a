package io.tern.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.simulator.Client.Acknowledged;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.QueueSettings;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.queue.QueueGauge;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/** The checks that only the end of a simulation allows, when all is healed and quiet. */
final class EndChecks {

  /** How long a move task may go on with what it found. */
  private static final int QUIET_ROUNDS = 120;

  /** Dead letters go on through several queues. */
  private static final int DRAINS = 6;

  private final Agenda agenda;
  private final int pace;
  private final History history;
  private final Acknowledged acknowledged;
  private final TreeMap<PartitionId, CheckedPartition> partitions = new TreeMap<>();

  EndChecks(
      List<? extends CheckedPartition> partitions,
      Agenda agenda,
      int pace,
      History history,
      Acknowledged acknowledged) {
    this.agenda = agenda;
    this.pace = pace;
    this.history = history;
    this.acknowledged = acknowledged;
    partitions.forEach(partition -> this.partitions.put(partition.id(), partition));
  }

  void run() {
    for (int round = 0; round < QUIET_ROUNDS && !repairs().isEmpty(); round++) {
      repairs().forEach(repair -> get(PartitionId.CATALOGUE).ask(repair, _ -> {}));
      agenda.runUntil(agenda.nowMillis() + 1_000L * pace);
    }
    for (int round = 0; round < QUIET_ROUNDS && !isQuiet(); round++) {
      agenda.runUntil(agenda.nowMillis() + 1_000L * pace);
    }
    partitions.values().forEach(CheckedPartition::settle);
    checkReplicas();
    checkAcknowledgements();
    checkDefinitions();
    history.assertEachInOnePlace();
    assertThat(idleWithMessages()).as("idle parts with messages that nobody receives").isEmpty();
    checkCounts();
    checkRows();
    drain();
  }

  private List<Command> repairs() {
    return catalogue().image().queues().stream().flatMap(OnCall::repairs).toList();
  }

  void checkReplicas() {
    for (CheckedPartition partition : partitions.values()) {
      for (SimulatedReplica replica : partition.replicas()) {
        assertThat(replica.applied()).isEqualTo(partition.entries());
        assertThat(replica.up().image())
            .as("replicas of %s differ at the end", partition.id())
            .isEqualTo(partition.replicas().getFirst().up().image());
      }
    }
  }

  private void checkAcknowledgements() {
    for (Acknowledged.Sent sent : acknowledged.sent) {
      history.assertAccepted(sent.queue(), sent.number(), sent.content());
    }
    for (Client.Known known : acknowledged.queues) {
      assertThat(history.wasDefined(known.queue())).as("acknowledged queue is unknown").isTrue();
    }
  }

  /** What the catalogue defines is what the partitions hold, and nothing is on its way. */
  private void checkDefinitions() {
    TreeMap<QueueId, Long> defined = new TreeMap<>();
    parts().forEach(part -> defined.put(part.queue(), history.layouts().version(part.queue())));
    assertThat(List.copyOf(defined.keySet())).isEqualTo(history.queuesDefined());
    TreeMap<QueueId, Long> held = new TreeMap<>();
    for (CheckedPartition partition : partitions.values()) {
      if (partition.replicas().getFirst().up().image() instanceof PartitionImage image) {
        image.queues().forEach(queue -> held.put(queue.queue(), queue.version()));
        image.queues().forEach(queue -> checkDeadLetterTarget(queue.settings()));
      }
    }
    assertThat(held).as("queues installed").isEqualTo(defined);
    checkQuiet();
  }

  /** Dead letters follow their queue when it moves. */
  private void checkDeadLetterTarget(QueueSettings settings) {
    if (settings.redrive() != null) {
      assertThat(parts(QueueDefinition::openParts))
          .as("open parts, for the dead letters of %s", settings)
          .extracting(QueuePart::queue)
          .contains(settings.redrive().target().queue());
    }
  }

  private List<QueuePart> idleWithMessages() {
    List<QueuePart> active = parts(QueueDefinition::activeParts);
    return parts().stream()
        .filter(part -> !active.contains(part) && !history.alive(part.queue()).isEmpty())
        .toList();
  }

  private boolean isQuiet() {
    for (CheckedPartition partition : partitions.values()) {
      SimulatedReplica leader = partition.leader();
      boolean busy =
          leader == null
              || !leader.up().waitingDestinations().isEmpty()
              || (leader.up() instanceof PartitionMachine data
                  && !data.runningMoveTasks().isEmpty());
      if (busy) {
        return false;
      }
    }
    return idleWithMessages().isEmpty();
  }

  void checkQuiet() {
    for (CheckedPartition partition : partitions.values()) {
      ReplicatedMachine machine = partition.replicas().getFirst().up();
      assertThat(machine.waitingDestinations()).as("outboxes that are not empty").isEmpty();
      if (machine instanceof PartitionMachine data) {
        assertThat(data.runningMoveTasks()).as("tasks that do not end").isEmpty();
      }
    }
  }

  /** Each replica's disk holds the messages that are alive and nothing else. */
  private void checkRows() {
    TreeMap<PartitionId, Integer> alive = new TreeMap<>();
    for (QueuePart part : parts()) {
      List<Tracked> messages = history.alive(part.queue());
      alive.merge(part.partition(), messages.size(), Integer::sum);
      for (SimulatedReplica replica : get(part.partition()).replicas()) {
        for (Tracked message : messages) {
          assertThat(replica.rows().content(part.queue(), message.number))
              .as("the body of a message")
              .isEqualTo(message.content);
        }
      }
    }
    for (CheckedPartition partition : partitions.values()) {
      for (SimulatedReplica replica : partition.replicas()) {
        assertThat(replica.rows().messages())
            .as("rows")
            .isEqualTo(alive.getOrDefault(partition.id(), 0));
        assertThat(replica.rows().parked()).as("rows in outboxes").isZero();
      }
    }
  }

  private void checkCounts() {
    for (QueuePart part : parts()) {
      QueueGauge gauge = machine(part.partition()).gauge(part.queue());
      assertThat(gauge).isNotNull();
      if (gauge != null) {
        long now = history.clock(part.partition());
        List<Tracked> alive = history.alive(part.queue());
        long visible = alive.stream().filter(m -> !m.isHidden(now)).count();
        long delayed = alive.stream().filter(m -> m.isDelayed(now)).count();
        assertThat(gauge.visible()).as("visible").isEqualTo(visible);
        assertThat(gauge.delayed()).as("delayed").isEqualTo(delayed);
        assertThat(gauge.inFlight()).as("in flight").isEqualTo(alive.size() - visible - delayed);
      }
    }
  }

  /** Whoever waits long enough receives every message that must still be there. */
  private void drain() {
    agenda.runUntil(agenda.nowMillis() + 15_000);
    List<QueuePart> queues = parts();
    for (int round = 0; round < DRAINS && isAnythingAlive(queues); round++) {
      parts(QueueDefinition::activeParts).forEach(this::drain);
      agenda.runUntil(agenda.nowMillis() + 2_000L * pace);
    }
    assertThat(isAnythingAlive(queues)).as("messages never received").isFalse();
    history.assertEachInOnePlace();
  }

  private boolean isAnythingAlive(List<QueuePart> queues) {
    return queues.stream().anyMatch(queue -> !history.alive(queue.queue()).isEmpty());
  }

  private void drain(QueuePart part) {
    CheckedPartition partition = get(part.partition());
    boolean[] empty = {false};
    for (int round = 0; round < 1_000 && !empty[0]; round++) {
      partition.ask(
          new Command.ReceiveMessages(part.queue(), 10, 30_000, ""),
          reply -> empty[0] = deleteAll(partition, part.queue(), reply));
      agenda.runUntil(agenda.nowMillis() + 20);
    }
  }

  private static boolean deleteAll(CheckedPartition partition, QueueId queue, Reply reply) {
    if (!(reply instanceof Reply.MessagesReceived received)) {
      return false;
    }
    received
        .deliveries()
        .forEach(d ->
            partition.ask(new Command.DeleteMessage(queue, d.number(), d.receiveCount()), _ -> {}));
    return received.deliveries().isEmpty();
  }

  /** Every part of every queue. */
  private List<QueuePart> parts() {
    return parts(QueueDefinition::allParts);
  }

  private List<QueuePart> parts(Function<QueueDefinition, List<QueuePart>> ofQueue) {
    return catalogue().image().queues().stream().map(ofQueue).flatMap(List::stream).toList();
  }

  private CatalogueMachine catalogue() {
    return (CatalogueMachine) get(PartitionId.CATALOGUE).replicas().getFirst().up();
  }

  private PartitionMachine machine(PartitionId partition) {
    return (PartitionMachine) get(partition).replicas().getFirst().up();
  }

  private CheckedPartition get(PartitionId id) {
    CheckedPartition found = partitions.get(id);
    if (found == null) {
      throw new IllegalArgumentException("No such partition: " + id);
    }
    return found;
  }
}
