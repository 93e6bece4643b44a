package io.tern.command.alarm;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.schedule.ShownFailures;
import io.tern.definitions.AlarmEntry;
import io.tern.definitions.setup.AlarmSetup;
import io.tern.proto.cloudwatch.AlarmHistoryItem;
import io.tern.proto.cloudwatch.DescribeAlarmHistoryRequest;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ListResourcesRequest;
import io.tern.proto.console.ResourceSummary;
import io.tern.support.Printable;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern alarm describe}. */
@CommandLine.Command(
    name = "describe",
    description = "Shows an alarm's state, settings, history and failed notifications.",
    footer = {"  tern alarm describe dead-letters"})
public final class DescribeAlarm implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "ALARM", description = "The name of the alarm.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DescribeAlarm(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    MetricAlarm alarm = AlarmSetup.require(session, name);
    String problem = problem(session, alarm);
    List<String> lines =
        new ArrayList<>(
            List.of("State: " + alarm.getStateValue(), "Reason: " + alarm.getStateReason()));
    if (!problem.isEmpty()) {
      lines.add("Problem: " + problem);
    }
    Map<String, String> settings = new LinkedHashMap<>();
    AlarmEntry.members(session, alarm).forEach((key, value) -> settings.put(key, value.toString()));
    settings.forEach((key, value) -> lines.add(key + ": " + value));
    lines.add("");
    List<Value> history = new ArrayList<>();
    for (AlarmHistoryItem item :
        session
            .cloudWatch()
            .describeAlarmHistory(
                DescribeAlarmHistoryRequest.newBuilder()
                    .setAlarmName(name)
                    .setMaxRecords(20)
                    .build())
            .getAlarmHistoryItemsList()) {
      String time = ListAlarms.time(item.getTimestamp());
      lines.add(time + "  " + item.getHistorySummary());
      history.add(Value.fields().with("time", time).with("summary", item.getHistorySummary()));
    }
    Answer answer =
        new Answer(
            lines.stream().map(Printable::cell).toList(),
            ListAlarms.fields(alarm, problem)
                .with("settings", Value.sorted(settings))
                .with("history", history));
    return ShownFailures.of(session, alarm.getAlarmArn()).addTo(answer, "NOTIFICATION", session);
  }

  /** Why the alarm cannot work; empty if it can. */
  static String problem(Session session, MetricAlarm alarm) {
    return session
        .console()
        .listResources(ListResourcesRequest.newBuilder().setArn(alarm.getAlarmArn()).build())
        .getResourcesList()
        .stream()
        .map(ResourceSummary::getStatus)
        .map(ConnectorStatus::getReason)
        .filter(reason -> !reason.equals(alarm.getStateReason()))
        .findFirst()
        .orElse("");
  }
}
