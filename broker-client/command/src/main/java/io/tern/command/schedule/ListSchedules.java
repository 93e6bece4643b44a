package io.tern.command.schedule;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.NestedName;
import io.tern.definitions.setup.ScheduleSetup;
import io.tern.definitions.setup.ShortArns;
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
    description = "Lists schedules with their next occurrence, and the targets that cannot work.",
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
    List<Occurrences> all = ScheduleSetup.list(session, group, prefix, _ -> true);
    List<List<String>> rows =
        all.stream()
            .map(each ->
                List.of(
                    new NestedName(each.getGroupName(), each.getName()).toString(),
                    each.getExpression(),
                    arns.shortened(each.getTargetArn()),
                    next(each).stream()
                        .findFirst()
                        .orElse(each.getState().toLowerCase(Locale.ROOT))))
            .toList();
    String problem =
        TargetCheck.problem(
            session, all.stream().map(Occurrences::getTargetArn).distinct().toList());
    Answer answer =
        Answer.of(
            new Table(List.of("SCHEDULE", "EXPRESSION", "TARGET", "NEXT"), rows),
            "no schedules",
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
        .with("next", Value.texts(next(schedule)));
  }
}
