package io.tern.definitions.setup;

import io.tern.proto.scheduler.CreateScheduleRequest;
import io.tern.proto.scheduler.FlexibleTimeWindow;
import io.tern.proto.scheduler.GetScheduleRequest;
import io.tern.proto.scheduler.ListOccurrencesRequest;
import io.tern.proto.scheduler.ListOccurrencesResult;
import io.tern.proto.scheduler.Occurrences;
import io.tern.proto.scheduler.RetryPolicy;
import io.tern.proto.scheduler.Target;
import io.tern.proto.scheduler.UpdateScheduleRequest;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.SameFields;
import io.tern.support.rpc.Session;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A schedule, which may have {@link ShortArns} and needs neither a role nor a window. */
public record ScheduleSetup(CreateScheduleRequest schedule, Unlisted unlisted) implements Setup {
  /**
   * The API requires a role. One that does not exist leaves a schedule with its author's
   * permissions.
   */
  private static final CreateScheduleRequest DEFAULTS =
      CreateScheduleRequest.newBuilder()
          .setState("ENABLED")
          .setScheduleExpressionTimezone("UTC")
          .setActionAfterCompletion("NONE")
          .setFlexibleTimeWindow(FlexibleTimeWindow.newBuilder().setMode("OFF"))
          .setTarget(
              Target.newBuilder()
                  .setRoleArn("role:unused")
                  .setRetryPolicy(
                      RetryPolicy.newBuilder()
                          .setMaximumEventAgeInSeconds(86_400)
                          .setMaximumRetryAttempts(185)))
          .build();

  /** An empty group stands for all. */
  public static List<Occurrences> list(
      Session session, String group, String prefix, Predicate<Occurrences> filter) {
    return list(
        session,
        ListOccurrencesRequest.newBuilder().setGroupName(group).setNamePrefix(prefix),
        filter);
  }

  public static List<Occurrences> list(
      Session session, ListOccurrencesRequest.Builder request, Predicate<Occurrences> filter) {
    return TokenPages.all(
        token -> session.scheduler().listOccurrences(request.setNextToken(token).build()),
        ListOccurrencesResult::getNextToken,
        page -> page.getSchedulesList().stream().filter(filter).toList());
  }

  /** As it is in the cluster. */
  public static CreateScheduleRequest describe(Session session, NestedName name) {
    return SameFields.copy(
            session
                .scheduler()
                .getSchedule(
                    GetScheduleRequest.newBuilder()
                        .setGroupName(name.parent())
                        .setName(name.name())
                        .build()),
            CreateScheduleRequest.newBuilder())
        .build();
  }

  /** Empty for a time zone that is an IANA name. */
  public Optional<String> warning() {
    String zone = schedule.getScheduleExpressionTimezone();
    return zone.isEmpty() || ZoneId.getAvailableZoneIds().contains(zone)
        ? Optional.empty()
        : Optional.of(
            "the time zone %s of %s may not mean what you expect; use an IANA name such as Europe/Oslo"
                .formatted(zone, title()));
  }

  /** Whether it has a single occurrence, which creating it again would repeat. */
  public boolean isOneTime() {
    return schedule.getScheduleExpression().startsWith("at(");
  }

  /**
   * Whether its single occurrence lies before that time. The cluster refuses what is unreadable.
   */
  public boolean isDue(Instant now) {
    String expression = schedule.getScheduleExpression();
    String zone = schedule.getScheduleExpressionTimezone();
    try {
      return isOneTime()
          && LocalDateTime.parse(expression.replaceAll("^at\\(|\\)$", ""))
              .atZone(ZoneId.of(zone.isEmpty() ? "UTC" : zone, ZoneId.SHORT_IDS))
              .toInstant()
              .isBefore(now);
    } catch (DateTimeException _) {
      return false;
    }
  }

  @Override
  public List<String> parents() {
    return List.of(new ScheduleGroupSetup(schedule.getGroupName(), Map.of()).title());
  }

  @Override
  public ScheduleSetup only(Selection chosen) {
    if (isOneTime()) {
      chosen.once("time", schedule.getScheduleExpression());
    }
    return new ScheduleSetup(
        chosen.members(schedule.toBuilder(), member -> !member.matches("Name|GroupName")).build(),
        unlisted.only(chosen));
  }

  @Override
  public Kind kind() {
    return Kind.SCHEDULE;
  }

  @Override
  public String name() {
    return new NestedName(schedule.getGroupName(), schedule.getName()).toString();
  }

  @Override
  public Found apply(Session session, boolean dryRun) {
    Optional<CreateScheduleRequest> existing =
        Failures.unlessMissing(() -> describe(session, NestedName.of(name())));
    ShortArns arns = ShortArns.of(session);
    CreateScheduleRequest present = existing.orElse(CreateScheduleRequest.getDefaultInstance());
    CreateScheduleRequest.Builder listed =
        unlisted.fill(ShortArns.changed(schedule, arns::expanded).toBuilder(), present, _ -> true);
    boolean isSameTarget = present.getTarget().getArn().equals(listed.getTarget().getArn());
    listed.setTarget(
        unlisted.fillTarget(
            listed.getTarget().toBuilder(),
            isSameTarget ? present.getTarget() : Target.getDefaultInstance()));
    CreateScheduleRequest wanted =
        ShortArns.changed(DEFAULTS, arns::expanded).toBuilder().mergeFrom(listed.build()).build();
    Found found = existing.map(old -> Found.differing(!old.equals(wanted))).orElse(Found.NOTHING);
    if (found == Found.NOTHING && !dryRun) {
      session.scheduler().createSchedule(wanted.toBuilder().setAllowsPastStart(true).build());
    } else if (found == Found.DIFFERENT && !dryRun) {
      session
          .scheduler()
          .updateSchedule(SameFields.copy(wanted, UpdateScheduleRequest.newBuilder()).build());
    }
    return found;
  }
}
