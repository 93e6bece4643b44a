package io.tern.node.scheduler;

import io.tern.disk.MessageCodec;
import io.tern.node.config.RandomIds;
import io.tern.node.targets.DeliveryOrigins;
import io.tern.node.targets.Event;
import io.tern.node.targets.RawJson;
import io.tern.node.timers.Recurrence;
import io.tern.node.timers.TimerBatch;
import io.tern.proto.scheduler.GetScheduleResult;
import io.tern.proto.scheduler.Target;
import io.tern.proto.schedules.StoredSchedule;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Route;
import io.tern.proto.timers.Timer;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** When a stored schedule is due, and what it then delivers. */
record Schedule(GetScheduleResult settings, Route route, Recurrence recurrence) {
  static final String ATTEMPT = "<aws.scheduler.attempt-number>";

  /** Begins the name of a timer that only remembers a ClientToken. It sorts after all schedules. */
  static final String COMPLETED = "~";

  static Schedule of(Timer timer) {
    return of(stored(timer));
  }

  static Schedule of(StoredSchedule stored) {
    GetScheduleResult settings = stored.getSettings();
    return new Schedule(
        settings,
        stored.getRoute(),
        Recurrence.parse(
                settings.getScheduleExpression(),
                ZoneId.of(settings.getScheduleExpressionTimezone(), ZoneId.SHORT_IDS))
            .orElseThrow());
  }

  static StoredSchedule stored(Timer timer) {
    return MessageCodec.parse(StoredSchedule.parser(), timer.getDefinition().toByteArray());
  }

  /** It decides where a schedule is stored, so it never changes. */
  static long hash(String name) {
    return (name.hashCode() * 0x9E37_79B9_7F4A_7C15L) >>> 32;
  }

  boolean isEnabled() {
    return isEnabled(settings);
  }

  static boolean isEnabled(GetScheduleResult settings) {
    return settings.getState().equals("ENABLED");
  }

  /** How long after each occurrence it fires. */
  private long offsetMillis() {
    long windowMillis =
        TimeUnit.MINUTES.toMillis(settings.getFlexibleTimeWindow().getMaximumWindowInMinutes());
    return windowMillis == 0 ? 0 : hash(settings.getName()) % windowMillis;
  }

  /** When it is due after it has replaced the timer. Another end does not move the next time. */
  OptionalLong dueMillisAfter(Timer old, long nowMillis) {
    Schedule before = of(old);
    if (!times().equals(before.times())) {
      return firstDueMillis(nowMillis, /* isNew= */ false);
    }
    if (recurrence instanceof Recurrence.Once) {
      return TimerBatch.dueMillis(old);
    }
    if (old.hasDueMillis()) {
      return dueMillis(OptionalLong.of(old.getDueMillis() - offsetMillis()));
    }
    return endMillis() > before.endMillis()
        ? firstDueMillis(nowMillis, /* isNew= */ false)
        : OptionalLong.empty();
  }

  private List<Object> times() {
    return List.of(
        settings.getScheduleExpression(),
        settings.getScheduleExpressionTimezone(),
        recurrence instanceof Recurrence.Once ? 0 : settings.getStartDate(),
        isEnabled(),
        offsetMillis());
  }

  /** Only a new schedule catches up with a StartDate that has just passed. */
  OptionalLong firstDueMillis(long nowMillis, boolean isNew) {
    if (!isEnabled()) {
      return OptionalLong.empty();
    }
    OptionalLong first =
        recurrence.first(settings.hasStartDate() ? settings.getStartDate() : nowMillis);
    if (recurrence instanceof Recurrence.Once once) {
      return OptionalLong.of(once.millis() + offsetMillis());
    }
    return dueMillis(
        isNew || first.orElse(nowMillis) >= nowMillis
            ? first
            : recurrence.next(first.orElseThrow(), nowMillis));
  }

  OptionalLong nextDueMillis(long dueMillis) {
    long occurrenceMillis = dueMillis - offsetMillis();
    return dueMillis(recurrence.next(occurrenceMillis, occurrenceMillis));
  }

  private OptionalLong dueMillis(OptionalLong occurrence) {
    return occurrence.stream()
        .filter(millis -> millis <= endMillis())
        .map(millis -> millis + offsetMillis())
        .findFirst();
  }

  private long endMillis() {
    return settings.hasEndDate() ? settings.getEndDate() : Long.MAX_VALUE;
  }

