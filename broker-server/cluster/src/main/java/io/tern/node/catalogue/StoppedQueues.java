package io.tern.node.catalogue;

import io.tern.state.EntryTime;
import io.tern.state.QueueName;
import io.tern.state.catalogue.DeletedQueue;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.ControlLimits;
import io.tern.state.limits.QueueAttributes;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The queues that are paused, and the deleted ones that are kept. Part of the {@link
 * CatalogueMirror}: one thread writes, many read.
 */
public final class StoppedQueues {
  private static final long JITTER_MILLIS = 1_000;

  private final Map<QueueName, QueueDefinition> paused = new ConcurrentHashMap<>();
  private final Map<QueueName, DeletedQueue> deleted = new ConcurrentHashMap<>();

  /**
   * How far the catalogue's queue time, which stands still in an outage, is behind the wall clock.
   */
  private volatile long lagMillis;

  StoppedQueues() {}

  /** When the pause of a queue ends by the wall clock; 0 unless it is paused. */
  public long pausedUntilMillis(QueueDefinition queue) {
    String resumeAt = queue.attributes().get(QueueAttributes.RESUME_AT);
    return resumeAt == null
        ? queue.pausedUntilMillis()
        : postponed(queue.pausedUntilMillis(), Long.parseLong(resumeAt));
  }

  /** When a deleted queue is erased by the wall clock, unless space runs short. */
  public long keptUntilMillis(DeletedQueue queue) {
    return postponed(queue.deletedMillis() + ControlLimits.KEPT_MILLIS, queue.eraseAtMillis());
  }

  private long postponed(long plannedWallMillis, long queueMillis) {
    long expected = queueMillis + lagMillis;
    return expected - plannedWallMillis > JITTER_MILLIS ? expected : plannedWallMillis;
  }

  /** Returns whether that has moved the end of a pause. */
  boolean clockAdvanced(EntryTime time) {
    long lag = time.wallMillis() - time.queueMillis();
    if (Math.abs(lag - lagMillis) <= JITTER_MILLIS) {
      return false;
    }
    lagMillis = lag;
    return !paused.isEmpty();
  }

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
