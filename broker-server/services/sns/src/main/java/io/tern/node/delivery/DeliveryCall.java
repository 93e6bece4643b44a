package io.tern.node.delivery;

import io.tern.node.outbound.CallSlots;
import io.tern.node.outbound.CallSlots.Slot;
import io.tern.node.outbound.Destination;
import io.tern.node.outbound.FunctionSender;
import io.tern.node.outbound.Outcome;
import io.tern.node.tracing.RequestTrace;
import io.tern.proto.content.TopicMessage;
import io.tern.state.limits.DeliveryLimits;
import io.tern.topics.policy.Protocol.EndpointClass;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * One attempt at one delivery. If it fails only because this node was finding out how much the
 * destination takes, the call is repeated, and uses up no retry.
 */
final class DeliveryCall {
  /** By then the calls beside it have shown whether the destination is overloaded. */
  private static final long BEFORE_REPEAT_MILLIS = 250;

  /** What a full server answers, if it takes the connection at all. */
  private static final Set<Integer> FULL = Set.of(0, 421, 429, 503);

  private final DeliveryPorts ports;
  private final DeliveryTarget to;
  private final TopicMessage message;
  private final RenderedDelivery delivery;
  private final BooleanSupplier isClosed;
  private final long startNanos;
  private int repeats;

  DeliveryCall(
      DeliveryPorts ports,
      DeliveryTarget to,
      TopicMessage message,
      RenderedDelivery delivery,
      BooleanSupplier isClosed) {
    this.ports = ports;
    this.to = to;
    this.message = message;
    this.delivery = delivery;
    this.isClosed = isClosed;
    this.startNanos = ports.clock().real().monotonicNanos();
  }

  /** Releases the slot when the call ends. The result never fails. */
  CompletableFuture<Outcome> make(Slot slot) {
    Providers providers = ports.permits().providers();
    Outcome postponed = repeats == 0 ? providers.postponement(delivery) : null;
    if (postponed != null) {
      slot.release();
      return CompletableFuture.completedFuture(postponed);
    }
    UnaryOperator<Outcome> judge = providers.begin(delivery, repeats > 0);
    slot.begin();
    return CompletableFuture.completedFuture(delivery)
        .thenCompose(this::send)
        .exceptionally(DeliveryCall::impossible)
        .thenCompose(answer -> {
          Outcome outcome = judge.apply(answer);
          // A refusal is no sign of load, even if it is not believed.
          slot.end(answer instanceof Outcome.Retry ? outcome : answer);
          return answer instanceof Outcome.Retry && mayRepeat(slot, outcome)
              ? new CompletableFuture<Outcome>()
                  .completeOnTimeout(
                      outcome, BEFORE_REPEAT_MILLIS << repeats++, TimeUnit.MILLISECONDS)
                  .thenCompose(failure -> repeat(slot, failure))
              : CompletableFuture.completedFuture(outcome);
        })
        .exceptionally(DeliveryCall::impossible);
  }

  static Outcome impossible(Throwable bug) {
    return new Outcome.Retry(0, "no attempt could be made: " + bug);
  }

  /** As a step of the message's trace. */
  private CompletableFuture<Outcome> send(RenderedDelivery plain) {
    RequestTrace trace = ports.tracing().deliver(message);
    RenderedDelivery traced =
        plain instanceof RenderedDelivery.WebPost post && !trace.traceparent().isEmpty()
            ? post.with("traceparent", trace.traceparent())
            : plain;
    return ports
        .sender()
        .send(traced)
        .thenApply(outcome ->
            plain instanceof RenderedDelivery.FunctionCall && to.deadLetter() != null
                ? FunctionSender.withDeadLetterQueue(outcome)
                : outcome)
        .whenComplete((outcome, _) -> trace.end(outcome == null ? "" : outcome.error(), () -> {}));
  }

  /** A repeat would not count towards {@code maxReceivesPerSecond}. */
  private boolean mayRepeat(Slot slot, Outcome outcome) {
    return to.perSecond() == 0
        && outcome.isOfDestination()
        && outcome.afterMillis() == 0
        && leftNanos() > TimeUnit.MILLISECONDS.toNanos(BEFORE_REPEAT_MILLIS << repeats)
        && (isPaced(outcome) || slot.isBeyondUsual());
  }

  private boolean isPaced(Outcome outcome) {
    return outcome.isThrottled() && to.protocol().endpointClass() == EndpointClass.CUSTOMER_MANAGED;
  }

  private CompletableFuture<Outcome> repeat(Slot failed, Outcome outcome) {
    if (isClosed.getAsBoolean() || !(FULL.contains(outcome.status()) || failed.hasMetOverload())) {
      return CompletableFuture.completedFuture(outcome);
    }
    CallSlots slots = ports.permits().calls();
    Destination destination = failed.destination();
    return slots
        .acquire(destination, 1)
        .completeOnTimeout(0, leftNanos(), TimeUnit.NANOSECONDS)
        .thenComposeAsync(
            granted ->
                granted == 0
                    ? CompletableFuture.completedFuture(outcome)
                    : make(slots.slot(destination)),
            Thread::startVirtualThread);
  }

  private long leftNanos() {
    return TimeUnit.MILLISECONDS.toNanos(DeliveryLimits.REPEAT_MILLIS)
        - (ports.clock().real().monotonicNanos() - startNanos);
  }
}
