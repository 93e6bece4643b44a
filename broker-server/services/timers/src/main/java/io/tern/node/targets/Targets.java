package io.tern.node.targets;

import io.tern.disk.ServiceCodec;
import io.tern.node.access.ServiceIdentities;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.metrics.FunctionMetrics;
import io.tern.node.outbound.FunctionClient;
import io.tern.node.outbound.FunctionSender;
import io.tern.node.outbound.Outcome;
import io.tern.node.outbound.Quotes;
import io.tern.node.queues.QueueRouter;
import io.tern.node.service.NodeContext;
import io.tern.node.sqs.NewMessages;
import io.tern.node.timerstore.TimerKeys;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Destination;
import io.tern.proto.timers.NewDelivery;
import io.tern.proto.timers.Route;
import io.tern.protocols.MessageDigests;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.Command;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.ErrorCode;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Takes deliveries to their targets: to queues through the log, and to all others by a call. */
public final class Targets implements AutoCloseable {
  /** How an attempt has ended. */
  public sealed interface Result {}

  /** The target has it. */
  public record Sent() implements Result {}

  /** It enters its queue with the next commit. */
  public record Queued(NewDelivery message) implements Result {}

  /** The target does not have it. */
  public record Failed(TargetFailure failure, boolean isThrottled) implements Result {
    public Failed(TargetFailure failure) {
      this(failure, failure.code().equals("THROTTLING"));
    }
  }

  /**
   * This cluster has no room, no leader, no valid credentials or no author for it at the moment.
   * That uses up no retry.
   */
  public record Waiting(String reason) implements Result {}

  /** The source of the events of alarms, which may use their reserve. No client can name it. */
  public static final String ALARM_SOURCE = "aws.cloudwatch";

  private static final long QUEUE_PAUSE_MILLIS = 1_000;
  private static final long LONGEST_QUEUE_PAUSE_MILLIS = 30_000;

  private final NodeContext node;
  private final QueueRouter queues;
  private final NewMessages messages;
  private final RowCipher cipher;
  private final CompletableFuture<OperationHandlers> handlers = new CompletableFuture<>();
  private final CompletableFuture<Consumer<Delivery>> buses = new CompletableFuture<>();
  private @Nullable FunctionClient functions;

  public Targets(NodeContext node, QueueRouter queues) {
    this.node = node;
    this.queues = queues;
    this.messages =
        new NewMessages(
            new MessageDigests(), node.mirror().keyring(), node.metrics().resourceSamples());
    this.cipher = new RowCipher(node.mirror().keyring());
  }

  /** Sends with these handlers from now on, without their permission check. */
  public void sendWith(OperationHandlers operations) {
    handlers.complete(new OperationHandlers(OperationTable.TERN).and(operations));
  }

  /** Sets what puts a delivery on its bus. It may block, and throws if it fails. */
  public void putEventsWith(Consumer<Delivery> receiver) {
    buses.complete(receiver);
  }

  /** Whether the node has started far enough to know its keys and policies. */
  public boolean isReady() {
    return handlers.isDone() && node.connectors().isReady();
  }

  public RowCipher cipher() {
    return cipher;
  }

  /**
   * A new delivery as it goes into the log. Whatever cannot enter a queue at once becomes a pending
   * row, so that all failures are handled in one place, with a mirror that is up to date.
   */
  public NewDelivery prepare(Delivery delivery) {
    String arn = destination(delivery).getArn();
    return !delivery.getGivenUp()
            && TargetKind.of(arn) == TargetKind.QUEUE
            && attempt(delivery, /* wasRefused= */ false) instanceof Queued queued
        ? queued.message()
        : pending(delivery, 0);
  }

  public NewDelivery pending(Delivery delivery, long delayMillis) {
    return NewDelivery.newBuilder()
        .setOwner(delivery.getOwner())
        .setLane(TimerKeys.Lane.of(delivery.getOwner(), destination(delivery).getArn()).target())
        .setDelayMillis(delayMillis)
        .setDeadLetter(delivery.getGivenUp())
        .setDelivery(cipher.seal(delivery.getOwner(), delivery))
        .build();
  }

