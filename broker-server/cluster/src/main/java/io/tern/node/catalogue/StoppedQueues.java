package io.tern.node.catalogue;

import io.tern.state.QueueName;
import io.tern.state.catalogue.DeletedQueue;
import io.tern.state.catalogue.QueueDefinition;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The queues that are paused, and the deleted ones that are kept. Part of the {@link
 * CatalogueMirror}: one thread writes, many read.
 */
public final class StoppedQueues {
  private final Map<QueueName, QueueDefinition> paused = new ConcurrentHashMap<>();
  private final Map<QueueName, DeletedQueue> deleted = new ConcurrentHashMap<>();

  StoppedQueues() {}

  /** In no order. */
  public Stream<QueueDefinition> paused() {
    return paused.values().stream();
  }

  /** In no order. */
  public Stream<DeletedQueue> deleted() {
    return deleted.values().stream();
  }

  void define(QueueDefinition queue) {
    if (DeletedQueue.isDeleted(queue)) {
      deleted.put(queue.name(), new DeletedQueue(queue));
    } else if (queue.pausedUntilMillis() > 0) {
      paused.put(queue.name(), queue);
    } else {
      paused.remove(queue.name());
    }
  }

  void undefine(QueueName name) {
    paused.remove(name);
    deleted.remove(name);
  }

  void retainDeleted(Set<QueueName> names) {
    deleted.keySet().retainAll(names);
  }
}
