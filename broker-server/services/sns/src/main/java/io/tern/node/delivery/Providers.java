package io.tern.node.delivery;

import io.tern.node.config.PushConfig;
import io.tern.node.config.WallClock;
import io.tern.node.delivery.RenderedDelivery.PushMessage;
import io.tern.node.metrics.DeliveryMetrics;
import io.tern.node.outbound.Outcome;
import io.tern.node.outbound.Outcome.Scope;
import io.tern.state.limits.DeliveryLimits;
import io.tern.state.limits.StatsLimits;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the destinations that the operator has configured: platform applications, functions,
 * delivery streams, and the SMS and mail providers. It decides whose failure a call's is, with a
 * {@link ProviderRecord} and a {@link RecipientPace} for each, disables dead devices, and reports
 * providers in trouble.
 */
final class Providers {
  private static final Logger LOG = LoggerFactory.getLogger(Providers.class);
  private static final int NOT_FOUND = 404;
  private static final int GONE = 410;

  /** The statuses of HTTP and SMTP that only a working provider gives, for one message. */
  private static final Set<Integer> CLEAR_REFUSALS = Set.of(GONE, 413, 552);

  private final PushConfig direct;
  private final DeadDevices devices;
  private final DeliveryMetrics metrics;
  private final WallClock clock;
  private final ObjLongConsumer<Runnable> timer;
  private final Map<String, Provider> providers = new ConcurrentHashMap<>();

  /**
   * @param timer runs a task after so many nanoseconds
   */
  Providers(
      PushConfig direct,
      DeadDevices devices,
      DeliveryMetrics metrics,
      WallClock clock,
      ObjLongConsumer<Runnable> timer) {
    this.direct = direct;
    this.devices = devices;
    this.metrics = metrics;
    this.clock = clock;
    this.timer = timer;
  }

  /** The outcome of a delivery whose recipient must wait for its turn; null if it need not. */
  @Nullable Outcome postponement(RenderedDelivery delivery) {
    Provider provider = providerOf(delivery);
    long waitMillis = provider == null ? 0 : provider.admit(recipientOf(delivery));
    return waitMillis == 0
        ? null
        : new Outcome.Retry(0, "the provider limits this recipient", Scope.RECIPIENT, waitMillis);
  }

  /**
   * A call begins. The result must get its outcome, and turns that into the delivery's.
   *
   * @param isRepeat whether this call is repeated because the provider seemed overloaded
   */
  UnaryOperator<Outcome> begin(RenderedDelivery delivery, boolean isRepeat) {
    Provider provider = providerOf(delivery);
    if (provider == null) {
      return UnaryOperator.identity();
    }
    long call = provider.begin();
    return outcome -> disableIfDead(delivery, provider.judge(call, isRepeat, delivery, outcome));
  }

  /** For a reset. */
  void forget() {
    providers.values().forEach(Provider::remove);
  }

  private @Nullable Provider providerOf(RenderedDelivery delivery) {
    String name =
        switch (delivery) {
          case PushMessage push ->
              push.endpoint()
                  .substring(0, push.endpoint().lastIndexOf('/'))
                  .replace(":endpoint/", ":app/");
          case RenderedDelivery.FunctionCall call -> call.function();
          case RenderedDelivery.TextMessage _ -> "sms";
          case RenderedDelivery.Mail _ -> "email";
          case RenderedDelivery.StreamRecord line -> line.stream();
          case RenderedDelivery.WebPost _ -> null;
        };
    return name == null ? null : providers.computeIfAbsent(name, Provider::new);
  }

  private static String recipientOf(RenderedDelivery delivery) {
    return switch (delivery) {
      case PushMessage push -> push.endpoint();
      case RenderedDelivery.TextMessage text -> text.to();
      case RenderedDelivery.Mail mail -> mail.to();
      default -> "";
    };
  }

  /**
   * Whether the sender may be at fault. APNs and FCM call every token invalid if the application
   * has the wrong environment, bundle ID or project.
   */
  private boolean isUnclearRefusal(RenderedDelivery delivery, Outcome outcome) {
    return outcome.status() != 0
        && switch (outcome) {
          case Outcome.Refused(int status, String reason) ->
              !CLEAR_REFUSALS.contains(status)
                  && switch (delivery) {
                    // APNs and FCM name the fault of a message, but a gateway's 400 may be about
                    // its template.
                    case PushMessage push -> !direct.serves(push.platform());
                    case RenderedDelivery.Mail _ -> !MailReplies.namesMailbox(reason);
                    default -> delivery instanceof RenderedDelivery.TextMessage;
                  };
          case Outcome.Undeliverable(Outcome.Cause cause, int status, _) ->
              cause == Outcome.Cause.DEAD_DEVICE && !isUnknownToken(status);
          default -> false;
        };
  }

  private static boolean isUnknownToken(int status) {
    return status == NOT_FOUND || status == GONE;
  }

