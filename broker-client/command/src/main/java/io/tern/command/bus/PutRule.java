package io.tern.command.bus;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.schedule.Replacement;
import io.tern.command.schedule.TargetCheck;
import io.tern.command.schedule.TargetOptions;
import io.tern.definitions.setup.NestedName;
import io.tern.definitions.setup.RuleSetup;
import io.tern.proto.events.PutRuleRequest;
import io.tern.proto.events.Target;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern bus put-rule}. */
@CommandLine.Command(
    name = "put-rule",
    description = "Creates or replaces a rule and its targets.",
    footer = {"  tern bus put-rule shop/all '{\"source\":[\"till\"]}' queue:jobs"})
public final class PutRule implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      index = "0",
      paramLabel = "RULE",
      description = "BUS/NAME, or a name for a rule of the default bus.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      paramLabel = "PATTERN",
      description = "An event pattern as JSON, or rate(...) or cron(...).")
  private String pattern = "";

  @CommandLine.Parameters(
      index = "2..*",
      arity = "1..5",
      paramLabel = "TARGET",
      description =
          "An ARN, or a name after queue:, topic:, stream:, firehose:, function: or bus:.")
  private List<String> arns = new ArrayList<>();

  @CommandLine.Option(
      names = "--input-path",
      paramLabel = "PATH",
      description = "The part of the event that the targets get, such as $.detail.")
  private @Nullable String inputPath;

  @CommandLine.Mixin private TargetOptions options = new TargetOptions();

  @CommandLine.Option(names = "--disabled", description = "Stores it without using it.")
  private boolean disabled;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public PutRule(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    NestedName path = NestedName.of(name);
    PutRuleRequest.Builder rule =
        PutRuleRequest.newBuilder()
            .setEventBusName(path.parent())
            .setName(path.name())
            .setState(disabled ? "DISABLED" : "ENABLED");
    Target.Builder target = Target.newBuilder();
    if (inputPath != null) {
      target.setInputPath(inputPath);
    }
    options.deadLetterQueue().ifPresent(queue -> target.getDeadLetterConfigBuilder().setArn(queue));
    options.role().ifPresent(target::setRoleArn);
    options.groupId().ifPresent(id -> target.getSqsParametersBuilder().setMessageGroupId(id));
    List<Target> targets = new ArrayList<>();
    arns.forEach(
        arn -> targets.add(target.setId(Integer.toString(targets.size() + 1)).setArn(arn).build()));
    RuleSetup setup =
        new RuleSetup(
            (pattern.matches("\\w+\\(.*")
                    ? rule.setScheduleExpression(pattern)
                    : rule.setEventPattern(pattern))
                .build(),
            targets,
            Map.of());
    Replacement replacement =
        Replacement.apply(
            session,
            setup,
            () ->
                Failures.unlessMissing(() -> RuleSetup.describe(session, path))
                    .map(found ->
                        found.rule().toBuilder().addAllPutTargets(found.targets()).build()));
    List<String> all = new ArrayList<>(arns);
    options.deadLetterQueue().ifPresent(all::add);
    return replacement.addTo(Answer.stored("rule", name, TargetCheck.problem(session, all)));
  }
}
