package io.tern.state.partition;

import io.tern.state.Arrival;
import io.tern.state.Change;
import io.tern.state.Change.AttemptRemembered;
import io.tern.state.Change.MessageHidden;
import io.tern.state.Change.MessageParked;
import io.tern.state.Change.MessageRemoved;
import io.tern.state.Change.MessagesExpired;
import io.tern.state.Command;
import io.tern.state.Command.ReceiveMessages;
import io.tern.state.Decision;
import io.tern.state.Delivery;
import io.tern.state.Effect;
import io.tern.state.Effect.MessagesReady;
import io.tern.state.MoveTarget;
import io.tern.state.Rejections;
import io.tern.state.Reply.MessagesReceived;
import io.tern.state.crossing.Crossing.ParkedMessage;
import io.tern.state.crossing.MoveReason;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueSettings;
import io.tern.state.queue.Candidate;
import io.tern.state.queue.QueueView;
import io.tern.state.queue.Touched;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which messages a receive hides and returns, and which it finds to be dead letters; made
 * by the machine for one receive.
 */
final class ReceiveRules {
  private static final Decision NOTHING = Decision.reply(new MessagesReceived(List.of()));

  private final PartitionView state;
  private final QueueView queue;
  private final long visibilityMillis;
  private final boolean keepsDeadLetters;

  /** A receive that asks for no visibility timeout only looks, so no backoff applies. */
  private final boolean onlyLooks;

  private final List<Change> changes;
  private final List<Delivery> deliveries;

  /** The FIFO groups whose first message is a dead letter that waits. */
  private Set<String> heldGroups = Set.of();

  /** Made for the first dead letter. */
  private @Nullable Parking parking;

  private ReceiveRules(PartitionView state, QueueView queue, ReceiveMessages command, int max) {
    this.state = state;
    this.queue = queue;
    this.keepsDeadLetters = command.keepsDeadLetters();
    this.onlyLooks = command.visibilityMillis() == 0;
    this.changes = new ArrayList<>(max);
    this.deliveries = new ArrayList<>(max);
    this.visibilityMillis =
        command.visibilityMillis() == Command.QUEUE_DEFAULT
            ? queue.settings().visibilityMillis()
            : command.visibilityMillis();
  }

  static Decision receive(PartitionView state, ReceiveMessages command) {
    QueueView queue = state.liveQueue(command.queue());
    if (queue == null) {
      return Rejections.queueDoesNotExist();
    }
    if (queue.settings().isPaused()) {
      return NOTHING;
    }
    boolean fifo = queue.settings().fifo();
    if (fifo && !command.attemptId().isEmpty()) {
      Decision again = AttemptRules.again(state, queue, command);
      if (again != null) {
        return again;
      }
    }
    long expiredUpTo = queue.expiredUpTo(state.retentionMillis());
    if (state.isBehindWithExpiry(queue, expiredUpTo)) {
      // Too many expired messages are in the way; ticks are removing them.
      return NOTHING;
    }
    int room = room(state, queue, expiredUpTo);
    if (room <= 0) {
      return fifo
          ? NOTHING
          : Rejections.of(ErrorCode.OVER_LIMIT, "The queue has too many in-flight messages.");
    }
    int max = Math.clamp(command.maxMessages(), 1, Limits.BATCH_ENTRIES);
    return new ReceiveRules(state, queue, command, max)
        .take(Math.min(room, max), expiredUpTo, fifo ? command.attemptId() : "");
  }

  /** How many messages may still go in flight once the expired ones are gone. */
  private static int room(PartitionView state, QueueView queue, long expiredUpTo) {
    int most =
        state.rules().hasOwnInFlightLimits()
            ? queue.settings().mostInFlight()
            : Limits.IN_FLIGHT_MESSAGES;
    int room = most - queue.inFlight();
    return room < Limits.BATCH_ENTRIES && expiredUpTo > 0
        ? room + queue.inFlightUpTo(expiredUpTo)
        : room;
  }

  private Decision take(int max, long expiredUpTo, String attemptId) {
    if (expiredUpTo > 0) {
      changes.add(new MessagesExpired(queue.queue(), expiredUpTo));
    }
    boolean allAreGivenOut =
        queue.settings().redrive() == null
            && queue.expiredArrivals(state.retentionMillis(), 1).isEmpty();
    int looked = allAreGivenOut ? max : max + Limits.DEAD_LETTERS_PER_RECEIVE;
    for (Candidate candidate : queue.candidates(expiredUpTo, looked, state.clock().queueMillis())) {
      if (deliveries.size() == max || !take(candidate)) {
        break;
      }
    }
    if (changes.isEmpty() && parking == null) {
      return NOTHING;
    }
    long now = state.clock().queueMillis();
    if (!attemptId.isEmpty() && !deliveries.isEmpty()) {
      changes.add(
          new AttemptRemembered(
              queue.queue(), attemptId, now, now + visibilityMillis, List.copyOf(deliveries)));
    }
    return new Decision(new MessagesReceived(deliveries), changes, effects());
  }

