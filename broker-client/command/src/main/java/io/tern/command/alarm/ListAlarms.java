package io.tern.command.alarm;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.schedule.ShownFailures;
import io.tern.definitions.setup.AlarmSetup;
import io.tern.definitions.setup.Setup;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.support.Printable;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;

/** {@code tern alarm list}. */
@CommandLine.Command(
    name = "list",
    description = "Lists the alarms with their states.",
    footer = {"  tern alarm list"})
public final class ListAlarms implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListAlarms(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    List<MetricAlarm> alarms = AlarmSetup.list(session);
    Map<String, String> problems = AlarmSetup.problems(session);
    Map<String, ShownFailures> byArn = ShownFailures.of(session, Setup.Kind.ALARM);
    Function<MetricAlarm, ShownFailures> failures =
        alarm -> byArn.getOrDefault(alarm.getAlarmArn(), ShownFailures.NONE);
    Answer table =
        Answer.of(
            ShownFailures.table(
                List.of("ALARM", "STATE", "SINCE", "METRIC"),
                alarms.stream()
                    .map(each ->
                        List.of(
                            each.getAlarmName(),
                            each.getStateValue(),
                            time(each.getStateTransitionedTimestamp()),
                            each.hasMetricName() ? each.getMetricName() : "(metric math)",
                            failures.apply(each).summary()))
                    .toList()),
            "no alarms",
            Value.fields()
                .with(
                    "alarms",
                    alarms.stream()
                        .map(each ->
                            fields(each, problems.getOrDefault(each.getAlarmName(), ""))
                                .with("failing", failures.apply(each).isFailing()))
                        .toList()));
    List<String> lines = new ArrayList<>(table.lines());
    problems.forEach(
        (name, problem) -> lines.add("note: " + Printable.cell(AlarmSetup.warning(name, problem))));
    alarms.stream()
        .filter(each -> !each.getActionsEnabled())
        .forEach(each ->
            lines.add(
                "note: the actions of alarm \""
                    + Printable.cell(each.getAlarmName())
                    + "\" are disabled"));
    return new Answer(lines, table.document());
  }

  static Value.Fields fields(MetricAlarm alarm, String problem) {
    return Value.fields()
        .with("name", alarm.getAlarmName())
        .with("arn", alarm.getAlarmArn())
        .with("state", alarm.getStateValue())
        .with("since", time(alarm.getStateTransitionedTimestamp()))
        .with("reason", alarm.getStateReason())
        .withIf(!problem.isEmpty(), "problem", problem);
  }

  static String time(long millis) {
    return Instant.ofEpochSecond(millis / 1_000).toString();
  }
}
