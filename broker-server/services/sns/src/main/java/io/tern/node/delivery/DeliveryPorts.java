package io.tern.node.delivery;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.HeapBudget;
import io.tern.node.config.WallClock;
import io.tern.node.memory.MemoryShare;
import io.tern.node.metrics.DeliveryMetrics;
import io.tern.node.outbound.CallSlots;
import io.tern.node.queues.QueueRoutes;
import io.tern.node.queues.Recorder;
import io.tern.node.topics.DropLog;
import io.tern.node.topics.Notifications;
import io.tern.node.topics.TopicMatcher;
import io.tern.node.topics.TopicTraffic;
import io.tern.node.tracing.Tracing;
import io.tern.state.limits.BroadcastLimits;
import io.tern.state.limits.DeliveryLimits;
import io.tern.topics.policy.Protocol;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.ObjLongConsumer;

/**
 * What every {@link DeliveryTask} of a node needs of it; made once, so that the permits are the
 * node's.
 *
 * @param mostWaiting deliveries of one subscription; beyond, the oldest are given up
 * @param work the pool for rendering; small, for the work is short
 * @param chance from 0 to 1, for what must not happen all at once
 */
record DeliveryPorts(
    CatalogueMirror mirror,
    QueueRoutes routes,
    Notifications notifications,
    Sender sender,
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
    FinalFailures failures,
    Permits permits) {

  /**
   * What the node may have under way, each kind by itself.
   *
   * @param steps of broadcasts
   */
  record Permits(
      CallSlots calls,
      CallSlots streamRecords,
      CallSlots steps,
      DeliveryConfig config,
      Providers providers,
      MemoryShare memory,
      Newcomers newcomers) {

    static Permits of(
        DeliveryConfig config,
        DeadDevices devices,
        DeliveryMetrics metrics,
        WallClock clock,
        ScheduledExecutorService timer) {
      ObjLongConsumer<Runnable> later =
          (task, nanos) -> {
            try {
              var _ = timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException stopping) {
              // The queues keep what has not been delivered.
            }
          };
      MemoryShare memory = new MemoryShare(HeapBudget.ofThisNode().notificationBytes());
      return new Permits(
          new CallSlots(DeliveryLimits.DELIVERIES_UNDER_WAY, clock::monotonicNanos, later),
          new CallSlots(DeliveryLimits.STREAM_RECORDS_UNDER_WAY, clock::monotonicNanos, later),
          new CallSlots(BroadcastLimits.STEPS),
          config,
          new Providers(config.providers(), devices, metrics, clock, later),
          memory,
          new Newcomers(memory.assuredBytes() / 2));
    }
  }

  TopicTraffic traffic() {
    return matcher.traffic();
  }

  /** How long nobody else may take a delivery that is under way. */
  long hiddenMillis(Protocol protocol) {
    long own =
        switch (protocol) {
          case HTTP, HTTPS -> DeliveryLimits.EGRESS_MILLIS; // Asked for a password, it answers.
          case LAMBDA, EMAIL, EMAIL_JSON, SMS, APPLICATION, FIREHOSE, SQS -> 0;
        };
    return own + 2 * DeliveryLimits.EGRESS_MILLIS;
  }
}