  private Outcome disableIfDead(RenderedDelivery delivery, Outcome outcome) {
    boolean isDead =
        outcome instanceof Outcome.Undeliverable
            || (outcome instanceof Outcome.Refused && isUnknownToken(outcome.status()));
    if (!isDead || !(delivery instanceof PushMessage push)) {
      return outcome;
    }
    devices.disable(push);
    return outcome instanceof Outcome.Refused(int status, String reason)
        ? new Outcome.Undeliverable(Outcome.Cause.DEAD_DEVICE, status, reason)
        : outcome;
  }

  private static long millisOf(WallClock clock) {
    return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
  }

  /** The lock, the timer and the metrics of one provider. */
  private final class Provider {
    private final String name;
    private final ProviderRecord record = new ProviderRecord();
    private final RecipientPace pace = new RecipientPace();
    private long usedMillis = millisOf(clock.real());
    private long loggedMillis = usedMillis - StatsLimits.ERROR_LOG_MILLIS;
    private boolean isRemoved;
    private String shownFault = "";
    private Runnable hideFault = () -> {};
    private @Nullable Runnable hideThrottling;
    private volatile long throttledUntilMillis = Long.MIN_VALUE;

    Provider(String name) {
      this.name = name;
      removeAfter(DeliveryLimits.IDLE_PROVIDER_MILLIS);
    }

    synchronized long admit(String recipient) {
      long waitMillis = pace.admit(recipient, millisOf(clock));
      if (waitMillis > 0) {
        showThrottling(waitMillis);
      }
      return waitMillis;
    }

    synchronized long begin() {
      usedMillis = millisOf(clock.real());
      return record.begin();
    }

    synchronized Outcome judge(
        long call, boolean isRepeat, RenderedDelivery delivery, Outcome outcome) {
      String recipient = recipientOf(delivery);
      Outcome judged = outcome;
      if (outcome instanceof Outcome.Delivered) {
        record.accepted(call, recipient);
        pace.accepted(recipient);
      } else if (outcome instanceof Outcome.Retry retry && retry.isThrottled()) {
        record.ignored();
        judged = throttled(recipient, isRepeat, retry);
      } else if (outcome.isTemporary()) {
        record.failed(outcome);
        if (outcome instanceof Outcome.Retry && outcome.status() == 0 && !recipient.isEmpty()) {
          pace.unanswered(recipient, millisOf(clock));
        }
      } else if (!isUnclearRefusal(delivery, outcome)) {
        record.ignored();
      } else if (!record.refused(call, recipient, outcome)) {
        judged = new Outcome.Retry(outcome.status(), outcome.detail(), Scope.UNCLEAR, 0);
      }
      showFault(isRemoved ? "" : record.fault());
      return judged;
    }

    private Outcome throttled(String recipient, boolean isRepeat, Outcome.Retry retry) {
      long nowMillis = millisOf(clock);
      boolean isOfProvider =
          retry.scope() == Scope.DESTINATION
              || (retry.scope() == Scope.EITHER
                  && pace.isOfProvider(recipient, isRepeat, nowMillis));
      long waitMillis =
          isOfProvider ? retry.afterMillis() : pace.hold(recipient, retry.afterMillis(), nowMillis);
      showThrottling(waitMillis);
      Scope scope = isOfProvider ? Scope.DESTINATION : Scope.RECIPIENT;
      return new Outcome.Retry(retry.status(), retry.reason(), scope, waitMillis);
    }

    synchronized void remove() {
      isRemoved = true;
      showFault("");
      if (hideThrottling != null) {
        hideThrottling.run();
        hideThrottling = null;
      }
      providers.remove(name, this);
    }

    private void removeAfter(long millis) {
      timer.accept(this::removeIfIdle, TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private synchronized void removeIfIdle() {
      long leftMillis = usedMillis + DeliveryLimits.IDLE_PROVIDER_MILLIS - millisOf(clock.real());
      if (leftMillis > 0 || (!isRemoved && isThrottled())) {
        removeAfter(leftMillis > 0 ? leftMillis : DeliveryLimits.IDLE_PROVIDER_MILLIS);
      } else {
        remove();
      }
    }

    private boolean isThrottled() {
      return millisOf(clock) < throttledUntilMillis;
    }

    private void showThrottling(long waitMillis) {
      throttledUntilMillis =
          Math.max(
              throttledUntilMillis, millisOf(clock) + waitMillis + DeliveryLimits.PACED_MILLIS);
      if (hideThrottling == null && !isRemoved) {
        hideThrottling = metrics.destinationThrottled(name, this::isThrottled);
      }
    }

    /** The first cause stays, so that changing answers do not restart the alert. */
    private void showFault(String fault) {
      if (fault.isEmpty() == shownFault.isEmpty()) {
        return;
      }
      shownFault = fault;
      hideFault.run();
      hideFault = fault.isEmpty() ? () -> {} : metrics.destinationFailing(name, fault);
      long nowMillis = millisOf(clock.real());
      if (!fault.isEmpty() && nowMillis - loggedMillis >= StatsLimits.ERROR_LOG_MILLIS) {
        loggedMillis = nowMillis;
        LOG.warn("a destination is failing destination={} cause={}", name, fault);
      }
    }
  }
}
