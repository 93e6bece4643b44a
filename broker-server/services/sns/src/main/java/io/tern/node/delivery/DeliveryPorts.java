package io.tern.node.delivery;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.HeapBudget;
import io.tern.node.config.WallClock;
import io.tern.node.delivery.NotificationWriter.Written;
import io.tern.node.memory.MemoryShare;
import io.tern.node.metrics.DeliveryMetrics;
import io.tern.node.outbound.CallSlots;
import io.tern.node.outbound.Outcome;
import io.tern.node.queues.QueueRoutes;
import io.tern.node.queues.ReceivedNotification;
import io.tern.node.queues.Recorder;
import io.tern.node.topics.DropLog;
import io.tern.node.topics.Notifications;
import io.tern.node.topics.TopicMatcher;
import io.tern.node.topics.TopicTraffic;
import io.tern.node.tracing.RequestTrace;
import io.tern.node.tracing.Tracing;
import io.tern.proto.content.TopicMessage;
import io.tern.state.limits.BroadcastLimits;
import io.tern.state.limits.DeliveryLimits;
import io.tern.topics.policy.Protocol;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.DoubleSupplier;

/**
 * What every {@link DeliveryTask} of a node needs of it; made once, so that the permits are the
 * node's.
 *
 * @param streamMillis how long a record of a stream may wait for its batch
 * @param mostWaiting deliveries of one subscription; beyond, the oldest are given up
 * @param work the pool for rendering; small, for the work is short
 * @param chance from 0 to 1, for what must not happen all at once
 */
public record DeliveryPorts(
    CatalogueMirror mirror,
    QueueRoutes routes,
    Notifications notifications,
    Sender sender,
    long streamMillis,
    long mostWaiting,
    DeliveryMetrics metrics,
    TopicMatcher matcher,
    Tracing tracing,
    Recorder recorder,
    WallClock clock,
    ScheduledExecutorService timer,
    Executor work,
    DoubleSupplier chance,
    DropLog drops,
    Permits permits) {

  /** How many deliveries the node may have under way, each kind by itself, and their memory. */
  record Permits(
      CallSlots mails,
      CallSlots streamRecords,
      CallSlots others,
      CallSlots broadcasts,
      CallSlots broadcastMails,
      MemoryShare memory) {}

  public DeliveryPorts(
      CatalogueMirror mirror,
      QueueRoutes routes,
      Notifications notifications,
      Sender sender,
      long streamMillis,
      long mostWaiting,
      DeliveryMetrics metrics,
      TopicMatcher matcher,
      Tracing tracing,
      Recorder recorder,
      WallClock clock,
      ScheduledExecutorService timer,
      Executor work,
      DoubleSupplier chance) {
    this(
        mirror,
        routes,
        notifications,
        sender,
        streamMillis,
        mostWaiting,
        metrics,
        matcher,
        tracing,
        recorder,
        clock,
        timer,
        work,
        chance,
        new DropLog(notifications, clock),
        new Permits(
            new CallSlots(DeliveryLimits.MAILS_UNDER_WAY, DeliveryLimits.MAIL_CONNECTIONS),
            new CallSlots(
                DeliveryLimits.STREAM_RECORDS_UNDER_WAY, DeliveryLimits.STREAM_RECORDS_UNDER_WAY),
            new CallSlots(
                DeliveryLimits.DELIVERIES_UNDER_WAY, DeliveryLimits.EGRESS_CONNECTIONS_PER_HOST),
            new CallSlots(4 * BroadcastLimits.GATEWAY_REQUESTS, BroadcastLimits.GATEWAY_REQUESTS),
            new CallSlots(DeliveryLimits.MAILS_UNDER_WAY, DeliveryLimits.MAIL_CONNECTIONS - 1),
            new MemoryShare(HeapBudget.ofThisNode().notificationBytes())));
  }

  TopicTraffic traffic() {
    return matcher.traffic();
  }

  /** Renders a notification and sends it. */
  CompletableFuture<Outcome> attempt(
      NotificationWriter writer, DeliveryTarget to, ReceivedNotification message) {
    try {
      Written written = writer.write(to, message);
      // What this node's catalogue does not know may have been made a moment ago.
      return written instanceof Written.Impossible
          ? routes()
              .caughtUp()
              .thenComposeAsync(_ -> send(writer.write(to, message), message), work())
          : send(written, message);
    } catch (RuntimeException bug) {
      return CompletableFuture.failedFuture(bug);
    }
  }

  CompletableFuture<Outcome> send(Written written, ReceivedNotification message) {
    return switch (written) {
      case Written.Ready(RenderedDelivery delivery) ->
          send(message.content().getMessage(), delivery);
      case Written.Impossible(String reason) ->
          CompletableFuture.completedFuture(new Outcome.Refused(0, reason));
      case Written.Needless(String reason) ->
          CompletableFuture.completedFuture(new Outcome.Delivered(0, reason));
    };
  }

  /** Makes one attempt at a delivery, as a step of the message's trace. */
  CompletableFuture<Outcome> send(TopicMessage message, RenderedDelivery delivery) {
    RequestTrace trace = tracing.deliver(message);
    RenderedDelivery traced =
        delivery instanceof RenderedDelivery.WebPost post && !trace.traceparent().isEmpty()
            ? post.with("traceparent", trace.traceparent())
            : delivery;
    return sender
        .send(traced)
        .whenComplete((outcome, _) -> trace.end(outcome == null ? "" : outcome.error(), () -> {}));
  }

  CallSlots permits(Protocol protocol) {
    return switch (protocol) {
      case EMAIL, EMAIL_JSON -> permits.mails();
      case FIREHOSE -> permits.streamRecords();
      case HTTP, HTTPS, LAMBDA, SMS, APPLICATION, SQS -> permits.others();
    };
  }

  /** How long nobody else may take a delivery that is under way. */
  long hiddenMillis(Protocol protocol) {
    long own =
        switch (protocol) {
          case FIREHOSE -> streamMillis;
          case HTTP, HTTPS -> DeliveryLimits.EGRESS_MILLIS; // Asked for a password, it answers.
          case LAMBDA, EMAIL, EMAIL_JSON, SMS, APPLICATION, SQS -> 0;
        };
    return own + 2 * DeliveryLimits.EGRESS_MILLIS;
  }
}
