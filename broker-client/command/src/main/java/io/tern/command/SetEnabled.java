package io.tern.command;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.AlarmSetup;
import io.tern.definitions.setup.NestedName;
import io.tern.definitions.setup.ScheduleSetup;
import io.tern.proto.cloudwatch.DisableAlarmActionsRequest;
import io.tern.proto.cloudwatch.EnableAlarmActionsRequest;
import io.tern.proto.events.DisableRuleRequest;
import io.tern.proto.events.EnableRuleRequest;
import io.tern.proto.scheduler.CreateScheduleRequest;
import io.tern.proto.scheduler.UpdateScheduleRequest;
import io.tern.support.rpc.SameFields;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** The commands that enable or disable a schedule, a rule or the actions of an alarm. */
@CommandLine.Command
final class SetEnabled implements Callable<Integer> {

  /** What is enabled or disabled. */
  enum Subject {
    SCHEDULE("a schedule", "schedule %s nightly", "schedule \"%s\" is"),
    RULE("a rule", "bus %s shop/all", "rule \"%s\" is"),
    ALARM("the actions of an alarm", "alarm %s dead-letters", "the actions of alarm \"%s\" are");

    private final String words;
    private final String example;
    private final String answer;

    Subject(String words, String example, String answer) {
      this.words = words;
      this.example = example;
      this.answer = answer;
    }
  }

  private final Console console;
  private final Subject subject;
  private final boolean enables;

  private final CommandLine.Model.PositionalParamSpec argument;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  private SetEnabled(Console console, Subject subject, boolean enables) {
    this.console = console;
    this.subject = subject;
    this.enables = enables;
    this.argument =
        CommandLine.Model.PositionalParamSpec.builder()
            .index("0")
            .required(true)
            .type(String.class)
            .paramLabel(subject == Subject.SCHEDULE ? "NAME" : subject.name())
            .description(
                switch (subject) {
                  case SCHEDULE -> "The schedule, or GROUP/NAME.";
                  case RULE -> "BUS/NAME, or a name for a rule of the default bus.";
                  case ALARM -> "The name of the alarm.";
                })
            .build();
  }

  /**
   * @param word the command's name, which begins with "enable" or "disable"
   */
  static Branch.Leaf leaf(String word, Subject subject, Console console) {
    boolean enables = word.startsWith("enable");
    return new Branch.Leaf(
        word,
        () -> {
          SetEnabled command = new SetEnabled(console, subject, enables);
          CommandLine line = new CommandLine(command);
          line.getCommandSpec()
              .name(word)
              .addPositional(command.argument)
              .usageMessage()
              .description(
                  (enables ? "Enables " : "Disables ")
                      + subject.words
                      + ", and keeps its settings.")
              .footer("  tern " + subject.example.formatted(word));
          return line;
        });
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    String name = argument.getValue();
    String note = "";
    switch (subject) {
      case SCHEDULE -> note = setSchedule(session, name);
      case RULE -> setRule(session, name);
      case ALARM -> setAlarm(session, name);
    }
    return Answer.of(
        subject.answer.formatted(name) + (enables ? " enabled" : " disabled") + note,
        Value.fields().with("name", name).with("enabled", enables));
  }

  /** Scheduler can only replace a whole schedule. Returns a note if that makes it fire. */
  private String setSchedule(Session session, String name) {
    CreateScheduleRequest present = ScheduleSetup.describe(session, NestedName.of(name));
    String state = enables ? "ENABLED" : "DISABLED";
    if (!present.getState().equals(state)) {
      session
          .scheduler()
          .updateSchedule(
              SameFields.copy(present, UpdateScheduleRequest.newBuilder()).setState(state).build());
      String expression = present.getScheduleExpression();
      if (enables && expression.startsWith("at(")) {
        return "; it fires now if its time has passed";
      }
      if (enables && expression.startsWith("rate(") && !present.hasStartDate()) {
        return "; its rate starts with an occurrence now";
      }
    }
    return "";
  }

  private void setRule(Session session, String name) {
    NestedName path = NestedName.of(name);
    if (enables) {
      session
          .events()
          .enableRule(
              EnableRuleRequest.newBuilder()
                  .setEventBusName(path.parent())
                  .setName(path.name())
                  .build());
    } else {
      session
          .events()
          .disableRule(
              DisableRuleRequest.newBuilder()
                  .setEventBusName(path.parent())
                  .setName(path.name())
                  .build());
    }
  }

  private void setAlarm(Session session, String name) {
    // The API ignores unknown names.
    var _ = AlarmSetup.require(session, name);
    if (enables) {
      session
          .cloudWatch()
          .enableAlarmActions(EnableAlarmActionsRequest.newBuilder().addAlarmNames(name).build());
    } else {
      session
          .cloudWatch()
          .disableAlarmActions(DisableAlarmActionsRequest.newBuilder().addAlarmNames(name).build());
    }
  }
}
