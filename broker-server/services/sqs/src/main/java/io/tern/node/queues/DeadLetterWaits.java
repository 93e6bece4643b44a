package io.tern.node.queues;

import io.tern.state.Change;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.crossing.MoveReason;
import io.tern.state.limits.ClusterLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Dead letters on their way to their queues. The receive that sends one there is answered when it
 * has arrived: whoever looks for it then finds it. Told by the apply thread and by {@code
 * OutboxRelay}, asked by {@link QueueLeaderTask}.
 */
final class DeadLetterWaits {
  /** Someone waits until a lane has come so far. */
  private record Wait(long number, CompletableFuture<Void> arrived) {}

  private final Map<QueueId, Map<PartitionId, Long>> newest = new HashMap<>();
  private final Map<PartitionId, List<Wait>> waits = new HashMap<>();

  synchronized void parked(Change.MessageParked parked) {
    if (parked.crossing().reason() == MoveReason.DEAD_LETTER) {
      newest
          .computeIfAbsent(parked.queue(), _ -> new HashMap<>())
          .put(parked.destination(), parked.outboxNumber());
    }
  }

  /** That partition has taken everything up to this number. */
  void arrived(PartitionId destination, long upTo) {
    List<Wait> over = new ArrayList<>();
    synchronized (this) {
      newest
          .values()
          .removeIf(ways -> {
            ways.computeIfPresent(destination, (_, number) -> number <= upTo ? null : number);
            return ways.isEmpty();
          });
      List<Wait> left = waits.getOrDefault(destination, new ArrayList<>());
      left.removeIf(wait -> wait.number() <= upTo && over.add(wait));
      if (left.isEmpty()) {
        waits.remove(destination);
      }
    }
    over.forEach(wait -> wait.arrived().complete(null));
  }

  /** One for each letter, however many receivers wait for it. */
  private Wait wait(PartitionId destination, long number) {
    List<Wait> others = waits.computeIfAbsent(destination, _ -> new ArrayList<>());
    return others.stream()
        .filter(wait -> wait.number() == number)
        .findFirst()
        .orElseGet(() -> {
          CompletableFuture<Void> arrived =
              new CompletableFuture<Void>()
                  .completeOnTimeout(
                      null, ClusterLimits.DEAD_LETTER_WAIT_MILLIS, TimeUnit.MILLISECONDS);
          Wait wait = new Wait(number, arrived);
          others.add(wait);
          return wait;
        });
  }

  synchronized boolean hasAny(QueueId queue) {
    return newest.containsKey(queue);
  }

  /** Done when all that left the queue until now has arrived, or cannot for the moment. */
  CompletableFuture<Void> ofQueue(QueueId queue) {
    List<CompletableFuture<Void>> all = new ArrayList<>();
    synchronized (this) {
      newest
          .getOrDefault(queue, Map.of())
          .forEach((destination, number) -> all.add(wait(destination, number).arrived()));
    }
    return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new));
  }
}
