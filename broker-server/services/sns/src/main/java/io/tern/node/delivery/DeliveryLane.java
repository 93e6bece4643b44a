package io.tern.node.delivery;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.node.catalogue.RestorePause;
import io.tern.node.metrics.DeliveryMetrics;
import io.tern.node.outbound.CallSlots.Slot;
import io.tern.node.outbound.Outcome;
import io.tern.node.partition.TimedWork;
import io.tern.node.queues.ReceivedNotification;
import io.tern.proto.peer.DeliveryReading;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.limits.ControlLimits;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueGauge;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries of one subscription during a term of {@link DeliveryTask}. Takes messages while
 * there are some, the rate allows more and the destination has a slot for them.
 */
final class DeliveryLane {
  private static final long AFTER_NOTHING_MILLIS = 500;

  /** A pause ends by the wall clock, which may be set meanwhile. */
  private static final long LONGEST_ALARM_MILLIS = 60_000;

  private static final Outcome TOO_MANY =
      new Outcome.Refused(0, "too many deliveries are pending for this subscription");

  private final QueueId queue;
  private final LedQueues queues;
  private final DeliveryPorts ports;
  private final DeliveryTargets targets;
  private final LaneAttempts laneAttempts;
  private final OldestDeliveries oldest = new OldestDeliveries();
  private final Settlement settlement;
  private final Runnable wakeUp = this::wake;
  private final AtomicBoolean isWoken = new AtomicBoolean();
  private final Throttle throttle;
  private final LaneSlots slots;
  private final LaneMemory memory;
  private @Nullable QueueGauge gauge;
  private @Nullable DeliveryTarget target;
  private DeliveryMetrics.@Nullable OfSubscription meters;
  private boolean mustLook;
  private boolean receiving;
  private boolean closed;
  private int underWay;
  private final AtomicInteger unsettled = new AtomicInteger();
  private @Nullable ScheduledFuture<?> alarm;

  DeliveryLane(
      QueueId queue,
      LedQueues queues,
      DeliveryPorts ports,
      DeliveryTargets targets,
      NotificationWriter writer) {
    this.queue = queue;
    this.queues = queues;
    this.ports = ports;
    this.targets = targets;

    this.slots = new LaneSlots(ports, this::takeNext);
    this.memory = new LaneMemory(queue, queues, ports, wakeUp);
    this.settlement = new Settlement(queue, queues, ports, oldest);
    this.laneAttempts = new LaneAttempts(ports, writer, settlement, memory, this::isClosed);
    this.throttle = new Throttle(ports.clock().monotonicNanos());
  }

  void gaugeChanged(QueueGauge newGauge) {
    synchronized (this) {
      gauge = newGauge;
    }
    wake();
  }

  /** Nothing is known of the queue: the next receive will tell. */
  void look() {
    synchronized (this) {
      mustLook = gauge == null;
    }
    wake();
  }

  /** What waits, what failed last, and when the next attempt is due after that. */
  synchronized DeliveryReading read() {
    DeliveryReading.Builder reading =
        settlement.lastFailure().toBuilder()
            .setWaiting(backlog())
            .addAllBroadcasts(laneAttempts.broadcasts());
    QueueGauge known = gauge;
    if (known != null && reading.getFailing() && reading.getWaiting() > 0) {
      boolean isDue =
          underWay > 0 || known.visible() > 0 || known.nextVisibleAtMillis() == Long.MAX_VALUE;
      long inMillis = isDue ? 0 : Math.max(0, known.nextVisibleAtMillis() - queues.queueMillis());
      reading.setNextTryMillis(ports.clock().wallMillis() + inMillis);
    }
    return reading.build();
  }

  /** See {@link TimedWork#dueInMillis}. */
  synchronized long dueInMillis() {
    QueueGauge known = gauge;
    if (receiving || underWay > 0 || unsettled.get() > 0) {
      return 0;
    }
    if (known == null || (known.visible() == 0 && known.nextVisibleAtMillis() == Long.MAX_VALUE)) {
      return TimedWork.NEVER;
    }
    if (pausedMillis() > 0) {
      return pausedMillis() > ControlLimits.PAUSE_SECONDS * 1_000
          ? TimedWork.NEVER
          : pausedMillis();
    }
    long hiddenMillis =
        known.visible() > 0 ? 0 : known.nextVisibleAtMillis() - queues.queueMillis();
    long throttledMillis = throttle.dueInMillis(ports.clock().monotonicNanos());
    return Math.max(hiddenMillis, Math.max(throttledMillis, slots.pausedMillis()));
  }

