package io.tern.node.outbound;

import io.tern.node.config.ScaledLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Shares a limited number of concurrent calls among destinations. A destination holds no more slots
 * than remain free, and the last quarter is for those that hold none, so one that hangs delays no
 * other. Any thread may call it. The callers bound how many wait.
 */
public final class CallSlots {
  private record Request(int wanted, CompletableFuture<Integer> granted) {}

  private static final class Destination {
    final Queue<Request> requests = new ArrayDeque<>(1);
    int held;
    long turn;
  }

  private final int total;
  private final int mostForEach;
  private final Map<Object, Destination> destinations = new HashMap<>();
  private final TreeSet<Destination> waiting =
      new TreeSet<>(
          Comparator.<Destination>comparingInt(each -> each.held)
              .thenComparingLong(each -> each.turn));
  private int free;
  private long turns;

  public CallSlots(int total, int mostForEach) {
    this.total = ScaledLimits.of(total);
    this.mostForEach = mostForEach;
    this.free = this.total;
  }

  /**
   * Completes with the number of slots that the caller must release, from one to those wanted.
   * After a wait it completes on the thread that has released them.
   */
  public synchronized CompletableFuture<Integer> acquire(Object key, int wanted) {
    Destination destination = destinations.computeIfAbsent(key, _ -> new Destination());
    if (hasRoom(destination)) {
      return CompletableFuture.completedFuture(take(destination, wanted));
    }
    Request request = new Request(wanted, new CompletableFuture<>());
    if (destination.requests.isEmpty()) {
      enqueue(destination);
    }
    destination.requests.add(request);
    return request.granted();
  }

  public void release(Object key, int count) {
    if (count > 0) {
      reassign(key, count).forEach(Runnable::run);
    }
  }

  private synchronized List<Runnable> reassign(Object key, int count) {
    Destination released = Objects.requireNonNull(destinations.get(key));
    waiting.remove(released);
    released.held -= count;
    free += count;
    if (!released.requests.isEmpty()) {
      enqueue(released);
    } else if (released.held == 0) {
      destinations.remove(key);
    }
    List<Runnable> grants = new ArrayList<>();
    while (!waiting.isEmpty() && hasRoom(waiting.first())) {
      Destination next = waiting.removeFirst();
      Request request = next.requests.remove();
      int taken = take(next, request.wanted());
      grants.add(() -> request.granted().complete(taken));
      if (!next.requests.isEmpty()) {
        enqueue(next);
      }
    }
    return grants;
  }

  private void enqueue(Destination destination) {
    destination.turn = ++turns;
    waiting.add(destination);
  }

  private int take(Destination destination, int wanted) {
    int taken = 0;
    for (; taken < wanted && hasRoom(destination); taken++) {
      destination.held++;
      free--;
    }
    return taken;
  }

  private boolean hasRoom(Destination destination) {
    return destination.held < Math.min(free, mostForEach)
        && (destination.held == 0 || free > total / 4);
  }
}
