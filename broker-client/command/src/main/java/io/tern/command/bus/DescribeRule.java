package io.tern.command.bus;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.schedule.ShownFailures;
import io.tern.definitions.setup.NestedName;
import io.tern.definitions.setup.RuleSetup;
import io.tern.definitions.setup.ShortArns;
import io.tern.proto.events.PutRuleRequest;
import io.tern.proto.events.Target;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern bus describe-rule}. */
@CommandLine.Command(
    name = "describe-rule",
    description = "Shows a rule, its targets and their recent failures.",
    footer = {"  tern bus describe-rule shop/all"})
public final class DescribeRule implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      paramLabel = "RULE",
      description = "BUS/NAME, or a name for a rule of the default bus.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DescribeRule(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    RuleSetup found = RuleSetup.describe(session, NestedName.of(name));
    PutRuleRequest rule = found.rule();
    ShortArns arns = ShortArns.of(session);
    List<List<String>> pairs =
        new ArrayList<>(
            List.of(
                List.of("Name", found.name()),
                List.of("State", rule.getState()),
                List.of("Pattern", rule.getEventPattern()),
                List.of("Schedule", rule.getScheduleExpression())));
    List<Value> targets = new ArrayList<>();
    for (Target target : found.targets()) {
      String deadLetters = target.getDeadLetterConfig().getArn();
      pairs.add(
          List.of(
              "Target " + target.getId(),
              arns.shortened(target.getArn())
                  + (deadLetters.isEmpty() ? "" : ", on failure " + arns.shortened(deadLetters))));
      targets.add(
          Value.fields()
              .with("id", target.getId())
              .with("arn", target.getArn())
              .withIf(!deadLetters.isEmpty(), "deadLetterQueue", deadLetters));
    }
    pairs.removeIf(pair -> pair.getLast().isEmpty());
    Answer answer =
        new Answer(
            Table.pairs(pairs),
            Value.fields()
                .with("name", found.name())
                .with("state", rule.getState())
                .withIf(rule.hasEventPattern(), "pattern", rule.getEventPattern())
                .withIf(rule.hasScheduleExpression(), "schedule", rule.getScheduleExpression())
                .with("targets", targets));
    return ShownFailures.of(session, found.arn(arns)).addTo(answer, "EVENT", session);
  }
}
