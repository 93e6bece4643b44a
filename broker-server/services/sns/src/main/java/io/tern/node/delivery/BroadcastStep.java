package io.tern.node.delivery;

import io.tern.node.delivery.NotificationWriter.Written;
import io.tern.node.delivery.OpenCalls.Call;
import io.tern.node.memory.Reservation;
import io.tern.node.metrics.DeliveryMetrics;
import io.tern.node.outbound.CallSlots;
import io.tern.node.outbound.Destination;
import io.tern.node.outbound.Outcome;
import io.tern.node.queues.ReceivedNotification;
import io.tern.proto.content.BroadcastProgress;
import io.tern.state.Bytes;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicCommand.Successor;
import io.tern.state.catalogue.ListMember;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.limits.BroadcastLimits;
import io.tern.state.topic.Notification;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a broadcast to the next members of its list, on a virtual thread, and leaves the calls that
 * are still open to the next step. It takes members from both ends of the list, so that a run of
 * bad recipients does not look like an outage. A run of failures pauses it.
 */
final class BroadcastStep {
  /** The new cursor, and the notifications that replace the broadcast's. */
  record Result(BroadcastProgress progress, List<Successor> successors) {}

  /** What all steps of one lane share. */
  record Lane(
      DeliveryPorts ports,
      Settlement settlement,
      LaneMemory memory,
      OpenCalls carried,
      BooleanSupplier isClosed) {}

  /** A step does not wait for a destination whose next call is further away. */
  private static final long LONGEST_PAUSE_MILLIS = 500;

  /** The destination's pause is this node's, and another leader or a restart may end it. */
  private static final long LONGEST_STORED_PAUSE_MILLIS = 30_000;

  /** So many unclear refusals in a row may be stale tokens, once a member has been reached. */
  private static final int STALE_IN_A_ROW = 128;

  private final Lane lane;
  private final DeliveryPorts ports;
  private final DeliveryTarget list;
  private final ReceivedNotification message;
  private final DeliveryMetrics.@Nullable OfSubscription meters;
  private final long deadlineNanos;
  private final BroadcastProgress.Builder progress;
  private final List<Successor> successors = new ArrayList<>();

  /** Members are known by the counters of their subscriptions. */
  private final Map<Long, Call> open = new HashMap<>();

  private final BlockingQueue<Long> ended = new LinkedBlockingQueue<>();

  /** The members whose calls an earlier leader left open. */
  private final Set<Long> unsent = new TreeSet<>();

  private int failuresInARow;
  private int refusalsInARow;
  private int answers;
  private long destinationPauseMillis;

  BroadcastStep(
      Lane lane,
      DeliveryTarget list,
      ReceivedNotification message,
      DeliveryMetrics.@Nullable OfSubscription meters,
      long startNanos) {
    this.lane = lane;
    this.ports = lane.ports();
    this.list = list;
    this.message = message;
    this.meters = meters;
    this.deadlineNanos = startNanos + TimeUnit.MILLISECONDS.toNanos(BroadcastLimits.STEP_MILLIS);
    this.progress = message.content().getProgress().toBuilder();
    if (!message.content().hasProgress()) {
      progress
          .setUpTo(SubscriptionId.listed(message.content().getListVersion()).number())
          .setWaiting(
              ports.mirror().subscriptions().find(listId()).map(SubscriberLists::size).orElse(0));
    }
  }

  Result run() {
    Map<Long, Call> carried = lane.carried().take(message);
    for (long member : progress.getOpenList()) {
      Call call = carried.get(member);
      if (call == null) {
        unsent.add(member);
      } else {
        watch(member, call);
      }
    }
    boolean isCutShort = !send();
    if (!hasMembers() || progress.getAttempts() > 0) {
      awaitCalls(() -> true, BroadcastLimits.LINGER_MILLIS);
    }
    if (!lane.carried().keep(message, open)) {
      awaitCalls(() -> true, TimeUnit.DAYS.toMillis(1));
    }
    long pauseMillis = Math.max(destinationPauseMillis, pauseMillis(isCutShort));
    progress.clearOpen().addAllOpen(open.keySet()).addAllOpen(unsent);
    if (!hasMembers() && progress.getOpenCount() == 0) {
      return new Result(progress.setWaiting(0).clearAttempts().build(), successors);
    }
    progress.setWaiting(Math.max(1, progress.getWaiting()));
    successors.add(
        new Successor(
            SubscriberLists.queueOf(listId()),
            pauseMillis,
            notification(listId(), message.content().getListVersion(), progress)));
    return new Result(progress.build(), successors);
  }

