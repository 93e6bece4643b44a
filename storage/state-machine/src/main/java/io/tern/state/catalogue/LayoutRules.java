package io.tern.state.catalogue;

import io.tern.state.Change.QueueDefined;
import io.tern.state.Decision;
import io.tern.state.LayoutCommand;
import io.tern.state.LayoutCommand.MoveQueue;
import io.tern.state.LayoutCommand.PinQueue;
import io.tern.state.LayoutCommand.ReportPart;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.Rejections;
import io.tern.state.Reply;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a standard queue moves; called by the catalogue's machine.
 *
 * <p>A move has three steps: the new parts are installed, receivers learn of them, and then senders
 * change to them. The queue works after each step, so a move that nobody finishes needs no repair.
 */
final class LayoutRules {

  private LayoutRules() {}

  static Decision decide(CatalogueView state, LayoutCommand command) {
    return switch (command) {
      case MoveQueue move -> ofStandard(state, move.queue(), queue -> move(state, queue, move));
      case PinQueue pin ->
          ofStandard(
              state, pin.queue(), queue -> define(queue, queue.layout().pinned(pin.isPinned())));
      case ReportPart report ->
          ofStandard(state, report.part().whole(), queue -> report(queue, report));
    };
  }

  private static Decision ofStandard(
      CatalogueView state, QueueId id, Function<QueueDefinition, Decision> rule) {
    QueueDefinition queue = state.queue(id);
    if (queue == null) {
      return Rejections.queueDoesNotExist();
    }
    return RedriveRules.isFifo(queue)
        ? refused("A FIFO queue stays in the partitions where it was created.")
        : rule.apply(queue);
  }

  private static Decision move(CatalogueView state, QueueDefinition queue, MoveQueue command) {
    if (queue.layout().isPinned() && !command.isByOperator()) {
      return Decision.reply(new Reply.Outdated());
    }
    TreeSet<PartitionId> wanted = new TreeSet<>(command.partitions());
    List<PartitionId> further =
        wanted.stream().filter(each -> !queue.partitions().contains(each)).toList();
    String refusal = refusal(state, queue, wanted, further);
    if (refusal != null) {
      return refused(refusal);
    }
    QueueLayout layout = queue.layout().pinned(command.isByOperator());
    if (!further.isEmpty()) {
      QueueDefinition next = queue.with(layout).over(further);
      DefinitionChanges definitions = new DefinitionChanges(state);
      definitions.define(next, RedriveRules.target(state, next));
      return definitions.decision(next);
    }
    List<QueuePart> idle =
        queue.allParts().stream()
            .filter(part -> wanted.contains(part.partition()))
            .filter(part -> queue.state(part) == PartState.IDLE)
            .toList();
    return idle.isEmpty()
        ? open(state, queue, wanted, command)
        : showToReceivers(state, queue, layout, idle);
  }

  private static @Nullable String refusal(
      CatalogueView state,
      QueueDefinition queue,
      Set<PartitionId> wanted,
      List<PartitionId> further) {
    List<PartitionId> existing =
        DataPartitions.existing(state.membership(), state.dataPartitions());
    for (PartitionId partition : wanted) {
      if (!existing.contains(partition)) {
        return "The cluster has no data partition %d. Choose from 1 to %d."
            .formatted(partition.number(), existing.size());
      }
    }
    if (wanted.size() < queue.declaredParts()) {
      return "The number of different partitions must be at least %d."
          .formatted(queue.declaredParts());
    }
    return queue.partitions().size() + further.size() > ClusterLimits.QUEUE_PARTITIONS
        ? "A queue can use at most %d different partitions in its life."
            .formatted(ClusterLimits.QUEUE_PARTITIONS)
        : null;
  }

  /** Receivers must know a part before it gets messages, and only when its partition holds it. */
  private static Decision showToReceivers(
      CatalogueView state, QueueDefinition queue, QueueLayout layout, List<QueuePart> idle) {
    Reply unfinished = DefinitionChanges.confirmed(state, queue);
    List<PartState> states = new ArrayList<>(layout.states());
    for (QueuePart part : idle) {
      if (state.crossing().waitingFor(part.partition(), part.queue()) > 0) {
        return Decision.reply(unfinished);
      }
      states.set(part.queue().partIndex(), PartState.CLOSED);
    }
    return Decision.of(unfinished, List.of(new QueueDefined(queue.with(layout.with(states)))));
  }

  private static Decision open(
      CatalogueView state, QueueDefinition queue, Set<PartitionId> wanted, MoveQueue command) {
    List<PartState> states = new ArrayList<>();
    for (QueuePart part : queue.allParts()) {
      PartState unwanted = queue.state(part) == PartState.IDLE ? PartState.IDLE : PartState.CLOSED;
      states.add(wanted.contains(part.partition()) ? PartState.OPEN : unwanted);
    }
    if (states.equals(queue.layout().states())) {
      return define(queue, queue.layout().pinned(command.isByOperator()));
    }
    QueueDefinition next =
        queue.with(
            new QueueLayout(
                states, command.isByOperator(), command.reason(), state.clock().wallMillis()));
    DefinitionChanges definitions = new DefinitionChanges(state);
    if (queue.equals(RedriveRules.target(state, queue))) {
      // It is its own dead-letter queue, so its settings name the open parts.
      definitions.define(next, next);
    } else {
      definitions.defineWithSameSettings(next);
    }
    definitions.retarget(next.name(), next);
    return definitions.decision(new Reply.Done());
  }

  /** Opens further parts of a queue that has moved, until it has as many as it declares. */
  static QueueDefinition withDeclaredParts(QueueDefinition queue) {
    int missing = queue.declaredParts() - queue.openParts().size();
    if (missing <= 0) {
      return queue;
    }
    List<PartState> states = new ArrayList<>(queue.layout().states());
    queue.allParts().stream()
        .filter(part -> queue.state(part) != PartState.OPEN)
        .limit(missing)
        .forEach(part -> states.set(part.queue().partIndex(), PartState.OPEN));
    return queue.with(queue.layout().with(states));
  }

  /** A report may be late. That is harmless, because the leader corrects it with its next one. */
  private static Decision report(QueueDefinition queue, ReportPart command) {
    List<PartState> states = new ArrayList<>(queue.layout().states());
    int index = command.part().partIndex();
    if (index < states.size() && states.get(index) != PartState.OPEN) {
      states.set(index, command.isEmpty() ? PartState.IDLE : PartState.CLOSED);
    }
    return define(queue, queue.layout().with(states));
  }

  private static Decision define(QueueDefinition queue, QueueLayout layout) {
    return layout.equals(queue.layout())
        ? Decision.reply(new Reply.Done())
        : Decision.done(List.of(new QueueDefined(queue.with(layout))));
  }

  private static Decision refused(String reason) {
    return Rejections.of(ErrorCode.INVALID_PARAMETER_VALUE, reason);
  }
}
