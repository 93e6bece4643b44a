package io.tern.command.alarm;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.AlarmSetup;
import io.tern.proto.cloudwatch.SetAlarmStateRequest;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern alarm set-state}. */
@CommandLine.Command(
    name = "set-state",
    description = "Sets a state until the next evaluation, to test the actions.",
    footer = {"  tern alarm set-state dead-letters ALARM"})
public final class SetAlarmState implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "ALARM", description = "The name of the alarm.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      paramLabel = "STATE",
      description = "ALARM, OK or INSUFFICIENT_DATA.")
  private String state = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public SetAlarmState(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    var _ = AlarmSetup.require(session, name);
    String value = state.toUpperCase(Locale.ROOT);
    session
        .cloudWatch()
        .setAlarmState(
            SetAlarmStateRequest.newBuilder()
                .setAlarmName(name)
                .setStateValue(value)
                .setStateReason("Set with tern alarm set-state")
                .build());
    return Answer.of(
        "alarm \"" + name + "\" is in the state " + value,
        Value.fields().with("name", name).with("state", value));
  }
}
