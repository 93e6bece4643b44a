package io.tern.node;

import io.tern.state.PartitionId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which replicas have not yet had all that was acknowledged before this node started, or have not
 * been rebuilt after the loss of its disk. Until they have, the next node must not be restarted:
 * {@link NodeHealth} says that this one is not ready.
 */
final class CatchUp {
  private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);
  private static final long PAUSE_MILLIS = 100;

  private final Supplier<Set<PartitionId>> partitions;
  private final ConcurrentSkipListSet<PartitionId> behind = new ConcurrentSkipListSet<>();
  private final Function<PartitionId, CompletableFuture<Void>> barrier;
  private final Supplier<Optional<PartitionId>> notRebuilt;
  private final Set<PartitionId> begun = ConcurrentHashMap.newKeySet();
  private final List<Consumer<PartitionId>> passed;
  private final ScheduledExecutorService timer;
  private final CompletableFuture<Void> done = new CompletableFuture<>();

  /**
   * @param partitions those that have a replica here
   * @param notRebuilt a partition that lacks a replica of this node's earlier disk
   * @param barrier ends when this node's replica has all that was acknowledged before
   * @param passed are told of each, before the node is ready
   */
  CatchUp(
      Supplier<Set<PartitionId>> partitions,
      Supplier<Optional<PartitionId>> notRebuilt,
      Function<PartitionId, CompletableFuture<Void>> barrier,
      List<Consumer<PartitionId>> passed,
      ScheduledExecutorService timer) {
    this.partitions = partitions;
    this.notRebuilt = notRebuilt;
    this.barrier = barrier;
    this.passed = passed;
    this.timer = timer;
  }

  /** Passes a barrier in each partition, for as long as it takes. */
  synchronized void begin() {
    if (done.isDone() || !behind.isEmpty() || timer.isShutdown()) {
      return;
    }
    // Asked first, because a replica is here before the catalogue records it.
    boolean isRebuilt = notRebuilt.get().isEmpty();

    List<PartitionId> more = partitions.get().stream().filter(begun::add).toList();
    behind.addAll(more);
    more.forEach(this::pass);
    if (more.isEmpty() && isRebuilt) {
      LOG.info("caught up with the other nodes");
      done.complete(null);
    } else if (more.isEmpty()) {
      var _ = timer.schedule(this::begin, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  boolean hasCatalogue() {
    return begun.contains(PartitionId.CATALOGUE) && !behind.contains(PartitionId.CATALOGUE);
  }

  /** Runs the task once, as soon as every replica has caught up. */
  void whenDone(Runnable task) {
    var _ = done.thenRun(task);
  }

  private void pass(PartitionId partition) {
    var _ =
        barrier
            .apply(partition)
            .thenRun(() -> passed.forEach(each -> each.accept(partition)))
            .whenComplete((_, failure) -> {
              // A replica that was moved away meanwhile has nothing to catch up with.
              if (failure == null || !partitions.get().contains(partition)) {
                if (failure != null) {
                  begun.remove(partition);
                }
                behind.remove(partition);
                begin();
              } else if (!timer.isShutdown()) {
                var _ = timer.schedule(() -> pass(partition), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
              }
            });
  }

  /** Whether it waits for no others. Without the catalogue, it may not know who has access. */
  boolean waitsOnlyFor(List<PartitionId> these) {
    return done.isDone()
        || (notRebuilt.get().isEmpty()
            && these.containsAll(behind)
            && !behind.contains(PartitionId.CATALOGUE));
  }

  /** What the node still waits for. */
  Optional<String> problem() {
    return done.isDone()
        ? Optional.empty()
        : notRebuilt
            .get()
            .map(each -> "partition " + each.number() + " is rebuilding the replica of a lost disk")
            .or(() ->
                behind.stream()
                    .findFirst()
                    .map(each -> "partition " + each.number() + " catches up"))
            .or(() -> Optional.of("catching up"));
  }
}
