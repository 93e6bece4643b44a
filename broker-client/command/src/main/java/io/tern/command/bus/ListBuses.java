package io.tern.command.bus;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.schedule.ShownFailures;
import io.tern.definitions.setup.BusSetup;
import io.tern.definitions.setup.NestedName;
import io.tern.definitions.setup.RuleSetup;
import io.tern.definitions.setup.Setup;
import io.tern.definitions.setup.ShortArns;
import io.tern.proto.events.EventBus;
import io.tern.proto.events.Rule;
import io.tern.proto.events.Target;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** {@code tern bus list}. */
@CommandLine.Command(
    name = "list",
    description = "Lists the buses with their rules and targets.",
    footer = {"  tern bus list"})
public final class ListBuses implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListBuses(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, ListBuses::run);
  }

  private static Answer run(Session session) {
    ShortArns arns = ShortArns.of(session);
    List<List<String>> rows = new ArrayList<>();
    Map<String, ShownFailures> byArn = ShownFailures.of(session, Setup.Kind.RULE);
    List<Value> buses = new ArrayList<>();
    for (EventBus bus : BusSetup.list(session)) {
      List<Value> rules = new ArrayList<>();
      for (Rule rule : RuleSetup.list(session, bus.getName())) {
        List<String> targets = targets(session, rule);
        ShownFailures failures = byArn.getOrDefault(rule.getArn(), ShownFailures.NONE);
        rows.add(
            List.of(
                bus.getName(),
                rule.getName(),
                rule.getState().toLowerCase(Locale.ROOT),
                targets.stream().map(arns::shortened).collect(Collectors.joining(" ")),
                (rule.getScheduleExpression() + " " + rule.getEventPattern()).strip(),
                failures.summary()));
        rules.add(
            Value.fields()
                .with("name", rule.getName())
                .with("state", rule.getState())
                .withIf(rule.hasEventPattern(), "pattern", rule.getEventPattern())
                .withIf(rule.hasScheduleExpression(), "schedule", rule.getScheduleExpression())
                .with("failing", failures.isFailing())
                .with("targets", Value.texts(targets)));
      }
      if (rules.isEmpty()) {
        rows.add(List.of(bus.getName(), "-", "-", "-", "-", ""));
      }
      buses.add(
          Value.fields()
              .with("name", bus.getName())
              .with("arn", bus.getArn())
              .with("rules", rules));
    }
    return Answer.of(
        ShownFailures.table(List.of("BUS", "RULE", "STATE", "TARGETS", "PATTERN"), rows),
        "no buses",
        Value.fields().with("buses", buses));
  }

  private static List<String> targets(Session session, Rule rule) {
    return RuleSetup.describe(session, new NestedName(rule.getEventBusName(), rule.getName()))
        .targets()
        .stream()
        .map(Target::getArn)
        .toList();
  }
}
