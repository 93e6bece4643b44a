package io.tern.node.timers;

import io.tern.node.api.AuditLog;
import io.tern.node.outbound.Quotes;
import io.tern.node.service.MissingTargets;
import io.tern.node.targets.TargetAccess;
import io.tern.node.targets.TargetFailure;
import io.tern.node.targets.TargetKind;
import io.tern.node.targets.TargetRequests;
import io.tern.node.targets.Targets;
import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.console.DeliveryFailure;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.OwnerAnswer;
import io.tern.proto.timers.Route;
import io.tern.proto.timers.SavedFailures;
import io.tern.proto.timers.Timer;
import io.tern.state.limits.StatsLimits;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What has failed at a partition's leader, and whether the cause is gone. Thread-safe; not for an
 * apply thread or an event loop.
 */
public final class RecentFailures {
  /** Unresolved failures first, then the latest. */
  static final Comparator<DeliveryFailure> ORDER =
      Comparator.comparing(DeliveryFailure::getResolved)
          .thenComparingLong(each -> -each.getFailedMillis());

  /** Stands for all queues among the targets that have accepted something. */
  static final String ANY_QUEUE = "queues";

  private record Key(String sender, String target) {}

  private final Timers timers;

  /** By owner; the one that failed last is last. */
  private final Map<Long, SequencedMap<Key, FailureHistory>> histories = new HashMap<>();

  /** By owner and target. */
  private final Map<Long, SequencedMap<String, Long>> sentMillis = new HashMap<>();

  private int size;
  private long logMinute;
  private int logLines;

  RecentFailures(Timers timers) {
    this.timers = timers;
  }

  /**
   * Notes how an attempt has ended.
   *
   * @param current the route that its sender has now
   */
  void attempted(Delivery delivery, Targets.Result result, Supplier<Optional<Route>> current) {
    switch (result) {
      case Targets.Queued _ when TargetFailure.wasNeverAttempted(delivery) ->
          failed(
              delivery.toBuilder().clearGivenUp().build(),
              "",
              delivery.getAttributesOrDefault("ERROR_MESSAGE", ""),
              DeliveryFailure.Outcome.DEAD_LETTERED,
              current);
      case Targets.Sent _, Targets.Queued _ -> succeeded(delivery);
      case Targets.Waiting waiting ->
          failed(
              delivery,
              "",
              "Deliveries are waiting: " + waiting.reason(),
              DeliveryFailure.Outcome.RETRYING,
              current);
      case Targets.Failed(TargetFailure failure, _) ->
          failed(
              delivery,
              failure.code(),
              failure.message(),
              failure
                  .next(delivery)
                  .map(next ->
                      next.getGivenUp() && !delivery.getGivenUp()
                          ? DeliveryFailure.Outcome.DEAD_LETTERED
                          : DeliveryFailure.Outcome.RETRYING)
                  .orElse(DeliveryFailure.Outcome.DISCARDED),
              current);
    }
  }

  private void failed(
      Delivery delivery,
      String code,
      String message,
      DeliveryFailure.Outcome outcome,
      Supplier<Optional<Route>> current) {
    Route route = delivery.getRoute();
    String target = route.getTarget().getArn();
    String reason =
        delivery.getGivenUp() && route.hasDeadLetters()
            ? "%s Its dead-letter queue %s failed too: %s"
                .formatted(
                    delivery.getAttributesOrDefault("ERROR_MESSAGE", ""),
                    route.getDeadLetters().getArn(),
                    message)
            : message;
    DeliveryFailure.Builder failure =
        DeliveryFailure.newBuilder()
            .setSender(delivery.getSender())
            .setTarget(target)
            .setOutcome(outcome)
            .setReason(reason.substring(0, Math.min(reason.length(), StatsLimits.ERROR_CHARACTERS)))
            .setDueMillis(dueMillis(delivery));
    if (failure.getDueMillis() != 0) {
      // A schedule that has deleted itself is failing only while its occurrence is retried.
      failure.setResolved(
          current
              .get()
              .map(now -> !now.getTarget().getArn().equals(target))
              .orElse(outcome != DeliveryFailure.Outcome.RETRYING));
    }
    boolean isBlocked =
        switch (delivery.getAttributesOrDefault("ERROR_CODE", code)) {
          case TargetFailure.NO_RESOURCE ->
              !TargetKind.FUNCTION.matches(target) && !TargetRequests.isDirectPublish(route);
          case TargetFailure.NO_PERMISSIONS -> isForbidden(route);
          default -> false;
        };
    add(delivery.getOwner(), failure, route, isBlocked);
  }

