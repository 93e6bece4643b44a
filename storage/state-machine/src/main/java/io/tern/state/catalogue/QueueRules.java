package io.tern.state.catalogue;

import io.tern.state.CatalogueImage.Deletion;
import io.tern.state.Change.QueueDefined;
import io.tern.state.Command.CreateQueue;
import io.tern.state.Command.DeleteQueue;
import io.tern.state.Command.ReplacePolicy;
import io.tern.state.Command.SetQueueAttributes;
import io.tern.state.Command.TagQueue;
import io.tern.state.Command.UntagQueue;
import io.tern.state.Decision;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.Rejections;
import io.tern.state.Reply;
import io.tern.state.Reply.DefinitionTaken;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.limits.QueueAttributes.Outcome.Accepted;
import io.tern.state.limits.QueueAttributes.Outcome.Refused;
import io.tern.state.limits.RetryBackoff;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Decides what becomes of definitions of queues; called by the catalogue's machine. */
final class QueueRules {
  private QueueRules() {}

  static Decision create(CatalogueView state, CreateQueue command) {
    if (state.dataPartitions() == 0) {
      return Rejections.of(
          ErrorCode.SERVICE_UNAVAILABLE, "The cluster is not initialized yet. Please try again.");
    }
    SortedMap<String, String> given = new TreeMap<>(command.attributes());
    String region =
        state.rules().recordsQueueRegions() ? given.remove(QueueAttributes.REGION) : null;
    return switch (QueueAttributes.checkNew(command.name().name(), given)) {
      case Refused refused -> refused(refused);
      case Accepted checked -> {
        QueueDefinition existing = state.queue(command.name());
        if (existing != null) {
          yield confirm(state, existing, checked.attributes(), region);
        }
        SortedMap<String, String> attributes = new TreeMap<>(checked.attributes());
        if (region != null) {
          attributes.put(QueueAttributes.REGION, region);
        }
        yield createNew(state, command, attributes);
      }
    };
  }

  /** A queue of the name exists: the attributes given must be its own. */
  private static Decision confirm(
      CatalogueView state,
      QueueDefinition existing,
      SortedMap<String, String> checked,
      @Nullable String region) {
    if (region != null
        && !region.equals(QueueAttributes.ALL_REGIONS)
        && !QueueAttributes.isInRegion(existing.attributes(), region)) {
      return Rejections.of(
          ErrorCode.QUEUE_NAME_EXISTS,
          "A queue with the same name exists in the region "
              + existing.attributes().get(QueueAttributes.REGION)
              + ", and Tern cannot have one name in two regions. Use that region, or another name.");
    }
    Optional<String> different = QueueAttributes.firstDifference(existing.attributes(), checked);
    if (different.isPresent()) {
      return Rejections.of(
          ErrorCode.QUEUE_NAME_EXISTS,
          "A queue already exists with the same name and a different value for attribute "
              + different.get());
    }
    return Decision.reply(DefinitionChanges.confirmed(state, existing));
  }

  private static Decision createNew(
      CatalogueView state, CreateQueue command, SortedMap<String, String> checked) {
    long now = state.clock().queueMillis();
    Deletion deletion = state.deletion(command.name());
    if (deletion != null && now - deletion.deletedAtMillis() < command.recreateWaitMillis()) {
      return Rejections.of(
          ErrorCode.QUEUE_DELETED_RECENTLY,
          "You must wait 60 seconds after deleting a queue before you can create another with the"
              + " same name.");
    }
    if (state.queues() >= Limits.QUEUES) {
      return tooMany();
    }
    boolean fifo = checked.containsKey(QueueAttributes.FIFO_QUEUE);
    Refused unfit = RedriveRules.refusalOfNew(state, command.name(), fifo, checked);
    if (unfit != null) {
      return refused(unfit);
    }
    long wall = state.clock().wallMillis();
    return switch (QueueAttributes.apply(Collections.emptySortedMap(), checked)) {
      case Refused refused -> refused(refused);
      case Accepted stored -> {
        List<PartitionId> partitions = SpreadRules.partitionsOfNew(state, stored.attributes());
        Refused few =
            SpreadRules.refusalOfNew(state, command.name(), partitions, stored.attributes());
        yield few != null
            ? refused(few)
            : defineNew(
                state,
                new QueueDefinition(
                    new QueueId(state.nextQueue()),
                    command.name(),
                    1,
                    partitions,
                    stored.attributes(),
                    Collections.unmodifiableSortedMap(new TreeMap<>(command.tags())),
                    wall,
                    wall));
      }
    };
  }

  static Decision setAttributes(CatalogueView state, SetQueueAttributes command) {
    QueueDefinition queue = state.queue(command.queue());
    if (queue == null) {
      return Rejections.queueDoesNotExist();
    }
    boolean fifo = RedriveRules.isFifo(queue);
    return switch (QueueAttributes.checkChange(command.attributes(), fifo)) {
      case Refused refused -> refused(refused);
      case Accepted checked -> {
        Refused unfit = RedriveRules.refusal(state, queue.name(), fifo, checked.attributes());
        yield unfit == null ? change(state, queue, checked.attributes()) : refused(unfit);
      }
    };
  }

