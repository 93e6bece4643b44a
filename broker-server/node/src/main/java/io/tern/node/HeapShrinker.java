package io.tern.node;

import io.tern.node.config.PeriodicTask;
import io.tern.node.raft.NodeMemory;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;

/**
 * Returns the heap that a burst left behind, which G1 alone takes many minutes to do. The full
 * collection pauses the node, so it runs only while the node is quiet and its index is small.
 */
final class HeapShrinker {
  private static final long PERIOD_MILLIS = 60_000;
  private static final long SMALL_INDEX_BYTES = 32L << 20;
  private static final long MIN_GROWTH_BYTES = 256L << 20;

  /** G1's periodic collection has up to three pauses. */
  private static final int QUIET_PAUSES = 3;

  private final LongSupplier committedBytes;
  private final Runnable collect;
  private long earlierPauses;
  private long shrunkBytes;

  HeapShrinker(LongSupplier committedBytes, Runnable collect) {
    this.committedBytes = committedBytes;
    this.collect = collect;
  }

  static void start(NodeMemory memory, ScheduledExecutorService timer) {
    HeapShrinker shrinker = new HeapShrinker(Runtime.getRuntime()::totalMemory, System::gc);
    PeriodicTask.start(
        timer,
        "shrinking the heap",
        PERIOD_MILLIS,
        () -> shrinker.round(pauses(), memory.heldBytes()));
  }

  void round(long pauses, long indexBytes) {
    boolean isQuiet = earlierPauses > 0 && pauses - earlierPauses <= QUIET_PAUSES;
    earlierPauses = pauses;
    if (isQuiet
        && indexBytes <= SMALL_INDEX_BYTES
        && committedBytes.getAsLong() - shrunkBytes > MIN_GROWTH_BYTES) {
      collect.run();
      shrunkBytes = committedBytes.getAsLong();
    }
  }

  private static long pauses() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }
}