  private static long dueMillis(Delivery delivery) {
    try {
      return delivery.containsAttributes("SCHEDULED_TIME")
          ? Math.max(
              1, Instant.parse(delivery.getAttributesOrThrow("SCHEDULED_TIME")).toEpochMilli())
          : 0;
    } catch (DateTimeParseException | ArithmeticException _) {
      // A redriven message may have any attributes.
      return 0;
    }
  }

  /** Notes occurrences that were skipped after an outage. */
  void skipped(Timer timer, long dueMillis, String reason) {
    add(
        timer.getOwner(),
        DeliveryFailure.newBuilder()
            .setSender(timer.getName())
            .setDueMillis(dueMillis)
            .setReason(reason)
            .setOutcome(DeliveryFailure.Outcome.DISCARDED)
            .setResolved(true),
        Route.getDefaultInstance(),
        /* isBlocked= */ false);
  }

  private synchronized void add(
      long owner, DeliveryFailure.Builder untimed, Route route, boolean isBlocked) {
    DeliveryFailure failure = untimed.setFailedMillis(timers.node().clock().wallMillis()).build();
    SequencedMap<Key, FailureHistory> own =
        histories.computeIfAbsent(owner, _ -> new LinkedHashMap<>());
    Key key = new Key(failure.getSender(), failure.getTarget());
    FailureHistory history = own.getOrDefault(key, new FailureHistory());
    if (history.add(failure, route, isBlocked)) {
      log(owner, failure);
    }
    size += own.putLast(key, history) == null ? 1 : 0;
    if (own.size() > (size > TimerLimits.FAILURES ? 1 : TimerLimits.OWNER_FAILURES)) {
      own.remove(
          own.entrySet().stream()
              .filter(each -> !each.getValue().isFailing())
              .findFirst()
              .orElseGet(own::firstEntry)
              .getKey());
      size--;
    }
  }

  private void log(long id, DeliveryFailure failure) {
    long minute = failure.getFailedMillis() / StatsLimits.ERROR_LOG_MILLIS;
    logLines = minute == logMinute ? logLines + 1 : 1;
    logMinute = minute;
    TimerOwner owner = timers.owners().get(id);
    if (owner != null && logLines <= TimerLimits.LOGGED_FAILURES) {
      String sender =
          failure.getDueMillis() == 0
              ? ""
              : " schedule="
                  + failure.getSender()
                  + " due="
                  + Instant.ofEpochMilli(failure.getDueMillis());
      owner
          .connector()
          .warn(
              "a delivery failed",
              AuditLog.inLine("arn=" + owner.arn() + sender + " outcome=" + failure.getOutcome()),
              AuditLog.inLine(Quotes.removed(text(failure))));
    }
  }

  private static String text(DeliveryFailure failure) {
    return failure.getTarget().isEmpty()
        ? failure.getReason()
        : "Delivery to " + failure.getTarget() + " failed: " + failure.getReason();
  }

  synchronized void succeeded(Delivery delivery) {
    if (delivery.getGivenUp()) {
      return;
    }
    String target = delivery.getRoute().getTarget().getArn();
    Optional.ofNullable(histories.get(delivery.getOwner()))
        .map(own -> own.get(new Key(delivery.getSender(), target)))
        .ifPresent(FailureHistory::resolve);
    SequencedMap<String, Long> sent =
        sentMillis.computeIfAbsent(delivery.getOwner(), _ -> new LinkedHashMap<>());
    sent.putLast(target, timers.node().clock().wallMillis());
    if (sent.size() > TimerLimits.SHOWN_FAILURES) {
      sent.pollFirstEntry();
    }
  }

  /**
   * Takes over the successes of another partition. A message for a queue is counted only by its
   * owner, so it must be too late to be another copy of the event that failed.
   */
  synchronized void succeeded(long owner, OwnerAnswer.Owner elsewhere) {
    for (FailureHistory history : of(owner).filter(FailureHistory::awaitsSuccess).toList()) {
      String target = history.latest().getTarget();
      long millis =
          TargetKind.QUEUE.matches(target)
              ? elsewhere.getSentMillisOrDefault(ANY_QUEUE, 0) - TimerLimits.FAN_OUT_MILLIS
              : elsewhere.getSentMillisOrDefault(target, 0);
      if (millis > history.latest().getFailedMillis()) {
        history.resolve();
      }
    }
  }

