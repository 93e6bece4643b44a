package io.tern.node.timers;

import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.console.DeliveryFailure;
import io.tern.proto.timers.Route;
import io.tern.proto.timers.SavedFailures;
import io.tern.state.limits.StatsLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The recent failures of one schedule at one target, or of one target of a rule or an alarm. */
final class FailureHistory {
  /** The latest first, one for each due time. */
  private final List<DeliveryFailure> failures = new ArrayList<>();

  private Route route = Route.getDefaultInstance();

  /** The target was missing or forbidden, so a repair can be seen without another attempt. */
  private boolean isBlocked;

  /** The schedule was deleted or disabled, so its remaining retries raise no alert. */
  private boolean isDismissed;

  private long loggedMillis;

  /** Returns whether the failure should be logged. */
  boolean add(DeliveryFailure failure, Route used, boolean wasBlocked) {
    boolean isNews =
        failures.isEmpty()
            || failure.getOutcomeValue() > latest().getOutcomeValue()
            || failure.getFailedMillis() - loggedMillis >= StatsLimits.ERROR_LOG_MILLIS;
    loggedMillis = isNews ? failure.getFailedMillis() : loggedMillis;
    route = used;
    isBlocked = wasBlocked;
    failures.removeIf(old -> old.getDueMillis() == failure.getDueMillis());
    failures.addFirst(failure);
    if (failures.size() > TimerLimits.FAILED_OCCURRENCES) {
      failures.removeLast();
    }
    if (isDismissed || failure.getResolved()) {
      resolve();
    }
    return isNews;
  }

  /** The sender has another route now; null if it no longer sends to this target. */
  void changed(@Nullable Route current) {
    isDismissed = current == null;
    if (current == null || !isBlocked) {
      resolve();
    } else {
      route = current;
    }
  }

  /** Resolves the failures if their cause is gone. */
  void check(TimerOwner owner, Predicate<Route> blocks) {
    String target = latest().getTarget();
    owner
        .routeTo(latest().getSender(), target)
        .filter(current ->
            !current.getTarget().equals(route.getTarget())
                || !current.getGrant().equals(route.getGrant()))
        .ifPresent(this::changed);
    if (!owner.isEnabled() || !owner.hasTarget(target) || (isBlocked && !blocks.test(route))) {
      resolve();
    }
  }

  /** Whether only a later delivery resolves it, which any partition may make. */
  boolean awaitsSuccess() {
    return isFailing()
        && !isBlocked
        && latest().getDueMillis() == 0
        && latest().getOutcome() != DeliveryFailure.Outcome.RETRYING;
  }

  SavedFailures.Entry toSaved(long owner) {
    return SavedFailures.Entry.newBuilder()
        .setOwner(owner)
        .setFailure(latest())
        .setRoute(route)
        .setBlocked(isBlocked)
        .build();
  }

  void resolve() {
    failures.replaceAll(each -> each.toBuilder().setResolved(true).build());
  }

  boolean isFailing() {
    return !latest().getResolved();
  }

  DeliveryFailure latest() {
    return failures.getFirst();
  }

  Stream<DeliveryFailure> all() {
    return failures.stream();
  }
}
