package io.tern.command.cluster;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.console.CareReason;
import io.tern.proto.console.Condition;
import io.tern.proto.console.GetOverviewRequest;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.console.RunningMove;
import io.tern.proto.console.Severity;
import io.tern.proto.console.Totals;
import io.tern.support.Printable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** {@code tern overview}. */
@CommandLine.Command(
    name = "overview",
    description = {
      "Shows whether the cluster is healthy, which queues need attention, and why.",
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
              session.console().getOverview(GetOverviewRequest.getDefaultInstance());
          return new Answer(lines(overview), document(overview));
        });
  }

  private static List<String> lines(GetOverviewResult overview) {
    List<String> lines = new ArrayList<>(List.of(Printable.cell(overview.getSentence()), ""));
    lines.addAll(Table.pairs(summary(overview)));
    for (Condition condition : overview.getConditionsList()) {
      lines.add("");
      lines.add(Printable.cell(condition.getName() + ": " + condition.getSentence()));
      lines.add("  " + Printable.cell(condition.getAdvice()));
    }
    if (overview.getCareCount() > 0) {
      lines.add("");
      lines.addAll(
          new Table(
                  List.of("NEEDS CARE", "STATE", "READY", "WHY"),
                  overview.getCareList().stream().map(ShowOverview::row).toList())
              .lines());
    }
    if (overview.getCareTotal() > overview.getCareCount()) {
      lines.add("and " + (overview.getCareTotal() - overview.getCareCount()) + " more");
    }
    return lines;
  }

  private static List<List<String>> summary(GetOverviewResult overview) {
    Totals totals = overview.getTotals();
    List<List<String>> pairs = new ArrayList<>();
    pairs.add(List.of("state", word(overview.getSeverity())));
    if (totals.getNodes() > 0) {
      pairs.add(
          List.of("nodes", totals.getNodesAnswering() + " of " + totals.getNodes() + " answer"));
      pairs.add(
          List.of(
              "partitions", totals.getPartitionsLed() + " of " + totals.getPartitions() + " led"));
      pairs.add(List.of("fullest disk", totals.getDiskFreePercent() + " % free"));
    }
    pairs.add(List.of("queues", Long.toString(totals.getQueues())));
    pairs.add(List.of("topics", Long.toString(totals.getTopics())));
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
    for (RunningMove move : overview.getMovesList()) {
      pairs.add(
          List.of("redrive", move.getQueue() + ": " + move.getMoved() + " of " + move.getToMove()));
    }
    return pairs;
  }

  private static List<String> row(QueueFigures queue) {
    return List.of(
        queue.getName(),
        word(queue.getSeverity()),
        queue.getUnknown() ? "?" : Long.toString(queue.getVisible()),
        queue.getReasonsList().stream().map(CareReason::getText).collect(Collectors.joining("; ")));
  }

  private static Value document(GetOverviewResult overview) {
    return Value.fields()
        .with("severity", word(overview.getSeverity()))
        .with("sentence", overview.getSentence())
        .with("incomplete", overview.getIncomplete())
        .with("totals", totals(overview.getTotals()))
        .with(
            "conditions",
            overview.getConditionsList().stream().map(ShowOverview::condition).toList())
        .with("careTotal", overview.getCareTotal())
        .with("care", overview.getCareList().stream().map(ShowOverview::care).toList())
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
        .with("sentence", condition.getSentence())
        .with("advice", condition.getAdvice());
  }

  private static Value care(QueueFigures queue) {
    Value.Fields fields =
        Value.fields()
            .with("name", queue.getName())
            .with("severity", word(queue.getSeverity()))
            .with(
                "reasons",
                queue.getReasonsList().stream()
                    .map(reason ->
                        Value.fields()
                            .with("rule", reason.getRule())
                            .with("text", reason.getText()))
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

  private static String word(Severity severity) {
    return severity.name().toLowerCase(Locale.ROOT);
  }
}
