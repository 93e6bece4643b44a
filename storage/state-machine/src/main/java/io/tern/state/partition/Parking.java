package io.tern.state.partition;

import io.tern.state.Arrival;
import io.tern.state.Change.MessageParked;
import io.tern.state.Change.OutboxAppended;
import io.tern.state.Effect;
import io.tern.state.Effect.OutboxGrew;
import io.tern.state.MoveTarget;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.Crossing.ParkedMessage;
import io.tern.state.crossing.MoveReason;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueView;
import io.tern.state.queue.Touched;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives what leaves the partition the next numbers of the outboxes; made for one decision, of which
 * a later entry must see what an earlier one took.
 */
final class Parking {
  private final PartitionView state;
  private final TreeMap<PartitionId, Integer> parked = new TreeMap<>();
  private long reservedBytes;
  private long parkedBytes;
  private @Nullable QueueId held;

  Parking(PartitionView state) {
    this.state = state;
  }

  /** How old a message is that leaves its queue. In old logs, the wall clock tells that later. */
  long ageMillis(QueueView queue, long number) {
    return state.rules().keepsMessagesInTransit()
        ? Math.max(0, state.retentionMillis() - queue.sentAtMillis(number))
        : ParkedMessage.UNKNOWN_AGE;
  }

  /**
   * Whether the outbox takes what another one gives and must go on or back. Two full ones that
   * waited for each other would wait for ever, and so would one from a partition to itself.
   */
  boolean takesOnward(PartitionId destination) {
    return state.rules().keepsMessagesInTransit()
        ? !state.crossing().isOverfull(destination)
        : !state.crossing().isFull(destination);
  }

  /**
   * Counts the message against what one entry may move; false if it must wait for a later entry.
   * Moving copies its body, although the command is tiny.
   */
  boolean reserve(QueueId queue, long number) {
    if (!state.rules().boundsMoves()) {
      return true;
    }
    long bytes = reservedBytes + state.sizes().bytesAtMost(queue, number);
    if (state.movedBytes() + bytes > Limits.ENTRY_MOVED_BYTES) {
      return false;
    }
    reservedBytes = bytes;
    return true;
  }

  /** Whether the outbox for that partition takes no more messages from queues. */
  boolean isFull(PartitionId destination) {
    return state.crossing().isFull(destination)
        || (state.crossing().parkedBytes(destination) + parkedBytes
                >= Limits.OUTBOX_LEAST_MOVED_BYTES
            && state.crossing().parkedBytes() + parkedBytes >= Limits.OUTBOX_MOVED_BYTES);
  }

  /** Tells the leader that a message of the queue must wait for room. */
  void hold(QueueId queue) {
    held = queue;
  }

  /** The fact that the message waits in the outbox, or null when that is full. */
  @Nullable MessageParked park(
      QueueId queue, long number, MoveTarget target, ParkedMessage crossing) {
    PartitionId destination = target.partition();
    if (isFull(destination)) {
      hold(queue);
      return null;
    }
    long bytes = state.rules().boundsMoves() ? state.sizes().bytesAtMost(queue, number) : 0;
    parkedBytes += bytes;
    return new MessageParked(
        queue, number, destination, next(destination), crossing.withBytes(bytes));
  }

  /**
   * The same for a message that will be a new one where it goes. It takes its past along, in case
   * it comes back.
   *
   * @param taskId empty when no task moves it
   */
  @Nullable MessageParked redrive(QueueView queue, long number, MoveTarget target, String taskId) {
    Touched message = queue.touched(number);
    Arrival before = message == null ? null : message.arrival();
    return move(
        queue,
        number,
        target,
        target.isDeliveryQueue() ? MoveReason.REDELIVERY : MoveReason.REDRIVE,
        taskId,
        before == null ? null : before.deadLetterSource());
  }

  /** The same for a message that somebody moves to a dead-letter queue. */
  @Nullable MessageParked setAside(QueueView queue, long number, MoveTarget target) {
    return move(queue, number, target, MoveReason.SET_ASIDE, "", queue.settings().name());
  }

  private @Nullable MessageParked move(
      QueueView queue,
      long number,
      MoveTarget target,
      MoveReason reason,
      String taskId,
      @Nullable QueueName source) {
    Touched message = queue.touched(number);
    Arrival past =
        new Arrival(
            source,
            message == null ? 0 : message.receiveCount(),
            message == null ? 0 : message.firstReceivedMillis());
    ParkedMessage crossing =
        new ParkedMessage(
            target.queue(), queue.queue(), reason, taskId, past, ageMillis(queue, number));
    return park(queue.queue(), number, target, crossing);
  }

  /** The fact that the crossing waits in the outbox; the caller says whether it may be full. */
  OutboxAppended append(PartitionId destination, Crossing crossing) {
    return new OutboxAppended(destination, next(destination), crossing);
  }

  private long next(PartitionId destination) {
    int before = parked.merge(destination, 1, Integer::sum) - 1;
    return state.crossing().nextNumber(destination) + before;
  }

  /** What the leader and its relay should know. */
  List<Effect> effects() {
    List<Effect> effects = new ArrayList<>(parked.size());
    for (PartitionId destination : parked.keySet()) {
      effects.add(new OutboxGrew(destination));
    }
    if (held != null) {
      effects.add(new Effect.MoveHeld(held));
    }
    return effects;
  }
}