  void close() {
    DeliveryMetrics.OfSubscription counted;
    synchronized (this) {
      closed = true;
      counted = meters;
      meters = null;
      clearAlarm();
    }
    if (counted != null) {
      counted.remove();
    }
  }

  private void wake() {
    if (isWoken.compareAndSet(false, true)) {
      execute(() -> {
        isWoken.set(false);
        takeNext();
      });
    }
  }

  private void takeNext() {
    DeliveryTarget to;
    int taken;
    boolean sheds;
    synchronized (this) {
      target = closed ? null : targets.find(queue, target).orElse(null);
      to = target;
      if (to == null || receiving || !hasSomething()) {
        return;
      }
      if (ports.mirror().resources().isPaused()) {
        // The metrics show the backlog that waits.
        var _ = meters(to);
        setAlarm(RestorePause.LOOK_MILLIS);
        return;
      }
      if (pausedMillis() > 0) {
        var _ = meters(to);
        setAlarm(Math.min(pausedMillis(), LONGEST_ALARM_MILLIS));
        return;
      }
      long tooMany = backlog() - ports.mostWaiting();
      sheds =
          tooMany > 0
              && Optional.ofNullable(to.deadLetter()).flatMap(ports.routes()::find).isPresent();
      taken = sheds ? (int) Math.min(Limits.BATCH_ENTRIES, tooMany) : take(to);
      if (taken == 0) {
        return;
      }
      receiving = true;
      mustLook = false;
      if (!sheds) {
        underWay += taken;
        throttle.made(taken);
      }
      clearAlarm();
    }
    if (sheds) {
      var _ =
          queues
              .receive(queue, taken, ports.hiddenMillis(to.protocol()))
              .exceptionally(_ -> List.of())
              .thenAccept(messages -> shed(to, messages));
    } else {
      memory.receive(to, taken, messages -> received(to, taken, messages));
    }
  }

  /** How much longer somebody has paused the subscription. */
  private long pausedMillis() {
    DeliveryTarget to = target;
    long now = ports.clock().wallMillis();
    return to == null ? 0 : Math.max(0, to.subscription().pausedUntilMillis(now) - now);
  }

  /** Too many are waiting: the oldest move to the dead-letter queue without another attempt. */
  private void shed(DeliveryTarget to, List<ReceivedNotification> messages) {
    DeliveryMetrics.OfSubscription counted;
    synchronized (this) {
      counted = meters(to);
    }
    CompletableFuture<?>[] givenUp =
        messages.stream()
            .map(CompletableFuture::completedFuture)
            .map(each ->
                each.thenComposeAsync(message -> giveUp(to, message, counted), ports.work()))
            .toArray(CompletableFuture<?>[]::new);
    var _ =
        CompletableFuture.allOf(givenUp)
            .whenComplete((_, _) -> {
              synchronized (this) {
                receiving = false;
                if (messages.isEmpty()) {
                  setAlarm(AFTER_NOTHING_MILLIS);
                }
              }
              if (!messages.isEmpty()) {
                wake();
              }
            });
  }

  private CompletableFuture<Reply> giveUp(
      DeliveryTarget to,
      ReceivedNotification message,
      DeliveryMetrics.@Nullable OfSubscription counted) {
    if (counted != null) {
      counted.shed();
    }
    return settlement.settle(to, message, TOO_MANY, counted);
  }

  /** Whether a receive would find something; if only later, an alarm is set. */
  private boolean hasSomething() {
    QueueGauge known = gauge;
    if (known == null) {
      return mustLook;
    }
    long now = queues.queueMillis();
    if (known.visible() > 0 || known.nextVisibleAtMillis() <= now) {
      return true;
    }
    if (known.nextVisibleAtMillis() != Long.MAX_VALUE) {
      setAlarm(known.nextVisibleAtMillis() - now + 1);
    }
    return false;
  }

