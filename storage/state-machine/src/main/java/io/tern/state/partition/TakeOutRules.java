package io.tern.state.partition;

import io.tern.state.Change;
import io.tern.state.Change.MessageHidden;
import io.tern.state.Change.MessageRemoved;
import io.tern.state.ChosenMessage;
import io.tern.state.ChosenMessage.Fate;
import io.tern.state.Command;
import io.tern.state.Decision;
import io.tern.state.MoveTarget;
import io.tern.state.Rejections;
import io.tern.state.Reply;
import io.tern.state.queue.MoveFilter;
import io.tern.state.queue.MoveTask;
import io.tern.state.queue.QueueView;
import io.tern.state.queue.Touched;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of the chosen messages leave their queue; called by the machine. Numbers are never
 * used again, so a command that is repeated takes nothing twice.
 */
final class TakeOutRules {
  private final PartitionView state;
  private final QueueView queue;
  private final Command.TakeOut command;
  private final Parking parking;
  private final List<Change> changes = new ArrayList<>();
  private final TreeSet<Long> taken = new TreeSet<>();

  /** From then on no message moves, because a smaller one would overtake the one that waits. */
  private boolean isEntryFull;

  private boolean isOutboxFull;

  private TakeOutRules(PartitionView state, QueueView queue, Command.TakeOut command) {
    this.state = state;
    this.command = command;
    this.queue = queue;
    this.parking = new Parking(state);
  }

  static Decision takeOut(PartitionView state, Command.TakeOut command) {
    QueueView queue = state.liveQueue(command.queue());
    if (queue == null) {
      return Rejections.queueDoesNotExist();
    }
    TakeOutRules rules = new TakeOutRules(state, queue, command);
    MoveFilter.Step step = command.step();
    return step == null
        ? rules.decision(command.messages().stream().map(rules::decide).toList())
        : rules.advance(step);
  }

  private Decision decision(List<Fate> fates) {
    return new Decision(new Reply.TakenOut(fates), changes, parking.effects());
  }

  /** A task's step ends before the first message that must wait, so that none overtakes it. */
  private Decision advance(MoveFilter.Step step) {
    MoveTask task = MoveTaskRules.find(queue, step.taskId());
    MoveFilter filter = task == null || !task.isRunning() ? null : task.filter();
    if (task == null || filter == null || filter.cursor() != step.after()) {
      return Decision.reply(new Reply.Outdated());
    }
    List<Fate> fates =
        command.messages().stream().map(this::decide).takeWhile(fate -> !mustWait(fate)).toList();
    boolean isWhole = fates.size() == command.messages().size();
    long cursor = isWhole ? step.upTo() : command.messages().get(fates.size()).number() - 1;
    long skipped =
        fates.stream().filter(fate -> fate != Fate.TAKEN && fate != Fate.GONE).count()
            + step.withoutDestination().stream().filter(number -> number <= cursor).count();
    MoveTask next =
        task.advanced(
            taken.size(),
            filter.advanced(cursor, isWhole ? step.lookedAt() : fates.size(), skipped));
    if (!step.failure().isEmpty()) {
      next = next.ended(MoveTask.Status.FAILED, step.failure());
    } else if (cursor >= task.lastNumber()) {
      next = next.ended(MoveTask.Status.COMPLETED, "");
    }
    if (!next.equals(task)) {
      changes.add(new Change.MoveTaskChanged(queue.queue(), next));
    }
    return decision(fates);
  }

  private boolean mustWait(Fate fate) {
    return switch (fate) {
      case TAKEN, GONE -> false;
      case IN_FLIGHT, DELAYED, GROUP_LOCKED -> queue.settings().fifo();
      case OUTBOX_FULL, ENTRY_FULL -> true;
    };
  }

  private Fate decide(ChosenMessage message) {
    if (taken.contains(message.number()) || isExpired(message.number())) {
      return Fate.GONE;
    }
    return switch (queue.presence(message.number(), message.group())) {
      case ABSENT -> Fate.GONE;
      case IN_FLIGHT -> command.takesInFlight() ? takeInOrder(message) : Fate.IN_FLIGHT;
      case DELAYED -> queue.settings().fifo() ? Fate.DELAYED : take(message);
      case LOCKED -> takeInOrder(message);
      case READY -> take(message);
    };
  }

  /** A message cannot move past an earlier one of its FIFO group that stays in flight. */
  private Fate takeInOrder(ChosenMessage message) {
    long held = queue.nextInFlight(message.group(), 0);
    while (taken.contains(held)) {
      held = queue.nextInFlight(message.group(), held);
    }
    if (message.target() == null || held >= message.number()) {
      return take(message);
    }
    // The earlier one may only be waiting for room.
    if (isOutboxFull && command.takesInFlight()) {
      return Fate.OUTBOX_FULL;
    }
    return isEntryFull ? Fate.ENTRY_FULL : Fate.GROUP_LOCKED;
  }

  /** What waits for the next tick to end it must not begin anew elsewhere. */
  private boolean isExpired(long number) {
    Touched message = queue.touched(number);
    return number <= queue.expiredUpTo(state.retentionMillis())
        || (message != null
            && !queue.settings().fifo()
            && message.isExpiredArrival(
                state.retentionMillis(), queue.settings().retentionMillis()));
  }

  private Fate take(ChosenMessage message) {
    long number = message.number();
    MoveTarget target = message.target();
    if (target != null && (isEntryFull || !parking.reserve(queue.queue(), number))) {
      isEntryFull = true;
      return Fate.ENTRY_FULL;
    }
    Change leaves =
        target == null ? new MessageRemoved(queue.queue(), number) : park(number, target);
    if (leaves == null) {
      isOutboxFull = true;
      return Fate.OUTBOX_FULL;
    }
    if (!message.group().isEmpty() && queue.touched(number) == null) {
      // Hidden for no time, it gets a trace with its group. Without one the index would go through
      // the groups, which may be millions, and would not look into a locked one.
      long now = state.clock().queueMillis();
      changes.add(new MessageHidden(queue.queue(), number, now, 0, now, 0, message.group()));
    }
    changes.add(leaves);
    taken.add(number);
    return Fate.TAKEN;
  }

  private @Nullable Change park(long number, MoveTarget target) {
    MoveFilter.Step step = command.step();
    return command.recordsSource()
        ? parking.setAside(queue, number, target)
        : parking.redrive(queue, number, target, step == null ? "" : step.taskId());
  }
}
