package io.tern.state.catalogue;

import io.tern.state.Decision;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import io.tern.state.Rejections;
import io.tern.state.Reply.DefinitionTaken;
import io.tern.state.Reply.HandedOver;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.limits.QueueAttributes.Outcome.Refused;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides over how many partitions a queue is spread; called by {@link QueueRules}.
 *
 * <p>A queue that exists is spread in two steps, so that nobody sends to a part that is not there
 * yet: the first hands the new parts to their partitions, the second, the same command once more,
 * opens them when they have arrived.
 */
final class SpreadRules {
  private SpreadRules() {}

  /** The partitions of a new queue; fewer than it asks for when there are no more. */
  static List<PartitionId> partitionsOfNew(
      CatalogueView state, SortedMap<String, String> attributes) {
    int wanted = wanted(attributes);
    return wanted == 1
        ? List.of(state.partitionOfNew())
        : state.emptiestPartitions(List.of(), wanted);
  }

  /** Why a new queue cannot be spread as its attributes ask, or null when it can. */
  static @Nullable Refused refusalOfNew(
      CatalogueView state,
      QueueName name,
      List<PartitionId> partitions,
      SortedMap<String, String> attributes) {
    if (partitions.size() < wanted(attributes)) {
      return tooFew(partitions.size());
    }
    boolean isTarget = partitions.size() > 1 && !state.sources(name).isEmpty();
    return isTarget && attributes.containsKey(QueueAttributes.FIFO_QUEUE)
        ? invalid(
            "A FIFO queue that is spread over several partitions cannot be a dead-letter queue.")
        : null;
  }

  /** Whether the attributes ask for another number of partitions than the queue has. */
  static boolean isAsked(QueueDefinition queue, SortedMap<String, String> attributes) {
    return wanted(attributes) != queue.declaredParts();
  }

  /** Takes the next of the two steps. */
  static Decision spread(
      CatalogueView state, QueueDefinition queue, SortedMap<String, String> attributes) {
    int wanted = wanted(attributes);
    if (wanted < queue.declaredParts()) {
      return refused(
          invalid(
              "The queue is spread over "
                  + queue.declaredParts()
                  + " partitions, and that number cannot be reduced."));
    }
    if (RedriveRules.isFifo(queue)) {
      // Groups would move to other parts and lose their order.
      return refused(invalid("A FIFO queue can be spread only when it is created."));
    }
    int missing = wanted - queue.partitions().size();
    if (missing <= 0 && isInstalled(state, queue)) {
      return QueueRules.define(state, queue, List.of(), attributes);
    }
    List<PartitionId> further =
        missing <= 0 ? List.of() : state.emptiestPartitions(queue.partitions(), missing);
    return further.size() < missing
        ? refused(tooFew(queue.partitions().size() + further.size()))
        : QueueRules.define(state, queue, further, asBefore(queue, attributes));
  }

  private static boolean isInstalled(CatalogueView state, QueueDefinition queue) {
    DefinitionTaken standing = DefinitionChanges.confirmed(state, queue);
    return standing.outboxNumber() == 0
        && standing.others().stream().mapToLong(HandedOver::outboxNumber).allMatch(n -> n == 0);
  }

  /** All attributes but ours, which follows when the parts are there. */
  private static SortedMap<String, String> asBefore(
      QueueDefinition queue, SortedMap<String, String> attributes) {
    TreeMap<String, String> kept = new TreeMap<>(attributes);
    kept.remove(QueueAttributes.PARTITIONS);
    String open = queue.attributes().get(QueueAttributes.PARTITIONS);
    if (open != null) {
      kept.put(QueueAttributes.PARTITIONS, open);
    }
    return Collections.unmodifiableSortedMap(kept);
  }

  private static int wanted(SortedMap<String, String> attributes) {
    return (int) QueueAttributes.number(attributes, QueueAttributes.PARTITIONS);
  }

  private static Refused tooFew(int partitions) {
    return invalid("The cluster has only " + partitions + " partitions for queues.");
  }

  private static Refused invalid(String reason) {
    return new Refused(
        ErrorCode.INVALID_ATTRIBUTE_VALUE,
        "Invalid value for the parameter TernPartitions. Reason: " + reason);
  }

  private static Decision refused(Refused refused) {
    return Rejections.of(refused.code(), refused.detail());
  }
}
