package io.tern.chaos.run;

import io.tern.chaos.QueueLayouts;
import io.tern.chaos.checker.Verdict;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.history.History;
import io.tern.chaos.history.QueueFact;
import io.tern.chaos.report.RarePaths;
import io.tern.client.TernClientException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Moves, widens and narrows every standard queue of the workloads again and again, whatever fault
 * there is. A move that fails stays at the step that it has reached.
 */
final class ForcedMoves implements AutoCloseable {
  private static final int WIDEST = 3;
  private static final int PAUSE_MILLIS = 5_000;

  /** Added to one pause in three, so that a closed part has time to drain and become idle. */
  private static final int REST_MILLIS = 18_000;

  private static final int TOLD_VIOLATIONS = 20;

  private final QueueLayouts layouts;
  private final int slowdown;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> movers = new ArrayList<>();
  private final List<String> queues = new ArrayList<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final AtomicLong moves = new AtomicLong();

  ForcedMoves(ContainerCluster cluster) {
    layouts = new QueueLayouts(cluster.secrets().rootClients(), cluster.grpcTargets().values());
    // Every node applies every step, and a larger cluster already keeps one machine busy.
    slowdown = cluster.nodes().size() > 3 ? 4 : 1;
  }

  /** With one data partition, there is nowhere to move. */
  void start(List<QueueFact> facts, int partitions, long seed) {
    for (QueueFact queue : facts) {
      if (!queue.fifo() && partitions > 1) {
        Random random = new Random(seed * 31 + queue.name().hashCode());
        queues.add(queue.name());
        movers.add(threads.submit(() -> keepMoving(queue.name(), partitions, random)));
      }
    }
  }

  private void keepMoving(String queue, int partitions, Random random) {
    List<Integer> all = new ArrayList<>(IntStream.rangeClosed(1, partitions).boxed().toList());
    for (int pauseMillis = 0;
        goesOnAfter(slowdown * (pauseMillis + random.nextInt(PAUSE_MILLIS)));
        pauseMillis = random.nextInt(3) == 0 ? REST_MILLIS : 0) {
      Collections.shuffle(all, random);
      int width = random.nextBoolean() ? 1 : 1 + random.nextInt(Math.min(WIDEST, partitions));
      Set<Integer> wanted = Set.copyOf(all.subList(0, width));
      try {
        if (!layouts.open(queue).equals(wanted)) {
          layouts.move(queue, wanted);
          moves.incrementAndGet();
        }
      } catch (TernClientException _) {
        // The next move begins where this one has stopped.
      }
    }
  }

  private boolean goesOnAfter(int millis) {
    try {
      return !stopped.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Ends the moves, and throws if one has failed in an unexpected way. */
  void stop() {
    stopped.countDown();
    threads.close();
    movers.forEach(Future::resultNow);
  }

  /** Queues must have moved, and none of them may have called a receipt handle invalid. */
  Verdict verdict(History history) {
    List<String> violations = new ArrayList<>();
    if (!queues.isEmpty() && moves.get() == 0) {
      violations.add("no queue has moved");
    }
    history.operations().stream()
        .filter(each -> String.valueOf(each.error()).contains("ReceiptHandleIsInvalid"))
        .filter(each -> queues.contains(each.call().target()))
        .forEach(each -> violations.add("operation " + each.id() + ": " + each.error()));
    return new Verdict(
        "moves",
        moves.get(),
        violations.size(),
        violations.stream().limit(TOLD_VIOLATIONS).toList(),
        Map.of(RarePaths.QUEUE_MOVES, moves.get()));
  }

  @Override
  public void close() {
    stopped.countDown();
    threads.close();
    layouts.close();
  }
}
