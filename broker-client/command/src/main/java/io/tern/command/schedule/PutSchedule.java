package io.tern.command.schedule;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.NestedName;
import io.tern.definitions.setup.ScheduleGroupSetup;
import io.tern.definitions.setup.ScheduleSetup;
import io.tern.definitions.setup.Unlisted;
import io.tern.proto.scheduler.CreateScheduleRequest;
import io.tern.proto.scheduler.Target;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern schedule put}. */
@CommandLine.Command(
    name = "put",
    description = "Creates or replaces a schedule, and creates its group if that is missing.",
    footer = {
      "  tern schedule put nightly 'cron(0 2 * * ? *)' queue:jobs --zone Europe/Oslo",
      "  tern schedule put mail/ada 'at(2040-01-31T09:00:00)' queue:jobs --input hi"
    })
public final class PutSchedule implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "The schedule, or GROUP/NAME.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      paramLabel = "EXPRESSION",
      description = "at(...), rate(...) or cron(...).")
  private String expression = "";

  @CommandLine.Parameters(
      index = "2",
      paramLabel = "TARGET",
      description =
          "An ARN, or a name after queue:, topic:, stream:, firehose:, function: or bus:.")
  private String arn = "";

  @CommandLine.Option(
      names = "--input",
      paramLabel = "TEXT",
      description = "What the target gets. The default is a scheduled event.")
  private @Nullable String input;

  @CommandLine.Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "The time zone of the expression. The default is UTC.")
  private String zone = "UTC";

  @CommandLine.Mixin private TargetOptions options = new TargetOptions();

  @CommandLine.Option(names = "--disabled", description = "Stores it without firing it.")
  private boolean disabled;

  @CommandLine.Option(
      names = "--delete-after",
      description = "Deletes it after its last occurrence.")
  private boolean deletes;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public PutSchedule(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    NestedName path = NestedName.of(name);
    Target.Builder target = Target.newBuilder().setArn(arn);
    if (input != null) {
      target.setInput(input);
    }
    options.deadLetterQueue().ifPresent(queue -> target.getDeadLetterConfigBuilder().setArn(queue));
    options.role().ifPresent(target::setRoleArn);
    options.groupId().ifPresent(id -> target.getSqsParametersBuilder().setMessageGroupId(id));
    if (arn.matches("stream:.*|arn:[^:]*:kinesis:.*")) {
      target.getKinesisParametersBuilder().setPartitionKey(path.name());
    } else if (arn.matches("bus:.*|arn:[^:]*:events:.*")) {
      target
          .getEventBridgeParametersBuilder()
          .setSource("tern.schedule")
          .setDetailType(path.name());
    }
    if (!path.parent().equals(NestedName.DEFAULT)) {
      var _ = new ScheduleGroupSetup(path.parent(), Map.of()).apply(session, /* dryRun= */ false);
    }
    ScheduleSetup setup =
        new ScheduleSetup(
            CreateScheduleRequest.newBuilder()
                .setGroupName(path.parent())
                .setName(path.name())
                .setScheduleExpression(expression)
                .setScheduleExpressionTimezone(zone)
                .setState(disabled ? "DISABLED" : "ENABLED")
                .setActionAfterCompletion(deletes ? "DELETE" : "NONE")
                .setTarget(target)
                .build(),
            Unlisted.RESET);
    Replacement replacement =
        Replacement.apply(
            session,
            setup,
            () -> Failures.unlessMissing(() -> ScheduleSetup.describe(session, path)));
    String problem =
        TargetCheck.problem(session, List.of(arn, options.deadLetterQueue().orElse("")));
    Answer stored = replacement.addTo(Answer.stored("schedule", name, problem));
    return disabled ? stored : withNextOccurrence(stored, session, path);
  }

  /** The time and its offset reveal a forgotten time zone. */
  private Answer withNextOccurrence(Answer stored, Session session, NestedName path) {
    try {
      return stored.andLine(
          DescribeSchedule.occurrences(session, path)
              .flatMap(schedule -> ListSchedules.next(schedule).stream().findFirst())
              .map(time -> "next occurrence: " + time)
              .orElse("no occurrence is left: its time has passed in " + zone));
    } catch (StatusRuntimeException _) {
      // Storing a schedule needs no permission to list it.
      return stored;
    }
  }
}
