package io.tern.state.catalogue;

import io.tern.state.ControlCommand;
import io.tern.state.Decision;
import io.tern.state.Rejections;
import io.tern.state.limits.ControlLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueAttributes;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides pauses, and what becomes of deleted queues; called by the catalogue's machine. */
final class ControlRules {
  private ControlRules() {}

  static Decision decide(CatalogueView state, ControlCommand command) {
    QueueDefinition live = state.queue(command.queue());
    DeletedQueue kept = state.waiting().deleted(command.queue());
    return switch (command) {
      case ControlCommand.PauseQueue c when live != null -> pause(state, live, c.millis());
      case ControlCommand.DeleteAndKeep c when live != null -> keep(state, live, c.messages());
      case ControlCommand.UndeleteQueue c when kept != null -> undelete(state, kept, c.name());
      case ControlCommand.EraseQueue _ when kept != null -> erase(state, kept.definition());
      case ControlCommand _ -> Rejections.queueDoesNotExist();
    };
  }

  /** Each queue is a step of its own, so that a full outbox holds up no other. */
  static List<Decision.Step> tick(CatalogueView state) {
    return state.waiting().dueBy(state.clock().queueMillis(), ControlLimits.DUE_QUEUES).stream()
        .map(queue ->
            step(
                state,
                DeletedQueue.isDeleted(queue)
                    ? new ControlCommand.EraseQueue(queue.queue())
                    : new ControlCommand.PauseQueue(queue.queue(), 0)))
        .toList();
  }

  private static Decision.Step step(CatalogueView state, ControlCommand command) {
    return () -> decide(state, command);
  }

  /** Clients see no change of the queue's attributes, so its time of modification stays. */
  private static Decision pause(CatalogueView state, QueueDefinition queue, long millis) {
    SortedMap<String, String> attributes = new TreeMap<>(queue.attributes());
    attributes.keySet().removeAll(Set.of(QueueAttributes.PAUSED_UNTIL, QueueAttributes.RESUME_AT));
    if (millis == ControlCommand.INDEFINITELY) {
      attributes.put(QueueAttributes.PAUSED_UNTIL, Long.toString(millis));
    } else if (millis > 0) {
      attributes.put(
          QueueAttributes.PAUSED_UNTIL, Long.toString(state.clock().wallMillis() + millis));
      attributes.put(
          QueueAttributes.RESUME_AT, Long.toString(state.clock().queueMillis() + millis));
    }
    return attributes.equals(queue.attributes())
        ? Decision.reply(DefinitionChanges.confirmed(state, queue))
        : DefinitionChanges.install(
            state,
            queue.with(
                Collections.unmodifiableSortedMap(attributes),
                queue.tags(),
                queue.modifiedMillis()));
  }

  private static Decision keep(CatalogueView state, QueueDefinition queue, long messages) {
    DefinitionChanges definitions = new DefinitionChanges(state);
    definitions.rename(queue, DeletedQueue.of(queue, messages, state.clock()).definition(), null);
    definitions.retarget(queue.name(), null);
    Decision decision = definitions.decision(queue);
    if (state.waiting().deleted().size() < ControlLimits.KEPT_QUEUES
        || decision.changes().isEmpty()) {
      return decision;
    }
    // One account's deletions do not use up the chances of the others.
    Comparator<DeletedQueue> ownFirst =
        Comparator.comparing(
            each -> !each.definition().name().account().equals(queue.name().account()));
    DeletedQueue oldest =
        Collections.min(
            state.waiting().deleted(), ownFirst.thenComparingLong(DeletedQueue::eraseAtMillis));
    return decision.withSteps(
        List.of(step(state, new ControlCommand.EraseQueue(oldest.definition().queue()))));
  }

  private static Decision undelete(CatalogueView state, DeletedQueue kept, String name) {
    QueueDefinition queue = kept.restored(name, state.clock().wallMillis());
    if (state.queue(queue.name()) != null) {
      return Rejections.of(
          ErrorCode.QUEUE_NAME_EXISTS,
          "A queue with the name " + name + " exists. Undelete the queue under another name.");
    }
    if (state.queues() >= Limits.QUEUES) {
      return QueueRules.tooMany();
    }
    QueueAttributes.Outcome.Refused unfit =
        SpreadRules.refusalOfNew(
            state,
            queue.name(),
            queue.openParts().stream().map(QueuePart::partition).toList(),
            queue.attributes());
    if (unfit != null && RedriveRules.isFifo(queue)) {
      return Rejections.of(unfit.code(), unfit.detail());
    }
    DefinitionChanges definitions = new DefinitionChanges(state);
    definitions.rename(kept.definition(), queue, RedriveRules.target(state, queue));
    definitions.retarget(queue.name(), queue);
    return definitions.decision(queue);
  }

  private static Decision erase(CatalogueView state, QueueDefinition kept) {
    DefinitionChanges definitions = new DefinitionChanges(state);
    definitions.remove(kept);
    return definitions.decision(kept);
  }
}
