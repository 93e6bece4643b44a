package io.tern.node.catalogue;

import io.tern.state.QueueId;
import io.tern.state.catalogue.QueueDefinition;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The queues that have closed or idle parts. Part of the {@link CatalogueMirror}: one thread
 * writes, many read.
 */
public final class MovedQueues {

  private final Map<QueueId, QueueDefinition> queues = new ConcurrentHashMap<>();
  private final List<Consumer<QueueId>> listeners = new CopyOnWriteArrayList<>();

  MovedQueues() {}

  /** A live view, in no order. */
  public Collection<QueueDefinition> all() {
    return Collections.unmodifiableCollection(queues.values());
  }

  /**
   * Tells the listener of each queue whose parts have changed, once the mirror shows that. It runs
   * on the catalogue's apply thread, and must not block.
   */
  public void listen(Consumer<QueueId> listener) {
    listeners.add(listener);
  }

  /** A definition took the place of another; null for none. */
  void replace(@Nullable QueueDefinition before, @Nullable QueueDefinition after) {
    if (after != null && after.openParts().size() < after.partitions().size()) {
      queues.put(after.queue(), after);
    } else if (after != null) {
      queues.remove(after.queue());
    }
    if (before != null && (after == null || !after.queue().equals(before.queue()))) {
      // An undelete may have given the queue another name by now.
      queues.remove(before.queue(), before);
    } else if (before != null && after != null && !after.hasPartsOf(before)) {
      listeners.forEach(listener -> listener.accept(after.queue()));
    }
  }
}
