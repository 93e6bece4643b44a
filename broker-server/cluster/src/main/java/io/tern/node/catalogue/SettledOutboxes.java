package io.tern.node.catalogue;

import io.tern.state.PartitionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * How far each partition has taken the catalogue's outbox, and who waits for more; a part of {@link
 * CatalogueMirror}.
 */
final class SettledOutboxes {
  private record Waiter(PartitionId destination, long number, CompletableFuture<Void> settled) {}

  private final Map<PartitionId, Long> settled = new HashMap<>();
  private final List<Waiter> waiters = new ArrayList<>();

  CompletableFuture<Void> reached(PartitionId destination, long number) {
    synchronized (waiters) {
      if (settled.getOrDefault(destination, 0L) >= number) {
        return CompletableFuture.completedFuture(null);
      }
      CompletableFuture<Void> future = new CompletableFuture<>();
      Waiter waiter = new Waiter(destination, number, future);
      waiters.add(waiter);
      var _ = future.whenComplete((done, failure) -> forget(waiter));
      return future;
    }
  }

  private void forget(Waiter waiter) {
    synchronized (waiters) {
      waiters.remove(waiter);
    }
  }

  void settle(PartitionId destination, long upTo) {
    List<Waiter> done = new ArrayList<>();
    synchronized (waiters) {
      settled.merge(destination, upTo, Math::max);
      for (Iterator<Waiter> all = waiters.iterator(); all.hasNext(); ) {
        Waiter waiter = all.next();
        if (waiter.destination().equals(destination) && waiter.number() <= upTo) {
          all.remove();
          done.add(waiter);
        }
      }
    }
    done.forEach(waiter -> waiter.settled().complete(null));
  }
}
