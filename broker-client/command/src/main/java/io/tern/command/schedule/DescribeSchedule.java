package io.tern.command.schedule;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.NestedName;
import io.tern.definitions.setup.ScheduleSetup;
import io.tern.proto.scheduler.ListOccurrencesRequest;
import io.tern.proto.scheduler.Occurrences;
import io.tern.proto.scheduler.Target;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern schedule describe}. */
@CommandLine.Command(
    name = "describe",
    description = "Shows a schedule, its next five occurrences and its recent failures.",
    footer = {"  tern schedule describe nightly"})
public final class DescribeSchedule implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "The schedule, or GROUP/NAME.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DescribeSchedule(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    NestedName path = NestedName.of(name);
    Target target = ScheduleSetup.describe(session, path).getTarget();
    Occurrences schedule =
        occurrences(session, path)
            .orElseThrow(
                () -> CommandFailure.refused("schedule \"" + name + "\" has just been deleted"));
    String deadLetters = target.getDeadLetterConfig().getArn();
    String problem = TargetCheck.problem(session, List.of(target.getArn(), deadLetters));
    ShownFailures failures = new ShownFailures(schedule.getFailuresList());
    List<List<String>> pairs =
        new ArrayList<>(
            List.of(
                List.of("Name", path.toString()),
                List.of("State", schedule.getState()),
                List.of("Expression", schedule.getExpression()),
                List.of("Time zone", schedule.getTimeZone()),
                List.of("Target", schedule.getTargetArn()),
                List.of("Input", target.getInput()),
                List.of("Dead-letter queue", deadLetters),
                List.of("Problem", problem)));
    ListSchedules.next(schedule).forEach(time -> pairs.add(List.of("Next", time)));
    pairs.removeIf(pair -> pair.getLast().isEmpty());
    Answer answer =
        new Answer(
            Table.pairs(pairs),
            ListSchedules.fields(schedule)
                .withIf(target.hasInput(), "input", target.getInput())
                .withIf(!deadLetters.isEmpty(), "deadLetterQueue", deadLetters)
                .withIf(!problem.isEmpty(), "problem", problem));
    return failures.addTo(answer, "OCCURRENCE", session);
  }

  static Optional<Occurrences> occurrences(Session session, NestedName path) {
    return session
        .scheduler()
        .listOccurrences(
            ListOccurrencesRequest.newBuilder()
                .setGroupName(path.parent())
                .setNamePrefix(path.name())
                .build())
        .getSchedulesList()
        .stream()
        .filter(each -> each.getName().equals(path.name()))
        .findFirst();
  }
}