  /** Returns the message, or moves it away; false when nothing further can be taken. */
  private boolean take(Candidate candidate) {
    if (heldGroups.contains(candidate.group())) {
      return true;
    }
    Touched before = queue.touched(candidate.number());
    if (before != null && isExpired(before)) {
      changes.add(new MessageRemoved(queue.queue(), candidate.number()));
      return true;
    }
    QueueSettings.Redrive redrive = queue.settings().redrive();
    if (redrive != null && before != null && before.receivesHere() >= redrive.maxReceiveCount()) {
      return moveAway(before, redrive.target()) || passOver(before);
    }
    MessageHidden hidden = hide(candidate, before);
    changes.add(hidden);
    deliveries.add(
        new Delivery(hidden.number(), hidden.receiveCount(), hidden.firstReceivedMillis()));
    return true;
  }

  /** False if the dead letter must wait: for a later entry, or for room. */
  private boolean moveAway(Touched message, MoveTarget target) {
    if (keepsDeadLetters || parking().isFull(target.partition())) {
      hold(message);
      return false;
    }
    MessageParked parked =
        parking().reserve(queue.queue(), message.number())
            ? parking().park(queue.queue(), message.number(), target, deadLetter(message))
            : null;
    if (parked == null) {
      return false;
    }
    changes.add(parked);
    return true;
  }

  /**
   * Whether the receive may go on behind a dead letter that waits. It holds back its FIFO group.
   */
  private boolean passOver(Touched message) {
    if (!queue.settings().fifo()) {
      return true;
    }
    if (heldGroups.isEmpty()) {
      heldGroups = new TreeSet<>();
    }
    heldGroups.add(message.group());
    return state.rules().boundsMoves();
  }

  /**
   * Hides the dead letter without counting a receive, so that consumers can reach the messages
   * behind it and make room. Half of the limit of messages in flight stays for them.
   */
  private void hold(Touched message) {
    parking().hold(queue.queue());
    if (state.rules().boundsMoves() && queue.inFlight() < Limits.IN_FLIGHT_MESSAGES / 2) {
      changes.add(
          new MessageHidden(
              queue.queue(),
              message.number(),
              state.clock().queueMillis() + holdMillis(),
              message.receiveCount(),
              message.receivedAtMillis(),
              message.firstReceivedMillis(),
              message.group()));
    }
  }

  /** Disks stay full for long, and even a slow consumer must get past many dead letters. */
  private long holdMillis() {
    long moreMillis = keepsDeadLetters ? queue.inFlight() * Limits.HELD_IN_FLIGHT_MILLIS : 0;
    return Math.min(Limits.HELD_DEAD_LETTER_MILLIS + moreMillis, Limits.LONGEST_HOLD_MILLIS);
  }

  private boolean isExpired(Touched message) {
    QueueSettings settings = queue.settings();
    return !settings.fifo()
        && message.isExpiredArrival(state.retentionMillis(), settings.retentionMillis());
  }

  private ParkedMessage deadLetter(Touched message) {
    QueueSettings settings = queue.settings();
    if (settings.redrive() == null) {
      throw new IllegalStateException("A dead letter of a queue without a redrive policy");
    }
    return new ParkedMessage(
        settings.redrive().target().queue(),
        queue.queue(),
        MoveReason.DEAD_LETTER,
        "",
        new Arrival(settings.name(), message.receiveCount(), message.firstReceivedMillis()),
        parking().ageMillis(queue, message.number()));
  }

  private MessageHidden hide(Candidate candidate, @Nullable Touched before) {
    long now = state.clock().queueMillis();
    long firstReceived = before == null ? 0 : before.firstReceivedMillis();
    int receives = before == null ? 1 : before.receivesHere() + 1;
    return new MessageHidden(
        queue.queue(),
        candidate.number(),
        onlyLooks ? now : now + queue.settings().hiddenMillis(visibilityMillis, receives),
        before == null ? 1 : before.receiveCount() + 1,
        now,
        firstReceived == 0 ? state.clock().wallMillis() : firstReceived,
        candidate.group());
  }

  /** With no visibility timeout the messages stay visible for others. */
  private List<Effect> effects() {
    List<Effect> parked = parking == null ? List.of() : parking.effects();
    if (deliveries.isEmpty() || visibilityMillis > 0) {
      return parked;
    }
    List<Effect> effects = new ArrayList<>(parked);
    effects.addFirst(new MessagesReady(queue.queue(), deliveries.size()));
    return effects;
  }

  private Parking parking() {
    if (parking == null) {
      parking = new Parking(state);
    }
    return parking;
  }
}
