package io.tern.state.catalogue;

import io.tern.state.QueueId;
import io.tern.state.limits.QueueAttributes;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The deleted queues, and those whose pause ends by itself. A part of {@link CatalogueState}. */
public final class WaitingQueues {
  private record Due(long atMillis, QueueId queue) {}

  private final TreeMap<QueueId, DeletedQueue> deleted = new TreeMap<>();
  private final TreeMap<Due, QueueDefinition> byTime =
      new TreeMap<>(Comparator.comparingLong(Due::atMillis).thenComparing(Due::queue));

  WaitingQueues() {}

  /** Takes any definition, and keeps it if it waits. */
  void add(QueueDefinition queue) {
    if (DeletedQueue.isDeleted(queue)) {
      deleted.put(queue.queue(), new DeletedQueue(queue));
    }
    due(queue).ifPresent(due -> byTime.put(due, queue));
  }

  void remove(QueueDefinition queue) {
    deleted.remove(queue.queue());
    due(queue).ifPresent(byTime::remove);
  }

  private static Optional<Due> due(QueueDefinition queue) {
    return DeletedQueue.isDeleted(queue)
        ? Optional.of(new Due(new DeletedQueue(queue).eraseAtMillis(), queue.queue()))
        : Optional.ofNullable(queue.attributes().get(QueueAttributes.RESUME_AT))
            .map(millis -> new Due(Long.parseLong(millis), queue.queue()));
  }

  @Nullable DeletedQueue deleted(QueueId queue) {
    return deleted.get(queue);
  }

  Collection<DeletedQueue> deleted() {
    return deleted.values();
  }

  /** Queue time at which the next queue is to be resumed or erased, or the greatest long. */
  long nextDueMillis() {
    return byTime.isEmpty() ? Long.MAX_VALUE : byTime.firstKey().atMillis();
  }

  List<QueueDefinition> dueBy(long queueMillis, int limit) {
    return byTime.entrySet().stream()
        .takeWhile(each -> each.getKey().atMillis() <= queueMillis)
        .limit(limit)
        .map(Map.Entry::getValue)
        .toList();
  }
}
