package io.tern.command.cluster;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.console.Condition;
import io.tern.proto.console.GetOverviewRequest;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.Place;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.console.RunningMove;
import io.tern.proto.console.Severity;
import io.tern.proto.console.Totals;
import io.tern.support.Printable;
import io.tern.support.rpc.OtherRegions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** {@code tern overview}. */
@CommandLine.Command(
    name = "overview",
    description = {
      "Shows whether the cluster is healthy, what needs attention, and why.",
      "This is the same information as on the console's first screen. The metrics are a few"
          + " seconds old."
    },
    footer = {"  tern overview", "  tern overview --output json"})
public final class ShowOverview implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ShowOverview(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session -> {
          GetOverviewResult overview =
              session
                  .console()
                  .getOverview(GetOverviewRequest.newBuilder().setWithProblems(true).build());
          Answer answer = new Answer(lines(overview), document(overview));
          // "Healthy" must name what it leaves out. A cluster in trouble may not answer a second
          // call.
          return overview.getSeverity() == Severity.WELL
              ? OtherRegions.note(session).map(Printable::cell).map(answer::andLine).orElse(answer)
              : answer;
        });
  }

  private static List<String> lines(GetOverviewResult overview) {
    List<String> lines = new ArrayList<>(List.of(Printable.cell(overview.getSentence()), ""));
    lines.addAll(Table.pairs(summary(overview)));
    for (Condition condition : overview.getConditionsList()) {
      if (!condition.getRepeatedCause()) {
        lines.add("");
        lines.add(Printable.cell(condition.getName() + ": " + condition.getSentence()));
        lines.add("  " + Printable.cell(condition.getAdvice()));
      }
    }
    List<List<String>> rows = overview.getProblemsList().stream().map(ShowOverview::row).toList();
    if (!rows.isEmpty()) {
      lines.add("");
      lines.addAll(new Table(List.of("NEEDS ATTENTION", "STATE", "WAITING", "WHY"), rows).lines());
    }
    int more = overview.getProblemsTotal() - rows.size();
    if (more > 0) {
      lines.add("and " + more + " more");
    }
    lines.addAll(advice(overview));
    return lines;
  }

  /** Each advice once, for the first problem that has it. */
  private static List<String> advice(GetOverviewResult overview) {
    List<String> lines = new ArrayList<>();
    Set<String> given = new HashSet<>(Set.of(""));
    for (Place problem : overview.getProblemsList()) {
      if (given.add(problem.getAdvice())) {
        String group =
            overview.getCareList().stream()
                .filter(queue ->
                    problem.getKind() == Place.Kind.QUEUE
                        && queue.getAccount().equals(problem.getAccount())
                        && queue.getName().equals(problem.getName()))
                .flatMap(queue -> queue.getReasonsList().stream())
                .filter(reason -> !reason.getGroup().isEmpty())
                .map(reason -> ", group " + reason.getGroup())
                .collect(Collectors.joining());
        String alert = problem.getAlert().isEmpty() ? "" : problem.getAlert() + ": ";
        lines.addAll(
            List.of(
                "",
                Printable.cell(alert + name(problem) + group),
                "  " + Printable.cell(problem.getAdvice())));
      }
    }
    return lines;
  }

  private static List<List<String>> summary(GetOverviewResult overview) {
    Totals totals = overview.getTotals();
    List<List<String>> pairs = new ArrayList<>();
    pairs.add(List.of("state", state(overview.getSeverity())));
    if (!overview.getCause().isEmpty()) {
      pairs.add(List.of("most urgent", overview.getCause()));
    }
    if (totals.getNodes() > 0) {
      boolean isCatalogueLed =
          totals.getCatalogueLed() || totals.getPartitionsLed() == totals.getPartitions();
      pairs.add(
          List.of("nodes", totals.getNodesAnswering() + " of " + totals.getNodes() + " online"));
      pairs.add(
          List.of(
              "partitions",
              "%d of %d with a leader"
                      .formatted(
                          totals.getPartitionsLed() - (isCatalogueLed ? 1 : 0),
                          totals.getPartitions() - 1)
                  + (isCatalogueLed ? "" : "; the catalogue has no leader")));
      pairs.add(List.of("fullest disk", totals.getDiskFreePercent() + " % free"));
    }
    pairs.add(List.of("queues", Long.toString(totals.getQueues())));
    pairs.add(List.of("topics", Long.toString(totals.getTopics())));
    totals
        .getResourcesMap()
        .forEach((noun, count) ->
            pairs.add(List.of(noun + (noun.endsWith("s") ? "es" : "s"), count.toString())));
    pairs.add(
        List.of("messages", totals.getMessages() + (overview.getIncomplete() ? " or more" : "")));
    pairs.add(
        List.of(
            "last minute",
            totals.getSent()
                + " sent, "
                + totals.getReceived()
                + " received, "
                + totals.getDeleted()
                + " deleted"));
    if (totals.getOtherAccounts() + totals.getOtherQueues() > 0) {
      pairs.add(
          List.of(
              "other accounts",
              "%d, not counted above: queues %d, messages %d; see tern account list"
                  .formatted(
                      totals.getOtherAccounts(),
                      totals.getOtherQueues(),
                      totals.getOtherMessages())));
    }
    for (RunningMove move : overview.getMovesList()) {
      pairs.add(
          List.of("redrive", move.getQueue() + ": " + move.getMoved() + " of " + move.getToMove()));
    }
    return pairs;
  }

  /** A queue of another account comes with the option that reaches it. */
  private static String name(Place problem) {
    String account =
        problem.getAccountName().isEmpty() ? problem.getAccount() : problem.getAccountName();
    return problem.getName() + (account.isEmpty() ? "" : " (--account " + account + ")");
  }

  private static List<String> row(Place problem) {
    return List.of(
        name(problem),
        state(problem.getSeverity()),
        problem.hasCount() ? Long.toString(problem.getCount()) : "-",
        problem.getNote());
  }

  private static Value problem(Place problem) {
    return Value.fields()
        .with("kind", problem.getKind().name().toLowerCase(Locale.ROOT))
        .with("name", problem.getName())
        .withIf(!problem.getAccount().isEmpty(), "account", problem.getAccount())
        .withIf(!problem.getArn().isEmpty(), "arn", problem.getArn())
        .with("severity", word(problem.getSeverity()))
        .withIf(!problem.getAlert().isEmpty(), "alert", problem.getAlert())
        .withIf(!problem.getAdvice().isEmpty(), "advice", problem.getAdvice())
        .with("text", problem.getNote());
  }

  private static Value document(GetOverviewResult overview) {
    return Value.fields()
        .with("severity", word(overview.getSeverity()))
        .with("sentence", overview.getSentence())
        .with("cause", overview.getCause())
        .with("incomplete", overview.getIncomplete())
        .with("totals", totals(overview.getTotals()))
        .with(
            "conditions",
            overview.getConditionsList().stream().map(ShowOverview::condition).toList())
        .with("careTotal", overview.getCareTotal())
        .with("care", overview.getCareList().stream().map(ShowOverview::care).toList())
        .with("problemsTotal", overview.getProblemsTotal())
        .with("problems", overview.getProblemsList().stream().map(ShowOverview::problem).toList())
        .with("moves", overview.getMovesList().stream().map(ShowOverview::move).toList());
  }

  private static Value totals(Totals totals) {
    Value.Fields ofAccount =
        Value.fields()
            .with("queues", totals.getQueues())
            .with("topics", totals.getTopics())
            .with("messages", totals.getMessages())
            .with("sent", totals.getSent())
            .with("received", totals.getReceived())
            .with("deleted", totals.getDeleted());
    if (totals.getOtherAccounts() + totals.getOtherQueues() > 0) {
      ofAccount =
          ofAccount
              .with("otherAccounts", totals.getOtherAccounts())
              .with("otherQueues", totals.getOtherQueues())
              .with("otherMessages", totals.getOtherMessages());
    }
    return totals.getNodes() == 0
        ? ofAccount
        : ofAccount
            .with("nodes", totals.getNodes())
            .with("nodesAnswering", totals.getNodesAnswering())
            .with("partitions", totals.getPartitions())
            .with("partitionsLed", totals.getPartitionsLed())
            .with("diskFreePercent", totals.getDiskFreePercent());
  }

  private static Value condition(Condition condition) {
    return Value.fields()
        .with("name", condition.getName())
        .with("severity", word(condition.getSeverity()))
        .with("about", condition.getAbout())
        .withIf(!condition.getResourceArn().isEmpty(), "arn", condition.getResourceArn())
        .with("sentence", condition.getSentence())
        .with("advice", condition.getAdvice());
  }

  private static Value care(QueueFigures queue) {
    Value.Fields fields =
        Value.fields()
            .with("name", queue.getName())
            .withIf(!queue.getAccount().isEmpty(), "account", queue.getAccount())
            .with("severity", word(queue.getSeverity()))
            .with(
                "reasons",
                queue.getReasonsList().stream()
                    .map(reason ->
                        Value.fields()
                            .with("rule", reason.getRule())
                            .with("text", reason.getText())
                            .with("advice", reason.getAdvice())
                            .withIf(
                                reason.getMessage() > 0,
                                "message",
                                Long.toString(reason.getMessage()))
                            .withIf(!reason.getGroup().isEmpty(), "group", reason.getGroup()))
                    .toList());
    return queue.getUnknown()
        ? fields
        : fields
            .with("visible", queue.getVisible())
            .with("oldestSeconds", queue.getOldestSeconds());
  }

  private static Value move(RunningMove move) {
    return Value.fields()
        .with("queue", move.getQueue())
        .with("moved", move.getMoved())
        .with("toMove", move.getToMove());
  }

  /** The console's words. JSON keeps those of the API. */
  static String state(Severity severity) {
    return switch (severity) {
      case WELL -> "healthy";
      case LOOK, UNRECOGNIZED -> "warning";
      case BAD -> "critical";
    };
  }

  static String word(Severity severity) {
    return severity.name().toLowerCase(Locale.ROOT);
  }
}
