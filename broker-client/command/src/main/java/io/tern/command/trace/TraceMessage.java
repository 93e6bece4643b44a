package io.tern.command.trace;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.OutputFormat;
import io.tern.command.output.ProgressBar;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.trace.TraceMessageRequest;
import io.tern.proto.trace.TraceMessageResult;
import io.tern.proto.trace.TracedCopy;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern trace}. */
@CommandLine.Command(
    name = "trace",
    description = {
      "Shows where each copy of a message or an event is.",
      "It searches all queues that you may read, and changes nothing. To see copies that are already gone,"
          + " run tern recording start before the message is sent."
    },
    footer = "  tern trace 5fea7756-0ea4-451a-a703-a558b933e274")
public final class TraceMessage implements Callable<Integer> {
  static final String ID_SOURCES =
      "SendMessage, Publish, ReceiveMessage, PutEvents or a webhook, or a schedule's execution ID.";

  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "ID", description = "The ID from " + ID_SOURCES)
  private String id = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public TraceMessage(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::search);
  }

  private Answer search(Session session) {
    TraceMessageRequest.Builder request = TraceMessageRequest.newBuilder().setMessageId(id);
    ProgressBar progress = ProgressBar.on(console);
    Set<String> printed = new HashSet<>();
    try {
      while (true) {
        TraceMessageResult result = session.trace().traceMessage(request.build());
        if (result.getNextToken().isEmpty()) {
          return ShownTrace.answer(id, result);
        }
        List<TracedCopy> fresh =
            result.getCopiesList().stream()
                .filter(copy ->
                    printed.add(copy.getMessageId() + copy.getSenderArn() + copy.getTargetId()))
                .toList();
        if (!fresh.isEmpty() && client.output() == OutputFormat.TABLE) {
          progress.end();
          ShownTrace.copies(fresh).lines().forEach(console.out()::println);
          console
              .out()
              .printf(
                  "still searching: %d of %d messages%n%n",
                  result.getLookedAt(), result.getTotal());
        }
        progress.show("searched", result.getLookedAt(), result.getTotal());
        request.setNextToken(result.getNextToken());
      }
    } finally {
      progress.end();
    }
  }
}