  /**
   * Makes one attempt. It blocks, unless the target is a queue.
   *
   * @param wasRefused whether its queue did not take it the last time
   */
  public Result attempt(Delivery delivery, boolean wasRefused) {
    Route route = delivery.getRoute();
    String arn = destination(delivery).getArn();
    if (arn.isEmpty()) {
      return failed(
          TargetFailure.NO_RESOURCE, delivery.getAttributesOrDefault("ERROR_MESSAGE", ""), false);
    }
    if (wasRefused && TargetFailure.leftMillis(delivery) <= 0) {
      return failed("THROTTLING", "The queue is full, or its partition is unavailable.", true);
    }
    try {
      TargetAccess access = new TargetAccess(node);
      Optional<String> refusal = access.refusal(route, destination(delivery));
      if (refusal.isPresent()) {
        return access.needsAuthor(route, destination(delivery))
                && TargetFailure.leftMillis(delivery) > 0
            ? new Waiting(refusal.get())
            : failed(TargetFailure.NO_PERMISSIONS, refusal.get(), false);
      }
      return send(delivery);
    } catch (IOException | RuntimeException failure) {
      TargetFailure known = TargetFailure.of(failure);
      return known.isTemporary() && TargetFailure.leftMillis(delivery) > 0
          ? new Waiting(known.message())
          : new Failed(known);
    }
  }

  /** An attempt whose permissions have been checked. Most failures are thrown. */
  public Result send(Delivery delivery) throws IOException {
    Route route = delivery.getRoute();
    String arn = destination(delivery).getArn();
    return switch (TargetKind.of(arn)) {
      case QUEUE -> enqueue(delivery, Arn.split(arn).orElseThrow());
      case TOPIC -> call(delivery, TargetRequests.toTopic(route, body(delivery)));
      case STREAM -> call(delivery, TargetRequests.toStream(route, body(delivery)));
      case DELIVERY_STREAM ->
          call(delivery, TargetRequests.toDeliveryStream(route, body(delivery)));
      case FUNCTION -> invoke(delivery, arn);
      case BUS -> {
        buses.join().accept(delivery.toBuilder().setBody(body(delivery)).build());
        yield new Sent();
      }
    };
  }

  /** Waiting for a queue uses up no retries, so that a failover cannot exhaust them. */
  private Queued enqueue(Delivery delivery, Arn arn) {
    QueueDefinition queue =
        node.mirror()
            .find(new QueueName(arn.account(), arn.resource()))
            .orElseThrow(() -> new TernException(ErrorCode.QUEUE_DOES_NOT_EXIST));
    if (!delivery.getRoute().getEventSource().equals(ALARM_SOURCE)) {
      node.directory().requireUnthrottled(queue);
    }
    SendMessageRequest request = TargetRequests.toQueue(delivery);
    QueuePart part =
        Arn.isFifo(arn.resource())
            ? queue.partOfGroup(request.getMessageGroupId())
            : queues.partInTurn(queue);
    Command.SendMessage message = messages.command(caller(delivery), queue, part, request);
    long pauseMillis = pauseMillis(delivery);
    Delivery.Builder ifRefused =
        delivery.toBuilder().setAgeMillis(delivery.getAgeMillis() + pauseMillis);
    if (request.getMessageBody().equals(delivery.getBody())) {
      ifRefused.clearBody();
    }
    return new Queued(
        pending(ifRefused.build(), pauseMillis).toBuilder()
            .setMessage(ServiceCodec.encodeMessage(message))
            .setPartition(part.partition().number())
            .build());
  }

  /** The row of a delivery that is {@link Waiting}. */
  public NewDelivery postponed(Delivery delivery) {
    long pauseMillis = pauseMillis(delivery);
    return pending(
        delivery.toBuilder().setAgeMillis(delivery.getAgeMillis() + pauseMillis).build(),
        pauseMillis);
  }

  private static long pauseMillis(Delivery delivery) {
    return Math.clamp(delivery.getAgeMillis() / 4, QUEUE_PAUSE_MILLIS, LONGEST_QUEUE_PAUSE_MILLIS);
  }

  private Sent call(Delivery delivery, TargetRequests.Call call) {
    var _ = handlers.join().handle(call.operation(), caller(delivery), call.request()).join();
    return new Sent();
  }

