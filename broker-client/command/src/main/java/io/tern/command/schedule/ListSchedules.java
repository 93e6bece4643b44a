package io.tern.command.schedule;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.NestedName;
import io.tern.definitions.setup.ScheduleSetup;
import io.tern.definitions.setup.ShortArns;
import io.tern.proto.scheduler.ListOccurrencesRequest;
import io.tern.proto.scheduler.Occurrences;
import io.tern.support.Printable;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern schedule list}. */
@CommandLine.Command(
    name = "list",
    description = "Lists schedules with their next occurrence, and says which are failing.",
    footer = {"  tern schedule list", "  tern schedule list --group mail --prefix a"})
public final class ListSchedules implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--group",
      paramLabel = "NAME",
      description = "Only those of this group.")
  private String group = "";

  @CommandLine.Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "Only those whose names begin with this.")
  private String prefix = "";

  @CommandLine.Option(names = "--failing", description = "Only those with an unresolved failure.")
  private boolean failingOnly;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListSchedules(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    ShortArns arns = ShortArns.of(session);
    List<Occurrences> all =
        ScheduleSetup.list(
            session,
            ListOccurrencesRequest.newBuilder()
                .setGroupName(group)
                .setNamePrefix(prefix)
                .setFailingOnly(failingOnly),
            _ -> true);
    List<List<String>> rows =
        all.stream()
            .map(each ->
                List.of(
                    new NestedName(each.getGroupName(), each.getName()).toString(),
                    each.getExpression(),
                    arns.shortened(each.getTargetArn()),
                    next(each).stream()
                        .findFirst()
                        .orElse(each.getState().toLowerCase(Locale.ROOT)),
                    new ShownFailures(each.getFailuresList()).summary()))
            .toList();
    String problem =
        TargetCheck.problem(
            session, all.stream().map(Occurrences::getTargetArn).distinct().toList());
    Answer answer =
        Answer.of(
            ShownFailures.table(List.of("SCHEDULE", "EXPRESSION", "TARGET", "NEXT"), rows),
            failingOnly ? "no failing schedules" : "no schedules",
            Value.fields()
                .with("schedules", all.stream().map(ListSchedules::fields).toList())
                .withIf(!problem.isEmpty(), "problem", problem));
    return problem.isEmpty() ? answer : answer.andLine("warning: " + Printable.cell(problem));
  }

  /** In the schedule's time zone. */
  static List<String> next(Occurrences schedule) {
    ZoneId zone = ZoneId.of(schedule.getTimeZone(), ZoneId.SHORT_IDS);
    return schedule.getNextMillisList().stream()
        .map(millis ->
            DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                Instant.ofEpochSecond(millis / 1_000).atZone(zone)))
        .toList();
  }

  static Value.Fields fields(Occurrences schedule) {
    return Value.fields()
        .with("group", schedule.getGroupName())
        .with("name", schedule.getName())
        .with("expression", schedule.getExpression())
        .with("zone", schedule.getTimeZone())
        .with("target", schedule.getTargetArn())
        .with("state", schedule.getState())
        .with("failing", new ShownFailures(schedule.getFailuresList()).isFailing())
        .with("next", Value.texts(next(schedule)));
  }
}
