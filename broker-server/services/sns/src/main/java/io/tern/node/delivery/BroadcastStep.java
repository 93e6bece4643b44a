package io.tern.node.delivery;

import io.tern.node.catalogue.StoredRecipients;
import io.tern.node.delivery.NotificationWriter.Written;
import io.tern.node.metrics.DeliveryMetrics;
import io.tern.node.outbound.CallSlots;
import io.tern.node.outbound.Outcome;
import io.tern.node.queues.ReceivedNotification;
import io.tern.proto.content.BroadcastProgress;
import io.tern.state.Bytes;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicCommand.Successor;
import io.tern.state.catalogue.ListMember;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.limits.BroadcastLimits;
import io.tern.state.topic.Notification;
import io.tern.topics.policy.Protocol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a broadcast to the next members of its list, on a virtual thread. A run of failures pauses
 * it. It then tries the other end of the list, to tell a gateway that is down from a run of bad
 * recipients.
 */
final class BroadcastStep {
  /** The new cursor, and the notifications that replace the broadcast's. */
  record Result(BroadcastProgress progress, List<Successor> successors) {}

  private record Page(List<ListMember> members, NotificationWriter writer) {}

  private record Ended(DeliveryTarget to, ReceivedNotification copy, Outcome outcome) {}

  private static final int NEVER_STOP = Integer.MAX_VALUE;

  private final DeliveryPorts ports;
  private final DeliveryTarget list;
  private final ReceivedNotification message;
  private final Settlement settlement;
  private final DeliveryMetrics.@Nullable OfSubscription meters;
  private final BooleanSupplier isClosed;
  private final long startNanos;
  private final BroadcastProgress.Builder progress;
  private final List<Successor> successors = new ArrayList<>();
  private final BlockingQueue<Ended> ended = new LinkedBlockingQueue<>();
  private int underWay;
  private int failuresInARow;
  private int answers;

  BroadcastStep(
      DeliveryPorts ports,
      DeliveryTarget list,
      ReceivedNotification message,
      Settlement settlement,
      DeliveryMetrics.@Nullable OfSubscription meters,
      BooleanSupplier isClosed,
      long startNanos) {
    this.ports = ports;
    this.list = list;
    this.message = message;
    this.settlement = settlement;
    this.meters = meters;
    this.isClosed = isClosed;
    this.startNanos = startNanos;
    this.progress = message.content().getProgress().toBuilder();
    if (!message.content().hasProgress()) {
      progress
          .setUpTo(SubscriptionId.listed(message.content().getListVersion()).number())
          .setWaiting(
              ports.mirror().subscriptions().find(listId()).map(SubscriberLists::size).orElse(0));
    }
  }

  static int mostAtOnce(ReceivedNotification message) {
    return Math.clamp(
        BroadcastLimits.STEP_BYTES / message.content().getSerializedSize(),
        1,
        BroadcastLimits.GATEWAY_REQUESTS);
  }

  Result run() {
    long pauseMillis = progress.getAttempts() == 0 ? advance() : resume();
    boolean isFinished = progress.getAfter() >= progress.getUpTo();
    progress.setWaiting(isFinished ? 0 : Math.max(1, progress.getWaiting()));
    if (isFinished) {
      progress.clearAttempts();
    } else {
      successors.add(
          new Successor(
              SubscriberLists.queueOf(listId()),
              pauseMillis,
              notification(listId(), message.content().getListVersion(), progress)));
    }
    return new Result(progress.build(), successors);
  }

  /** Returns how long to pause. */
  private long advance() {
    send(/* fromTheEnd= */ false, BroadcastLimits.FAILURES_IN_A_ROW);
    if (failuresInARow >= BroadcastLimits.FAILURES_IN_A_ROW
        || (failuresInARow > 0 && answers == 0)) {
      progress.setAttempts(1);
      return BroadcastLimits.FIRST_PAUSE_MILLIS;
    }
    return 0;
  }

  /** Once the retry schedule is used up, every remaining member gets one attempt. */
  private long resume() {
    int attempts = progress.getAttempts();
    OptionalLong pause = delayMillis(attempts);
    if (pause.isPresent()) {
      send(/* fromTheEnd= */ true, Math.min(attempts, BroadcastLimits.FAILURES_IN_A_ROW));
      if (answers == 0) {
        send(/* fromTheEnd= */ false, failuresInARow + 1);
      }
      if (answers == 0) {
        progress.setAttempts(attempts + Integer.signum(failuresInARow));
        return failuresInARow == 0 ? 0 : pause.getAsLong();
      }
    }
    send(/* fromTheEnd= */ false, NEVER_STOP);
    return 0;
  }

  /**
   * Moves one end of the cursor, until so many deliveries have failed in a row. From the list's
   * end, one answer is enough.
   */
  private void send(boolean fromTheEnd, int mostFailures) {
    Page page = ports.mirror().recipients().read(() -> read(fromTheEnd)).join();
    int taken = 0;
    for (ListMember member : page.members()) {
      while (underWay > 0 && (underWay >= window(mostFailures) || !ended.isEmpty())) {
        awaitOne();
      }
      if (failuresInARow >= mostFailures
          || (fromTheEnd && answers > 0)
          || !begin(member, page.writer())) {
        break;
      }
      taken++;
      var _ =
          fromTheEnd ? progress.setUpTo(member.number() - 1) : progress.setAfter(member.number());
    }
    while (underWay > 0) {
      awaitOne();
    }
    if (taken == page.members().size() && taken < BroadcastLimits.STEP_SUBSCRIBERS) {
      progress.setAfter(progress.getUpTo());
    }
  }

