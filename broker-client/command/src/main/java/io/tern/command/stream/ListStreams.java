package io.tern.command.stream;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.ListLimit;
import io.tern.command.values.NamePrefix;
import io.tern.proto.console.ListStreamStatsRequest;
import io.tern.proto.console.ListStreamStatsResult;
import io.tern.proto.console.StreamStats;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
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
    List<StreamStats> streams = new ArrayList<>();
    ListStreamStatsResult page;
    do {
      page = session.console().listStreamStats(request.build());
      streams.addAll(page.getStreamsList());
      request.setPage(request.getPage() + 1);
    } while (page.getStreamsCount() > 0 && streams.size() < Math.min(most, page.getMatching()));
    List<ShownStream> shown = streams.stream().limit(most).map(ShownStream::new).toList();
    boolean more = page.getMatching() > most;
    Answer answer =
        Answer.of(
            new Table(ShownStream.HEADINGS, shown.stream().map(ShownStream::row).toList()),
            "no streams",
            Value.fields()
                .with("streams", shown.stream().map(ShownStream::value).toList())
                .with("more", more));
    return more ? answer.andLine(ListLimit.MORE) : answer;
  }
}
