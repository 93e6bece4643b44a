package io.tern.command.alarm;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.AlarmSetup;
import io.tern.proto.cloudwatch.DeleteAlarmsRequest;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern alarm delete}. */
@CommandLine.Command(
    name = "delete",
    description = "Deletes an alarm and its history.",
    footer = {"  tern alarm delete dead-letters"})
public final class DeleteAlarm implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "ALARM", description = "The name of the alarm.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DeleteAlarm(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    var _ = AlarmSetup.require(session, name);
    session.cloudWatch().deleteAlarms(DeleteAlarmsRequest.newBuilder().addAlarmNames(name).build());
    return Answer.of(
        "alarm \"" + name + "\" is deleted",
        Value.fields().with("name", name).with("deleted", true));
  }
}
