package io.tern.node.mappings;

import io.tern.node.api.ConnectorAccess;
import io.tern.node.api.Failures;
import io.tern.node.config.WallClock;
import io.tern.node.memory.DeliveryHealth;
import io.tern.node.memory.MemoryShare;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.outbound.FunctionClient;
import io.tern.node.queues.HeldMessage;
import io.tern.node.queues.QueueCounts;
import io.tern.node.queues.QueueRouter;
import io.tern.node.queues.ReceivedMessages;
import io.tern.node.sqs.Consuming;
import io.tern.proto.lambda.ScalingConfig;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueMoveLimits;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Receives the messages of one revision of a mapping and its queue, on a virtual thread, and starts
 * a {@link QueueBatch} for each batch. It is an ordinary consumer without state of its own: what it
 * does not delete becomes visible again.
 */
final class QueuePoller {
  private static final long POLL_MILLIS = 20_000;

  private static final CompletableFuture<ReceivedMessages> NO_POLL =
      CompletableFuture.failedFuture(new CancellationException());

  /** Within a window, so that a clock that a test advances is noticed. */
  private static final long WINDOW_POLL_MILLIS = 1_000;

  /** What all pollers of a node use. */
  record Ports(
      QueueRouter queues,
      Consuming consuming,
      FunctionClient client,
      FunctionCalls functions,
      MemoryShare memory,
      AtomicInteger calls,
      ConnectorAccess access,
      WallClock clock) {
    Optional<String> refusal(Mapping mapping) {
      return access.refusal(mapping::needs);
    }
  }

  /**
   * What outlasts a change of the mapping or the queue.
   *
   * @param function the one that may be called now, or empty
   */
  record Shared(
      Concurrency concurrency,
      DeliveryHealth health,
      ConnectorHealth status,
      AtomicReference<String> function) {}

  private final Mapping mapping;
  private final QueueDefinition queue;
  private final Ports ports;
  private final Shared shared;
  private final Thread thread = Thread.ofVirtual().name("mapping").unstarted(this::run);

  /** Why it does not poll at all; empty if it may. */
  private final String refusal;

  private volatile boolean isStopped;
  private volatile CompletableFuture<ReceivedMessages> poll = NO_POLL;
  private volatile boolean isHandedOver;

  QueuePoller(Mapping mapping, QueueDefinition queue, Ports ports, Shared shared) {
    this.mapping = mapping;
    this.queue = queue;
    this.ports = ports;
    this.shared = shared;
    this.refusal = ports.refusal(mapping).orElse("");
  }

  Mapping mapping() {
    return mapping;
  }

  QueueDefinition queue() {
    return queue;
  }

  Shared shared() {
    return shared;
  }

  /** Whether its access has changed, so that it needs a successor. */
  boolean isOutdated() {
    return isStopped || !refusal.equals(ports.refusal(mapping).orElse(""));
  }

  void start() {
    boolean mayRun = mapping.isEnabled() && refusal.isEmpty();
    shared.function().set(mayRun ? mapping.function() : "");
    if (shared.status().refused(mapping.isEnabled() ? refusal : "")) {
      mapping.connector().warn("a mapping waits for access", mapping.logFields(), refusal);
    }
    if (mayRun) {
      // Receiving for a function that cannot be called would only dead-letter the messages.
      ports
          .client()
          .problem(mapping.function())
          .ifPresentOrElse(
              problem -> shared.status().failed(FunctionCalls.sentence(problem)), thread::start);
    }
  }

  /** Calls in progress finish. Messages that wait for a call become visible again. */
  void stop() {
    shared.function().set("");
    stopReceiving();
  }

  /**
   * For a poller that has a successor. Its messages still go to the function if that is the same,
   * because giving them back would use up one of their receives.
   */
  void stopReceiving() {
    isStopped = true;
    endPoll();
    thread.interrupt();
  }

  /**
   * For a poller whose work passes to another node. A message that is just arriving still goes to
   * the function, because giving it back would use up one of its receives.
   */
  void handOver() {
    isHandedOver = true;
    stopReceiving();
    CompletableFuture.delayedExecutor(QueueMoveLimits.END_WAIT_MILLIS, TimeUnit.MILLISECONDS)
        .execute(this::stop);
  }

