package io.tern.node.delivery;

import io.tern.node.memory.DeliveryHealth;
import io.tern.node.memory.Reservation;
import io.tern.node.queues.ReceivedNotification;
import io.tern.state.QueueId;
import io.tern.state.limits.Limits;
import io.tern.topics.policy.TopicAttributeChecks;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The memory for the notifications of one {@link DeliveryLane}. Their sizes are known only after a
 * receive, so it first reserves for the largest that the topic takes.
 */
final class LaneMemory {
  /** A notification is also held as an envelope and as a request. */
  private static final long COPIES = 3;

  private final QueueId queue;
  private final LedQueues queues;
  private final DeliveryPorts ports;
  private final Runnable wake;
  private final DeliveryHealth health = new DeliveryHealth();
  private volatile String destination = "";
  private volatile boolean isNew = true;

  /** Whether its first call is being made with the memory of healthy subscriptions. */
  private volatile boolean isOnTrial;

  /**
   * @param wake runs when the lane may receive again after a trial
   */
  LaneMemory(QueueId queue, LedQueues queues, DeliveryPorts ports, Runnable wake) {
    this.wake = wake;
    this.queue = queue;
    this.queues = queues;
    this.ports = ports;
  }

  /** How many messages one receive may take; none until a trial has ended. */
  int mostMessages(DeliveryTarget to) {
    if (isNew || isOnTrial) {
      return isOnTrial ? 0 : 1;
    }
    // Trials that hang may hold the other half.
    return Math.clamp(
        ports.permits().memory().assuredBytes() / 2 / largestBytes(to), 1, Limits.BATCH_ENTRIES);
  }

  /** Receives once there is room, and holds it until the attempts have ended. */
  void receive(
      DeliveryTarget to,
      int count,
      Function<List<ReceivedNotification>, CompletableFuture<Void>> attempts) {
    Reservation memory = reservation("lane ", to, health);
    CompletableFuture<Void> room = memory.request(count * largestBytes(to));
    if (room.isDone() || !isNew) {
      var _ = receiveWith(memory, room, to, count, attempts);
      return;
    }
    Newcomers newcomers = ports.permits().newcomers();
    newcomers.arrived(to.topic().topic(), queue);
    var _ =
        room.thenApply(_ -> true)
            .completeOnTimeout(false, Newcomers.WAIT_MILLIS, TimeUnit.MILLISECONDS)
            .thenComposeAsync(
                _ ->
                    newcomers.admits(to.topic().topic(), queue, !room.isDone(), largestBytes(to))
                        ? receiveOnTrial(memory, to, attempts)
                        : receiveWith(memory, room, to, count, attempts),
                ports.work());
  }

  private CompletableFuture<Void> receiveOnTrial(
      Reservation waiting,
      DeliveryTarget to,
      Function<List<ReceivedNotification>, CompletableFuture<Void>> attempts) {
    waiting.close();
    isOnTrial = true;
    DeliveryHealth assumed = new DeliveryHealth();
    assumed.succeeded();
    Reservation memory = reservation("lane ", to, assumed);
    return receiveWith(memory, memory.request(largestBytes(to)), to, 1, attempts)
        .whenComplete((_, _) -> {
          isOnTrial = false;
          ports.permits().newcomers().release(to.topic().topic(), largestBytes(to));
          wake.run();
        });
  }

  private CompletableFuture<Void> receiveWith(
      Reservation memory,
      CompletableFuture<Void> room,
      DeliveryTarget to,
      int count,
      Function<List<ReceivedNotification>, CompletableFuture<Void>> attempts) {
    return room.thenComposeAsync(
            _ -> queues.receive(queue, count, ports.hiddenMillis(to.protocol())),
            room.isDone() ? Runnable::run : ports.work())
        .exceptionally(_ -> List.of())
        .thenCompose(messages -> {
          // A new lane may look into its queue before the first message comes.
          if (!messages.isEmpty()) {
            isNew = false;
          }
          memory.reduceTo(messages.stream().mapToLong(LaneMemory::sentBytes).sum());
          return attempts.apply(messages);
        })
        .whenComplete((_, _) -> memory.close());
  }

  /** For one call of a broadcast, which may outlive the step that has received it. */
  Reservation forCall(DeliveryTarget list) {
    return reservation("call ", list, health);
  }

  void attempted(boolean isAnswered) {
    if (isAnswered) {
      health.succeeded();
    } else {
      health.failed();
    }
  }

  static long sentBytes(ReceivedNotification message) {
    return COPIES * message.content().getMessage().getSerializedSize();
  }

  private Reservation reservation(String kind, DeliveryTarget to, DeliveryHealth state) {
    if (destination.isEmpty()) {
      destination = to.destination(ports.permits().config()).key().toString();
    }
    return ports.permits().memory().reservation(kind + queue.number(), kind + destination, state);
  }

  private static long largestBytes(DeliveryTarget to) {
    return COPIES * TopicAttributeChecks.messageBytes(to.topic().attributes());
  }
}
