package io.tern.state.catalogue;

import io.tern.state.Change;
import io.tern.state.Change.OutboxAppended;
import io.tern.state.Change.QueueDefined;
import io.tern.state.Change.QueueUndefined;
import io.tern.state.Decision;
import io.tern.state.Effect;
import io.tern.state.Effect.OutboxGrew;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import io.tern.state.Rejections;
import io.tern.state.Reply;
import io.tern.state.Reply.DefinitionTaken;
import io.tern.state.Reply.HandedOver;
import io.tern.state.crossing.Crossing;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.QueueSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one command changes of definitions, and what of it goes to partitions; made by {@link
 * QueueRules}. A queue that appears or goes changes the settings of those whose dead letters go to
 * it.
 */
final class DefinitionChanges {
  private final CatalogueView state;
  private final List<Change> changes = new ArrayList<>();
  private final TreeMap<PartitionId, Long> lastNumbers = new TreeMap<>();
  private List<HandedOver> own = List.of();

  DefinitionChanges(CatalogueView state) {
    this.state = state;
  }

  void define(QueueDefinition queue, @Nullable QueueDefinition target) {
    own = install(queue, target);
  }

  /** Defines the next version of a queue, and hands its settings to all its parts. */
  static Decision install(CatalogueView state, QueueDefinition next) {
    DefinitionChanges definitions = new DefinitionChanges(state);
    definitions.define(next, RedriveRules.target(state, next));
    return definitions.decision(next);
  }

  /** The queue gives up its name, and keeps its messages under another. */
  void rename(QueueDefinition queue, QueueDefinition next, @Nullable QueueDefinition target) {
    changes.add(new QueueUndefined(queue.queue(), queue.name(), state.clock().queueMillis()));
    define(next, target);
  }

  /** The queue's partitions need not hear of it. */
  void defineWithSameSettings(QueueDefinition queue) {
    changes.add(new QueueDefined(queue));
  }

  void remove(QueueDefinition queue) {
    changes.add(new QueueUndefined(queue.queue(), queue.name(), state.clock().queueMillis()));
    own = new ArrayList<>();
    for (int part = 0; part < queue.partitions().size(); part++) {
      own.add(hand(queue.part(part), new Crossing.RemoveQueue(queue.queue().part(part))));
    }
    retarget(queue.name(), null);
  }

  /** Tells the queues whose dead letters go to that name what is there now. */
  void retarget(QueueName name, @Nullable QueueDefinition target) {
    for (QueueDefinition source : state.sources(name)) {
      if (source.name().equals(name)) {
        continue;
      }
      install(source.with(source.attributes(), source.tags(), source.modifiedMillis()), target);
    }
  }

  /** Every part is a queue to its partition. */
  private List<HandedOver> install(QueueDefinition queue, @Nullable QueueDefinition target) {
    changes.add(new QueueDefined(queue));
    List<HandedOver> handed = new ArrayList<>();
    for (int index = 0; index < queue.partitions().size(); index++) {
      handed.add(hand(queue.part(index), installation(state, queue, index, target)));
    }
    return handed;
  }

  static Crossing installation(
      CatalogueView state, QueueDefinition queue, int part, @Nullable QueueDefinition target) {
    QueueSettings settings = RedriveRules.settings(state, queue, part, target);
    return new Crossing.InstallQueue(queue.part(part).queue(), queue.version(), settings);
  }

  /** All of it, or a refusal when an outbox has no room. */
  Decision decision(QueueDefinition queue) {
    return decision(taken(queue, own));
  }

  Decision decision(Reply reply) {
    List<Effect> effects = new ArrayList<>();
    for (PartitionId partition : lastNumbers.keySet()) {
      if (state.crossing().isFull(partition)) {
        return Rejections.of(
            ErrorCode.REQUEST_THROTTLED,
            "Too many changes are waiting for the queue's partition. Please try again.");
      }
      effects.add(new OutboxGrew(partition));
    }
    return new Decision(reply, changes, effects);
  }

  /** The definition stands as asked; it may still be on its way to its partitions. */
  static DefinitionTaken confirmed(CatalogueView state, QueueDefinition queue) {
    List<HandedOver> waiting = new ArrayList<>();
    for (int index = 0; index < queue.partitions().size(); index++) {
      QueuePart part = queue.part(index);
      waiting.add(
          new HandedOver(
              part.partition(), state.crossing().waitingFor(part.partition(), part.queue())));
    }
    return taken(queue, waiting);
  }

  private static DefinitionTaken taken(QueueDefinition queue, List<HandedOver> parts) {
    return new DefinitionTaken(
        queue.queue(),
        queue.partition(),
        parts.getFirst().outboxNumber(),
        List.copyOf(parts.subList(1, parts.size())));
  }

  private HandedOver hand(QueuePart part, Crossing crossing) {
    PartitionId partition = part.partition();
    long number =
        lastNumbers.merge(partition, state.crossing().nextNumber(partition), (last, _) -> last + 1);
    changes.add(new OutboxAppended(partition, number, crossing));
    return new HandedOver(partition, number);
  }
}
