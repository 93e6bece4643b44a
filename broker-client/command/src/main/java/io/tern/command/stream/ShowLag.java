package io.tern.command.stream;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.queue.SourceConnectors;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.console.ApplicationLag;
import io.tern.proto.console.GetStreamLagRequest;
import io.tern.proto.console.GetStreamLagResult;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern stream lag}. */
@CommandLine.Command(
    name = "lag",
    description = {
      "Shows how far each application is behind in each shard of a stream.",
      "RECORDS counts the records after the application's checkpoint, and BEHIND is the age of the"
          + " oldest of them. It lists KCL applications, consumer groups of Spring's Kinesis binder, and"
          + " registered consumers. Applications whose table you may not scan are left out. A second table has the connectors"
          + " that read the stream, such as delivery streams and mappings."
    },
    footer = {"  tern stream lag clicks", "  tern stream lag clicks billing --output json"})
public final class ShowLag implements Callable<Integer> {
  private static final List<String> HEADINGS =
      List.of("APPLICATION", "KIND", "SHARD", "STATE", "RECORDS", "BEHIND", "OWNER");

  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the stream.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "APPLICATION",
      description = "Shows only this application.")
  private String application = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ShowLag(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    GetStreamLagRequest request =
        GetStreamLagRequest.newBuilder().setStreamName(name).setApplication(application).build();
    return client.ask(
        console,
        session -> {
          GetStreamLagResult lag = session.console().getStreamLag(request);
          SourceConnectors connectors =
              application.isEmpty() && !lag.getStreamArn().isEmpty()
                  ? SourceConnectors.of(session, lag.getStreamArn())
                  : new SourceConnectors(List.of(), true);
          return connectors.addTo(answer(lag, connectors));
        });
  }

  private Answer answer(GetStreamLagResult result, SourceConnectors connectors) {
    List<ShownLag> shown = result.getApplicationsList().stream().map(ShownLag::new).toList();
    Answer answer =
        Answer.of(
            new Table(HEADINGS, shown.stream().flatMap(each -> each.rows().stream()).toList()),
            connectors.isComplete()
                ? "no applications"
                : "no applications; connectors that you may not list are left out",
            Value.fields()
                .with("stream", name)
                .with("applications", shown.stream().map(ShownLag::value).toList())
                .with("omitted", result.getOmitted())
                .with("unavailableTables", Value.texts(result.getUnavailableTablesList())));
    if (!connectors.all().isEmpty() && shown.isEmpty()) {
      answer = new Answer(List.of(), answer.document());
    }
    for (ApplicationLag lag : result.getApplicationsList()) {
      if (lag.getUncertain()) {
        answer =
            answer.andLine(
                "table %s fits another stream too; give it the tag tern:stream with the name of its stream"
                    .formatted(lag.getTable()));
      }
    }
    for (String table : result.getUnavailableTablesList()) {
      answer = answer.andLine("table " + table + " cannot be read at the moment");
    }
    return result.getOmitted() == 0
        ? answer
        : answer.andLine("there are " + result.getOmitted() + " more; name one to see it");
  }
}