  private void endPoll() {
    if (isHandedOver) {
      ports.queues().endWait(queue, poll);
    } else {
      poll.cancel(false);
    }
  }

  private void run() {
    EventFilter filter = new EventFilter(mapping.configuration().getFilterCriteria());
    ScalingConfig scaling = mapping.configuration().getScalingConfig();
    int maximum =
        Math.min(
            MappingLimits.CONCURRENCY,
            scaling.hasMaximumConcurrency() ? scaling.getMaximumConcurrency() : Integer.MAX_VALUE);
    try {
      while (!isStopped) {
        shared.concurrency().begin(maximum);
        QueueBatch batch = new QueueBatch(mapping, queue, filter, ports, shared);
        boolean isFilled = false;
        try {
          isFilled = fill(batch);
        } finally {
          // Also after a failure: it has to give back its messages and its share of the budget.
          batch.start();
        }
        if (!isFilled) {
          Thread.sleep(MappingLimits.FOLLOW_MILLIS);
        }
      }
    } catch (InterruptedException _) {
      // It has been stopped.
    }
  }

  /** Waits for a message, then for more until the window is over. False if a receive fails. */
  private boolean fill(QueueBatch batch) throws InterruptedException {
    try {
      while (batch.isEmpty() && !isStopped) {
        long beganMillis = nowMillis();
        if (!receive(batch, POLL_MILLIS, mapping.windowMillis())) {
          idle(nowMillis() - beganMillis);
        }
      }
      long endMillis = nowMillis() + mapping.windowMillis();
      for (long left = mapping.windowMillis();
          left > 0 && batch.room() > 0 && !isStopped;
          left = endMillis - nowMillis()) {
        if (!receive(batch, Math.min(left, WINDOW_POLL_MILLIS), left)) {
          Thread.sleep(Math.clamp(endMillis - nowMillis(), 0, MappingLimits.BACKOFF.firstMillis()));
        }
      }
      return true;
    } catch (RuntimeException failure) {
      if (!isStopped) {
        shared.status().failed("Receiving from the queue: " + Failures.told(failure).getMessage());
      }
      return false;
    }
  }

  /**
   * @param windowMillis how long the messages may still wait for others
   * @return whether there were any
   */
  private boolean receive(QueueBatch batch, long waitMillis, long windowMillis)
      throws InterruptedException {
    if (ports.refusal(mapping).isPresent()) {
      isStopped = true;
      return false;
    }
    int most = Math.min(batch.room(), Limits.BATCH_ENTRIES);
    long hiddenMillis = Math.min(Limits.VISIBILITY_MILLIS, windowMillis + batch.hiddenMillis());
    CompletableFuture<ReceivedMessages> answer =
        ports.queues().receive(queue, HeldMessage.request(queue, most, hiddenMillis, waitMillis));
    poll = answer;
    if (isStopped) {
      endPoll();
    }
    // Not interruptible: messages that arrive as it is stopped have to be given back.
    List<HeldMessage> messages = HeldMessage.of(ports.queues(), queue, answer.join());
    poll = NO_POLL;
    ports
        .queues()
        .recorder()
        .received(queue, answer.join(), () -> "event source mapping " + mapping.uuid());
    batch.add(messages);
    return !messages.isEmpty();
  }

  /** A failure is over when its messages have left the queue, as to a dead-letter queue. */
  private void idle(long polledMillis) throws InterruptedException {
    if (shared.status().stats().getFailing()
        && FunctionCalls.await(ports.queues().inspect(queue)).map(QueuePoller::waiting).orElse(0L)
            == 0) {
      shared.status().recovered();
    }
    // A node that is about to stop answers polls at once.
    Thread.sleep(Math.max(0, MappingLimits.BACKOFF.firstMillis() - polledMillis));
  }

  static long waiting(QueueCounts counts) {
    return counts.visible() + counts.inFlight();
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(ports.clock().monotonicNanos());
  }
}