  private static Decision change(
      CatalogueView state, QueueDefinition queue, SortedMap<String, String> checked) {
    return switch (QueueAttributes.apply(queue.attributes(), checked)) {
      case Refused refused -> refused(refused);
      case Accepted stored ->
          SpreadRules.isAsked(queue, stored.attributes())
              ? SpreadRules.spread(state, queue, stored.attributes())
              : define(state, queue, List.of(), stored.attributes());
    };
  }

  /**
   * Defines the queue with other attributes or more partitions and hands its settings to all.
   *
   * @param further the partitions of parts that are new
   */
  static Decision define(
      CatalogueView state,
      QueueDefinition queue,
      List<PartitionId> further,
      SortedMap<String, String> attributes) {
    if (further.isEmpty() && attributes.equals(queue.attributes())) {
      return Decision.reply(DefinitionChanges.confirmed(state, queue));
    }
    QueueDefinition next =
        LayoutRules.withDeclaredParts(
            queue.over(further).with(attributes, queue.tags(), state.clock().wallMillis()));
    DefinitionChanges definitions = new DefinitionChanges(state);
    definitions.define(next, RedriveRules.target(state, next));
    if (!next.openParts().equals(queue.openParts())) {
      definitions.retarget(next.name(), next);
    }
    return definitions.decision(next);
  }

  /** Of a queue's tags, its partitions know only the backoff. */
  static Decision tag(CatalogueView state, TagQueue command) {
    QueueDefinition queue = state.queue(command.queue());
    if (queue == null) {
      return Rejections.queueDoesNotExist();
    }
    TreeMap<String, String> tags = new TreeMap<>(queue.tags());
    tags.putAll(command.tags());
    return tags.size() > Limits.TAGS
        ? Rejections.of(
            ErrorCode.INVALID_PARAMETER_VALUE,
            "Too many tags added for queue " + queue.name().name() + ".")
        : retag(state, queue, tags, command.tags().keySet());
  }

  static Decision untag(CatalogueView state, UntagQueue command) {
    QueueDefinition queue = state.queue(command.queue());
    if (queue == null) {
      return Rejections.queueDoesNotExist();
    }
    TreeMap<String, String> tags = new TreeMap<>(queue.tags());
    command.keys().forEach(tags::remove);
    return retag(state, queue, tags, command.keys());
  }

  private static Decision retag(
      CatalogueView state,
      QueueDefinition queue,
      SortedMap<String, String> tags,
      Collection<String> keys) {
    QueueDefinition next =
        queue.with(
            queue.attributes(), Collections.unmodifiableSortedMap(tags), queue.modifiedMillis());
    // Also for the same value, which may have been stored before it had an effect.
    if (state.rules().backsOffRetries() && keys.contains(RetryBackoff.TAG)) {
      return DefinitionChanges.install(state, next);
    }
    DefinitionTaken taken = new DefinitionTaken(queue.queue(), queue.partition(), 0);
    return tags.equals(queue.tags())
        ? Decision.reply(taken)
        : Decision.of(taken, List.of(new QueueDefined(next)));
  }

  /** Two callers who edit the policy at once must not lose each other's statement. */
  static Decision replacePolicy(CatalogueView state, ReplacePolicy command) {
    DeletedQueue kept = state.waiting().deleted(command.queue());
    QueueDefinition queue = kept == null ? state.queue(command.queue()) : kept.definition();
    if (queue == null) {
      return Rejections.queueDoesNotExist();
    }
    String policy = queue.attributes().getOrDefault(QueueAttributes.POLICY, "");
    if (!policy.equals(command.expected())) {
      return Decision.reply(new Reply.Outdated());
    }
    SortedMap<String, String> given = new TreeMap<>(kept == null ? Map.of() : queue.attributes());
    given.put(QueueAttributes.POLICY, command.policy());
    if (kept != null) {
      // A user that the policy names has been deleted, and must have no access after an undelete.
      return Decision.done(
          List.of(new QueueDefined(queue.with(given, queue.tags(), queue.modifiedMillis()))));
    }
    return setAttributes(state, new SetQueueAttributes(command.queue(), given));
  }

  static Decision delete(CatalogueView state, DeleteQueue command) {
    QueueDefinition queue = state.queue(command.queue());
    if (queue == null) {
      return Rejections.queueDoesNotExist();
    }
    DefinitionChanges definitions = new DefinitionChanges(state);
    definitions.remove(queue);
    return definitions.decision(queue);
  }

  private static Decision defineNew(CatalogueView state, QueueDefinition queue) {
    DefinitionChanges definitions = new DefinitionChanges(state);
    definitions.define(queue, RedriveRules.target(state, queue));
    definitions.retarget(queue.name(), queue);
    return definitions.decision(queue);
  }

  static Decision tooMany() {
    return Rejections.of(
        ErrorCode.OVER_LIMIT, "The cluster has reached its maximum number of queues.");
  }

  private static Decision refused(Refused refused) {
    return Rejections.of(refused.code(), refused.detail());
  }
}