  /** Once the retry schedule is used up there is no pause, and each member gets one attempt. */
  private long pauseMillis(boolean isCutShort) {
    int attempts = progress.getAttempts();
    boolean isFailing =
        failuresInARow >= BroadcastLimits.FAILURES_IN_A_ROW
            || (failuresInARow > 0 && answers == 0 && (isCutShort || open.isEmpty()));
    if (!isFailing || isExhausted() || (!hasMembers() && unsent.isEmpty())) {
      return 0;
    }
    progress.setAttempts(attempts + 1);
    return attempts == 0 ? BroadcastLimits.FIRST_PAUSE_MILLIS : delayMillis(attempts).orElse(0);
  }

  /** Returns false if failures, the time or the destination's pace have stopped it. */
  private boolean send() {
    BroadcastPage page =
        ports
            .mirror()
            .recipients()
            .read(() -> new BroadcastPage(ports, listId(), progress, unsent))
            .join();
    unsent.retainAll(page.repeated().stream().map(BroadcastStep::counter).toList());
    for (ListMember member : page.repeated()) {
      if (!mayBegin() || !begin(member, page.writer())) {
        return false;
      }
      unsent.remove(counter(member));
    }
    for (int taken = 0; !page.isAtEnd(); taken++) {
      if (taken == BroadcastLimits.FAILURES_IN_A_ROW && !message.content().hasProgress()) {
        // A gateway that is down shall not get a whole window of calls from each new broadcast.
        awaitCalls(() -> answers == 0, BroadcastLimits.LINGER_MILLIS);
      }
      if (!mayBegin()) {
        return false;
      }
      // The start of the list is where it has failed, so a paused broadcast prefers the end.
      boolean fromTheEnd = isProbing() ? taken != 1 : BroadcastPage.isFromTheEnd(taken);
      ListMember member = page.take(fromTheEnd);
      if (member == null) {
        return true;
      }
      if (!begin(member, page.writer())) {
        return false;
      }
      var _ =
          fromTheEnd ? progress.setUpTo(member.number() - 1) : progress.setAfter(member.number());
    }
    progress.setAfter(progress.getUpTo());
    return true;
  }

  /** Too many failures stop it, unless one of the open calls is answered. */
  private boolean mayBegin() {
    boolean hasEnded = true;
    while (hasEnded) {
      hasEnded = awaitOne(isStopped() ? deadlineNanos : nowNanos());
    }
    return !isStopped();
  }

  private boolean isStopped() {
    return isProbing()
        ? failuresInARow + open.size()
            > Math.min(progress.getAttempts(), BroadcastLimits.FAILURES_IN_A_ROW)
        : failuresInARow >= BroadcastLimits.FAILURES_IN_A_ROW && !isExhausted();
  }

  private boolean isProbing() {
    return progress.getAttempts() > 0 && !isExhausted();
  }

  private boolean isExhausted() {
    return progress.getAttempts() > list.retries().retries();
  }

  private boolean hasMembers() {
    return progress.getAfter() < progress.getUpTo();
  }

  /** Returns false if the member has to wait for the next step. */
  private boolean begin(ListMember member, NotificationWriter writer) {
    if (member.sinceVersion() > message.content().getListVersion()) {
      return true;
    }
    DeliveryTarget to = list.forMember(member.definition());
    ReceivedNotification copy = copyFor(to);
    if (!ports
        .matcher()
        .passesFilter(to.topic(), member.definition(), copy.content().getMessage())) {
      progress.setFiltered(progress.getFiltered() + 1).setWaiting(progress.getWaiting() - 1);
      return true;
    }
    return switch (writer.write(to, copy)) {
      case Written.Ready(RenderedDelivery delivery) -> request(counter(member), to, delivery);
      case Written.Unsent(Outcome outcome) -> {
        record(to, outcome);
        yield true;
      }
    };
  }

  private boolean request(long member, DeliveryTarget to, RenderedDelivery delivery) {
    CallSlots slots = ports.permits().calls();
    Destination destination = to.destination(ports.permits().config());
    long pausedMillis = slots.pausedMillis(destination);
    if (pausedMillis > LONGEST_PAUSE_MILLIS) {
      destinationPauseMillis = Math.min(pausedMillis, LONGEST_STORED_PAUSE_MILLIS);
      return false;
    }
    if (deadlineNanos - nowNanos() <= 0 || lane.isClosed().getAsBoolean()) {
      return false;
    }
    Reservation memory = lane.memory().forCall(list);
    if (inTime(memory.request(LaneMemory.sentBytes(message)).thenApply(_ -> 1)) == 0
        || inTime(slots.acquire(destination, 1)) == 0) {
      memory.close();
      return false;
    }
    CompletableFuture<Outcome> outcome =
        new DeliveryCall(ports, to, message.content().getMessage(), delivery, lane.isClosed())
            .make(slots.slot(destination))
            .whenComplete((_, _) -> memory.close());
    watch(member, new Call(to, outcome));
    return true;
  }