  /** Somebody has written a schedule. The route is null if it was deleted or disabled. */
  public synchronized void changed(long owner, String sender, @Nullable Route route) {
    of(owner)
        .filter(each -> each.latest().getSender().equals(sender))
        .forEach(each ->
            each.changed(
                route != null && route.getTarget().getArn().equals(each.latest().getTarget())
                    ? route
                    : null));
  }

  /** Forgets what is old, and resolves the failures whose cause is gone. */
  synchronized void check() {
    Map<Long, TimerOwner> owners = timers.owners();
    long oldestMillis = timers.node().clock().wallMillis() - TimerLimits.FAILURE_MILLIS;
    histories.keySet().retainAll(owners.keySet());
    sentMillis.keySet().retainAll(owners.keySet());
    histories
        .values()
        .forEach(
            own -> own.values().removeIf(each -> each.latest().getFailedMillis() < oldestMillis));
    size = histories.values().stream().mapToInt(Map::size).sum();
    MissingTargets targets = timers.missingTargets();
    histories.keySet().forEach(owner -> check(owner, targets));
  }

  private void check(long id, MissingTargets targets) {
    TimerOwner owner = timers.owners().get(id);
    if (owner != null) {
      of(id)
          .filter(FailureHistory::isFailing)
          .forEach(each ->
              each.check(
                  owner,
                  route -> targets.isMissing(route.getTarget().getArn()) || isForbidden(route)));
    }
  }

  private boolean isForbidden(Route route) {
    return new TargetAccess(timers.node()).refusal(route, route.getTarget()).isPresent();
  }

  /** The owners with the fewest come first, so that a limit cuts off those with many. */
  synchronized List<SavedFailures.Entry> unresolved() {
    return histories.keySet().stream()
        .map(owner ->
            of(owner).filter(FailureHistory::isFailing).map(each -> each.toSaved(owner)).toList())
        .sorted(Comparator.comparingInt(List::size))
        .flatMap(List::stream)
        .toList();
  }

  /** Takes over a failure from an earlier leader. */
  synchronized void restore(SavedFailures.Entry saved) {
    FailureHistory history = new FailureHistory();
    var _ = history.add(saved.getFailure(), saved.getRoute(), saved.getBlocked());
    histories
        .computeIfAbsent(saved.getOwner(), _ -> new LinkedHashMap<>())
        .putIfAbsent(
            new Key(saved.getFailure().getSender(), saved.getFailure().getTarget()), history);
  }

  synchronized List<Long> ownersWith(Predicate<FailureHistory> wanted) {
    return histories.keySet().stream().filter(owner -> of(owner).anyMatch(wanted)).toList();
  }

  /** All that an owner has, by sender, with the unresolved ones first. */
  public synchronized NavigableMap<String, List<DeliveryFailure>> bySender(long owner) {
    check(owner, timers.missingTargets());
    return of(owner)
        .flatMap(FailureHistory::all)
        .sorted(ORDER)
        .collect(
            Collectors.groupingBy(DeliveryFailure::getSender, TreeMap::new, Collectors.toList()));
  }

  synchronized void addTo(OwnerAnswer.Owner.Builder answer, long owner, MissingTargets targets) {
    check(owner, targets);
    List<DeliveryFailure> first =
        of(owner)
            .map(FailureHistory::latest)
            .sorted(ORDER)
            .limit(TimerLimits.SHOWN_FAILURES)
            .toList();
    answer
        .addAllFailures(first)
        .putAllSentMillis(sentMillis.getOrDefault(owner, Collections.emptySortedMap()));
    if (!first.isEmpty() && !first.getFirst().getResolved()) {
      answer
          .getHealthBuilder()
          .setFailing(true)
          .setLastError(text(first.getFirst()))
          .setLastErrorMillis(first.getFirst().getFailedMillis());
    }
  }

  private Stream<FailureHistory> of(long owner) {
    return histories.getOrDefault(owner, Collections.emptySortedMap()).values().stream();
  }
}