  private Result invoke(Delivery delivery, String arn) throws IOException {
    Outcome outcome = functions().send(arn, body(delivery), delivery.getTraceHeader()).join();
    return result(
        delivery,
        delivery.getRoute().hasDeadLetters()
            ? FunctionSender.withDeadLetterQueue(outcome)
            : outcome);
  }

  private static String errorCode(Outcome outcome) {
    return switch (outcome.status()) {
      case 401, 403 -> TargetFailure.NO_PERMISSIONS;
      case 404 -> TargetFailure.NO_RESOURCE;
      default -> TargetFailure.FROM_TARGET;
    };
  }

  private static Result result(Delivery delivery, Outcome outcome) {
    return switch (outcome) {
      case Outcome.Delivered _ -> new Sent();
      case Outcome.Retry retry ->
          new Failed(
              new TargetFailure(TargetFailure.FROM_TARGET, quoted(retry.reason()), true),
              retry.isThrottled());
      case Outcome.Blocked blocked ->
          TargetFailure.leftMillis(delivery) > 0
              ? new Waiting(Quotes.removed(quoted(blocked.reason())))
              : failed(errorCode(blocked), quoted(blocked.reason()), false);
      case Outcome.Undeliverable nobody ->
          failed(TargetFailure.NO_RESOURCE, nobody.reason(), false);
      case Outcome.Refused refused -> failed(errorCode(refused), quoted(refused.reason()), false);
      case Outcome.Forbidden forbidden ->
          failed(TargetFailure.NO_PERMISSIONS, forbidden.reason(), false);
    };
  }

  /** What follows the colon may be the body of the response. */
  private static String quoted(String reason) {
    int colon = reason.indexOf(": ");
    return colon < 0
        ? reason
        : Quotes.added(reason.substring(0, colon), reason.substring(colon + 2));
  }

  private static Failed failed(String code, String message, boolean isTemporary) {
    return new Failed(new TargetFailure(code, message, isTemporary));
  }

  /**
   * The delivery with the permissions, dead-letter queue and retry policy of a newer route to its
   * target.
   */
  public static Delivery rerouted(Delivery delivery, Route current) {
    Route old = delivery.getRoute();
    if (!current.getTarget().getArn().equals(old.getTarget().getArn())
        || (delivery.getGivenUp() && !current.hasDeadLetters())) {
      return delivery;
    }
    return delivery.toBuilder()
        .setRoute(
            current.toBuilder()
                .setUniversal(old.getUniversal())
                .setKey(old.getKey())
                .setEventSource(old.getEventSource())
                .setDetailType(old.getDetailType())
                .setSubject(old.getSubject()))
        .build();
  }

  /** Where it goes next. The ARN is empty if it was given up and has no dead-letter queue. */
  public static Destination destination(Delivery delivery) {
    return delivery.getGivenUp()
        ? delivery.getRoute().getDeadLetters()
        : delivery.getRoute().getTarget();
  }

  static String body(Delivery delivery) {
    String placeholder = delivery.getAttemptPlaceholder();
    return placeholder.isEmpty()
        ? delivery.getBody()
        : delivery.getBody().replace(placeholder, Integer.toString(delivery.getRetries() + 1));
  }

  private static Caller caller(Delivery delivery) {
    Arn target = Arn.split(destination(delivery).getArn()).orElseThrow();
    // Permissions have been checked. A topic gives its reserve to what CloudWatch publishes.
    String service =
        !delivery.getGivenUp() && delivery.getRoute().getEventSource().equals(ALARM_SOURCE)
            ? "cloudwatch"
            : Arn.split(delivery.getRoute().getSourceArn()).orElseThrow().service();
    return new Caller(
        ServiceIdentities.of(service + ".amazonaws.com", target.account(), target.region()),
        "",
        delivery.getTraceHeader().isEmpty() ? null : delivery.getTraceHeader(),
        DeliveryOrigins.passedOn(delivery),
        /* userAgentAcceptsHtml= */ false,
        Thread::startVirtualThread,
        new CompletableFuture<>());
  }

  private synchronized FunctionClient functions() throws IOException {
    if (functions == null) {
      functions =
          new FunctionClient(
              node.vertx(),
              node.config().delivery(),
              node.clock(),
              new FunctionMetrics(node.metrics().resourceSamples()));
    }
    return functions;
  }

  @Override
  public synchronized void close() {
    if (functions != null) {
      functions.close();
    }
  }
}
