package io.tern.command.stream;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Listed;
import io.tern.command.output.Table;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.ListLimit;
import io.tern.command.values.NamePrefix;
import io.tern.proto.console.ListStreamStatsRequest;
import io.tern.proto.console.ListStreamStatsResult;
import io.tern.proto.console.StreamStats;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern stream list}. */
@CommandLine.Command(
    name = "list",
    description = {"Lists streams with their shards, retention and size."},
    footer = {"  tern stream list", "  tern stream list --prefix click --output json"})
public final class ListStreams implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private NamePrefix prefix = new NamePrefix();

  @CommandLine.Mixin private ListLimit limit = new ListLimit();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListStreams(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    int most = limit.checked();
    return client.ask(console, session -> list(session, most));
  }

  private Answer list(Session session, int most) {
    ListStreamStatsRequest.Builder request =
        ListStreamStatsRequest.newBuilder().setPrefix(prefix.text());
    Listed<StreamStats> listed =
        Listed.read(
            most,
            page -> session.console().listStreamStats(request.setPage(page).build()),
            ListStreamStatsResult::getStreamsList,
            ListStreamStatsResult::getMatching);
    List<ShownStream> shown = listed.rows().stream().map(ShownStream::new).toList();
    return listed.answer(
        new Table(ShownStream.HEADINGS, shown.stream().map(ShownStream::row).toList()),
        "no streams",
        "streams",
        shown.stream().map(ShownStream::value).toList());
  }
}