  /** Each answer allows one more request at once. After a failure, few are risked. */
  private long window(int mostFailures) {
    return Math.min(
        mostAtOnce(message),
        (long) mostFailures + (failuresInARow == 0 ? answers : -failuresInARow));
  }

  private Page read(boolean fromTheEnd) {
    StoredRecipients recipients = ports.mirror().recipients();
    List<ListMember> members =
        recipients.members(
            listId(),
            progress.getAfter(),
            progress.getUpTo(),
            BroadcastLimits.STEP_SUBSCRIBERS,
            fromTheEnd);
    Map<ResourceKey, ResourceDefinition> devices = new HashMap<>();
    for (ListMember member : members) {
      PhoneAndPush.device(member.definition().endpoint())
          .flatMap(recipients::endpoint)
          .ifPresent(device -> devices.put(device.key(), device));
    }
    return new Page(
        members,
        new NotificationWriter(
            ports.notifications(),
            new PhoneAndPush(
                ports.mirror().resources(),
                key -> Optional.ofNullable(devices.get(key)),
                ports.clock())));
  }

  /** Returns false if the member has to wait for the next step. */
  private boolean begin(ListMember member, NotificationWriter writer) {
    if (member.sinceVersion() > message.content().getListVersion()) {
      return true;
    }
    DeliveryTarget to = list.forMember(member.definition());
    ReceivedNotification copy =
        new ReceivedNotification(
            message.delivery(),
            message.sentMillis(),
            message.group(),
            message.content().toBuilder().setSubscription(member.number()).build());
    if (!ports
        .matcher()
        .passesFilter(to.topic(), member.definition(), copy.content().getMessage())) {
      progress.setFiltered(progress.getFiltered() + 1);
    } else {
      Written written = writer.write(to, copy);
      if (!(written instanceof Written.Ready)) {
        record(new Ended(to, copy, ports.send(written, copy).join()));
      } else if (!request(to, copy, written)) {
        return false;
      }
    }
    progress.setWaiting(progress.getWaiting() - 1);
    return true;
  }

  private boolean request(DeliveryTarget to, ReceivedNotification copy, Written written) {
    Object server = to.destination();
    CallSlots slots =
        server == Protocol.EMAIL ? ports.permits().broadcastMails() : ports.permits().broadcasts();
    long leftNanos =
        TimeUnit.MILLISECONDS.toNanos(BroadcastLimits.STEP_MILLIS)
            - (ports.clock().real().monotonicNanos() - startNanos);
    if (leftNanos <= 0 || isClosed.getAsBoolean()) {
      return false;
    }
    CompletableFuture<Integer> slot = slots.acquire(server, 1);
    if (slot.copy().completeOnTimeout(0, leftNanos, TimeUnit.NANOSECONDS).join() == 0) {
      var _ = slot.thenAccept(late -> slots.release(server, late));
      return false;
    }
    underWay++;
    var _ =
        slot.thenCompose(_ -> ports.send(written, copy))
            .exceptionally(bug -> new Outcome.Retry(0, "no attempt could be made: " + bug))
            .thenAccept(outcome -> {
              slots.release(server, 1);
              ended.add(new Ended(to, copy, outcome));
            });
    return true;
  }

  private void awaitOne() {
    Ended next;
    try {
      next = ended.take();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("a broadcast was interrupted", e);
    }
    underWay--;
    if (next.outcome() instanceof Outcome.Retry) {
      failuresInARow++;
    } else {
      failuresInARow = 0;
      answers++;
      progress.clearAttempts();
    }
    record(next);
  }

  private void record(Ended delivery) {
    boolean isLost = false;
    int attempts = Math.max(1, progress.getAttempts());
    OptionalLong delay =
        delivery.outcome() instanceof Outcome.Retry ? delayMillis(attempts) : OptionalLong.empty();
    if (delivery.outcome() instanceof Outcome.Delivered) {
      progress.setDelivered(progress.getDelivered() + 1);
    } else if (delay.isPresent()) {
      progress.setRetried(progress.getRetried() + 1);
      handOver(delivery, delay.getAsLong(), BroadcastProgress.newBuilder().setAttempts(attempts));
    } else {
      progress.setFailed(progress.getFailed() + 1);
      isLost = delivery.to().deadLetter() == null;
      if (!isLost) {
        handOver(
            delivery,
            0,
            BroadcastProgress.newBuilder()
                .setGivenUp("the broadcast's delivery failed: " + delivery.outcome().error()));
        return;
      }
    }
    settlement.count(delivery.to(), delivery.copy(), delivery.outcome(), isLost, meters);
  }

  /** Gives a failed delivery to the list's retry queue. */
  private void handOver(Ended delivery, long delayMillis, BroadcastProgress.Builder past) {
    successors.add(
        new Successor(
            SubscriberLists.queueOf(SubscriberLists.retriesOf(listId())),
            delayMillis,
            notification(delivery.to().subscription().subscription(), 0, past)));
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
}