  /** Returns 0 if the step's time ends first. */
  private int inTime(CompletableFuture<Integer> granted) {
    return granted.completeOnTimeout(0, deadlineNanos - nowNanos(), TimeUnit.NANOSECONDS).join();
  }

  private void watch(long member, Call call) {
    open.put(member, call);
    call.reportTo(() -> ended.add(member));
  }

  private void awaitCalls(BooleanSupplier goesOn, long mostMillis) {
    long untilNanos = nowNanos() + TimeUnit.MILLISECONDS.toNanos(mostMillis);
    boolean hasEnded = true;
    while (hasEnded && goesOn.getAsBoolean()) {
      hasEnded = awaitOne(untilNanos);
    }
  }

  /** Records the next call that ends. Returns false if none does in time. */
  private boolean awaitOne(long untilNanos) {
    Long member;
    try {
      member = open.isEmpty() ? null : ended.poll(untilNanos - nowNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("a broadcast was interrupted", e);
    }
    if (member == null) {
      return false;
    }
    Call call = Objects.requireNonNull(open.remove(member));
    Outcome outcome = call.outcome();
    if (outcome.isOfDestination()) {
      boolean mayBeStale =
          outcome instanceof Outcome.Retry retry
              && retry.scope() == Outcome.Scope.UNCLEAR
              && progress.getDelivered() > 0;
      failuresInARow += mayBeStale && ++refusalsInARow <= STALE_IN_A_ROW ? 0 : 1;
    } else if (!outcome.isTemporary()) {
      refusalsInARow = 0;
      failuresInARow = 0;
      answers++;
      progress.clearAttempts();
    }
    record(call.to(), outcome);
    return true;
  }

  private void record(DeliveryTarget to, Outcome outcome) {
    progress.setWaiting(progress.getWaiting() - 1);
    int attempts = Math.max(1, progress.getAttempts());
    OptionalLong delay =
        outcome.isTemporary()
            ? lane.settlement().retryMillis(to, message, outcome, attempts)
            : OptionalLong.empty();
    if (outcome instanceof Outcome.Delivered) {
      progress.setDelivered(progress.getDelivered() + 1);
    } else if (delay.isPresent()) {
      progress.setRetried(progress.getRetried() + 1);
      handOver(to, delay.getAsLong(), BroadcastProgress.newBuilder().setAttempts(attempts));
    } else {
      progress.setFailed(progress.getFailed() + 1);
      if (Settlement.isDeadLetter(to, outcome)) {
        ports.metrics().undeliverable(outcome);
        lane.settlement().report(to, copyFor(to), outcome, /* isLast= */ true);
        String reason = "the broadcast's delivery failed: " + outcome.error();
        handOver(to, 0, BroadcastProgress.newBuilder().setGivenUp(reason));
        return;
      }
    }
    lane.settlement().count(to, copyFor(to), outcome, delay.isEmpty(), meters);
  }

  private ReceivedNotification copyFor(DeliveryTarget to) {
    return new ReceivedNotification(
        message.delivery(),
        message.sentMillis(),
        message.group(),
        message.content().toBuilder()
            .setSubscription(to.subscription().subscription().number())
            .build());
  }

  /** Gives a failed delivery to the list's retry queue. */
  private void handOver(DeliveryTarget to, long delayMillis, BroadcastProgress.Builder past) {
    successors.add(
        new Successor(
            SubscriberLists.queueOf(SubscriberLists.retriesOf(listId())),
            delayMillis,
            notification(to.subscription().subscription(), 0, past)));
  }

  private Notification notification(
      SubscriptionId subscription, long listVersion, BroadcastProgress.Builder state) {
    return new Notification(
        list.topic().topic(),
        message.content().getBody(),
        Notification.NO_SEQUENCE,
        subscription,
        list.protocol().text(),
        false,
        listVersion,
        Bytes.of(state.build().toByteArray()));
  }

  private OptionalLong delayMillis(int attempts) {
    return list.retries().delayMillis(attempts, ports.chance().getAsDouble());
  }

  private SubscriptionId listId() {
    return list.subscription().subscription();
  }

  private long nowNanos() {
    return ports.clock().real().monotonicNanos();
  }

  private static long counter(ListMember member) {
    return member.definition().subscription().counter();
  }
}
