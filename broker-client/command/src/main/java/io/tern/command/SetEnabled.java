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

  @CommandLine.Parameters(paramLabel = "NAME", description = "Its name.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  private SetEnabled(Console console, Subject subject, boolean enables) {
    this.console = console;
    this.subject = subject;
    this.enables = enables;
  }

  /**
   * @param word the command's name, which begins with "enable" or "disable"
   */
  static Branch.Leaf leaf(String word, Subject subject, Console console) {
    boolean enables = word.startsWith("enable");
    return new Branch.Leaf(
        word,
        () -> {
          CommandLine line = new CommandLine(new SetEnabled(console, subject, enables));
          line.getCommandSpec()
              .name(word)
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
    switch (subject) {
      case SCHEDULE -> setSchedule(session);
      case RULE -> setRule(session);
      case ALARM -> setAlarm(session);
    }
    return Answer.of(
        subject.answer.formatted(name) + (enables ? " enabled" : " disabled"),
        Value.fields().with("name", name).with("enabled", enables));
  }

  /** Scheduler can only replace a whole schedule. */
  private void setSchedule(Session session) {
    CreateScheduleRequest present = ScheduleSetup.describe(session, NestedName.of(name));
    String state = enables ? "ENABLED" : "DISABLED";
    if (!present.getState().equals(state)) {
      session
          .scheduler()
          .updateSchedule(
              SameFields.copy(present, UpdateScheduleRequest.newBuilder()).setState(state).build());
    }
  }

  private void setRule(Session session) {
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

  private void setAlarm(Session session) {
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
