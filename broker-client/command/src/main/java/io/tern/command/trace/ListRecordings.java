package io.tern.command.trace;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.trace.ListRecordingsRequest;
import io.tern.proto.trace.ListRecordingsResult;
import io.tern.proto.trace.Recording;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern recording list}. */
@CommandLine.Command(
    name = "list",
    description = "Lists the running recordings.",
    footer = "  tern recording list")
public final class ListRecordings implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListRecordings(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, ListRecordings::list);
  }

  private static Answer list(Session session) {
    ListRecordingsResult result =
        session.trace().listRecordings(ListRecordingsRequest.getDefaultInstance());
    List<Recording> all = result.getRecordingsList();
    return Answer.of(
        new Table(
            List.of("ARN", "START", "END"),
            all.stream()
                .map(each ->
                    List.of(
                        each.getArn(),
                        ShownTrace.time(each.getStartMillis()),
                        ShownTrace.time(each.getEndMillis())))
                .toList()),
        result.getEverything() ? "test mode records all queues and topics" : "no recordings",
        Value.fields()
            .with("recordings", all.stream().map(ListRecordings::value).toList())
            .with("everything", result.getEverything()));
  }

  static Value value(Recording recording) {
    return Value.fields()
        .with("arn", recording.getArn())
        .with("start", ShownTrace.time(recording.getStartMillis()))
        .with("end", ShownTrace.time(recording.getEndMillis()));
  }
}