  /** How many messages to receive now; what keeps it from more wakes the lane later. */
  private int take(DeliveryTarget to) {
    int allowed = throttle.allowed(to.perSecond(), ports.clock().monotonicNanos());
    if (allowed <= 0) {
      setAlarm(throttle.waitMillis() + 1);
    }
    // Slots and memory for messages that are not there would keep other lanes waiting.
    int wanted =
        Math.min(
            Math.clamp(backlog() - underWay, 1, Limits.BATCH_ENTRIES),
            Math.min(memory.mostMessages(to), allowed));
    return wanted <= 0 ? 0 : slots.take(to, wanted);
  }

  private CompletableFuture<Void> received(
      DeliveryTarget to, int taken, List<ReceivedNotification> messages) {
    int unused = taken - messages.size();
    DeliveryMetrics.OfSubscription counted;
    synchronized (this) {
      receiving = false;
      underWay -= unused;
      throttle.made(-unused);
      if (messages.isEmpty()) {
        setAlarm(AFTER_NOTHING_MILLIS);
      }
      counted = meters(to);
    }
    slots.release(unused);
    List<CompletableFuture<Void>> attempts = new ArrayList<>();
    for (ReceivedNotification message : messages) {
      oldest.tried(message.delivery().number(), message.content().getMessage());
      CompletableFuture<Void> done = new CompletableFuture<>();
      Slot slot = slots.slot();
      if (execute(() -> deliver(to, message, slot, counted, done))) {
        attempts.add(done);
      } else {
        ended(slot, true);
      }
    }
    if (!messages.isEmpty()) {
      wake();
    }
    return CompletableFuture.allOf(attempts.toArray(CompletableFuture<?>[]::new));
  }

  private void deliver(
      DeliveryTarget to,
      ReceivedNotification message,
      Slot slot,
      DeliveryMetrics.@Nullable OfSubscription counted,
      CompletableFuture<Void> done) {
    var _ =
        laneAttempts
            .make(to, message, slot, counted)
            .thenAccept(attempt -> {
              unsettled.incrementAndGet();
              ended(slot, attempt.isAnswered());
              done.complete(null);
              // Refused when the node stops: the queue keeps the message for the next leader.
              execute(() -> {
                var _ = attempt.settle().get().whenComplete((_, _) -> unsettled.decrementAndGet());
              });
            });
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private void ended(Slot slot, boolean isAnswered) {
    synchronized (this) {
      underWay--;
    }
    memory.attempted(isAnswered);
    slot.release();
    wake();
  }

  /** Null once the lane is closed: what ends later is counted no more. */
  private DeliveryMetrics.@Nullable OfSubscription meters(DeliveryTarget to) {
    if (meters == null && !closed) {
      meters =
          ports
              .metrics()
              .of(
                  to.protocol().text(),
                  to.topic().name(),
                  to.subscription().subscription().number(),
                  this::backlog,
                  this::oldestAgeMillis);
    }
    return meters;
  }

  private synchronized long backlog() {
    QueueGauge known = gauge;
    return known == null ? 0 : known.visible() + known.inFlight() + known.delayed();
  }

  private long oldestAgeMillis() {
    if (backlog() == 0) {
      oldest.allGone();
    }
    return oldest.ageMillis(ports.clock().wallMillis());
  }

  private void setAlarm(long delayMillis) {
    clearAlarm();
    if (!closed) {
      try {
        alarm = ports.timer().schedule(wakeUp, Math.max(1, delayMillis), TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException stopping) {
        alarm = null;
      }
    }
  }

  private void clearAlarm() {
    ScheduledFuture<?> set = alarm;
    if (set != null) {
      set.cancel(false);
      alarm = null;
    }
  }

  /** False when there are far too many steps, or when the node stops. */
  @CanIgnoreReturnValue
  private boolean execute(Runnable task) {
    try {
      ports.work().execute(task);
      return true;
    } catch (RejectedExecutionException stopping) {
      return false;
    }
  }
}