  /**
   * After an outage, occurrences that are older than the maximum event age are skipped, but never
   * the last.
   */
  void fire(Timer timer, TimerBatch batch) {
    if (timer.getName().startsWith(COMPLETED)) {
      batch.remove(timer);
      return;
    }
    long overdueMillis =
        recurrence instanceof Recurrence.Once once
            ? once.millis()
            : timer.getDueMillis() - offsetMillis();
    long nowMillis = batch.nowMillis() - offsetMillis();
    long occurrenceMillis =
        recurrence.resumeMillis(
            overdueMillis,
            nowMillis - 1_000L * route.getMaxAgeSeconds(),
            Math.min(nowMillis, endMillis()));
    if (occurrenceMillis > overdueMillis) {
      batch.skip(
          timer,
          overdueMillis,
          recurrence.count(overdueMillis, occurrenceMillis - 1),
          "Schedule "
              + timer.getName()
              + " has missed occurrences that are older than its maximum event age.");
    }
    batch.deliver(delivery(timer.getOwner(), occurrenceMillis));
    store(timer, dueMillis(recurrence.next(occurrenceMillis, occurrenceMillis)), batch);
  }

  /** The first due time after now, in step with the timer's. */
  OptionalLong recomputedDueMillis(Timer timer, long nowMillis) {
    long startMillis =
        settings.hasStartDate() ? settings.getStartDate() : settings.getLastModificationDate();
    return timer.getName().startsWith(COMPLETED) || !isEnabled()
        ? OptionalLong.empty()
        : dueMillis(
            recurrence.next(
                timer.hasDueMillis() ? timer.getDueMillis() - offsetMillis() : startMillis,
                Math.max(nowMillis - offsetMillis(), settings.getStartDate() - 1)));
  }

  /** A schedule that deletes itself leaves its token, so that a retried creation has no effect. */
  void store(Timer timer, OptionalLong dueMillis, TimerBatch batch) {
    if (dueMillis.isPresent()
        || !isEnabled()
        || !settings.getActionAfterCompletion().equals("DELETE")) {
      batch.put(timer, dueMillis);
      return;
    }
    batch.remove(timer);
    long forgetMillis = settings.getCreationDate() + SchedulerLimits.TOKEN_MILLIS;
    if (forgetMillis > batch.nowMillis()) {
      batch.put(
          timer.toBuilder().setName(COMPLETED + timer.getName()).build(),
          OptionalLong.of(forgetMillis));
    }
  }

  private Delivery delivery(long owner, long occurrenceMillis) {
    String id = RandomIds.next().toString();
    String arn = settings.getArn();
    Target target = settings.getTarget();
    String body = input(settings, occurrenceMillis, id);
    if (!route.getEventSource().isEmpty()) {
      body =
          Event.about(
                  arn,
                  route.getDetailType(),
                  route.getEventSource(),
                  occurrenceMillis,
                  target.hasInput() ? RawJson.compact(body) : "{}")
              .withId(id)
              .toJson();
    } else if (!target.hasInput()) {
      body =
          Event.about(arn, Event.SCHEDULED, "aws.scheduler", occurrenceMillis, "\"{}\"")
              .withId(id)
              .toJson();
    }
    Delivery.Builder delivery =
        Delivery.newBuilder()
            .setOwner(owner)
            .setRoute(route)
            .setSender(settings.getName())
            .setOrigin(DeliveryOrigins.of(List.of(id), arn))
            .setBody(body)
            .setAttemptPlaceholder(body.contains(ATTEMPT) ? ATTEMPT : "");
    // A dead-letter queue may be added while the delivery waits.
    delivery.putAllAttributes(
        Map.of(
            "SCHEDULE_ARN",
            arn,
            "SCHEDULED_TIME",
            Event.time(occurrenceMillis),
            "EXECUTION_ID",
            id,
            "IS_PAYLOAD_TRUNCATED",
            "false"));
    return delivery.build();
  }

  /** With all placeholders replaced but that of the attempt. */
  static String input(GetScheduleResult settings, long occurrenceMillis, String executionId) {
    return settings
        .getTarget()
        .getInput()
        .replace("<aws.scheduler.schedule-arn>", settings.getArn())
        .replace("<aws.scheduler.scheduled-time>", Event.time(occurrenceMillis))
        .replace("<aws.scheduler.execution-id>", executionId);
  }
}
