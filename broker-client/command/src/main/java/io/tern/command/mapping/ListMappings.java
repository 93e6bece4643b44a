package io.tern.command.mapping;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.ListLimit;
import io.tern.proto.console.ListMappingStatsRequest;
import io.tern.proto.console.ListMappingStatsResult;
import io.tern.proto.console.MappingStats;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern mapping list}. */
@CommandLine.Command(
    name = "list",
    description = {"Lists mappings with their state and how much waits for them."},
    footer = {"  tern mapping list", "  tern mapping list --contains orders --output json"})
public final class ListMappings implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--contains",
      paramLabel = "TEXT",
      description =
          "Only mappings with this text in their UUID, source, or function's ARN or host.")
  private String contains = "";

  @CommandLine.Mixin private ListLimit limit = new ListLimit();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListMappings(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    int most = limit.checked();
    return client.ask(console, session -> list(session, most));
  }

  private Answer list(Session session, int most) {
    ListMappingStatsRequest.Builder request =
        ListMappingStatsRequest.newBuilder().setContains(contains);
    List<MappingStats> mappings = new ArrayList<>();
    ListMappingStatsResult page;
    do {
      page = session.console().listMappingStats(request.build());
      mappings.addAll(page.getMappingsList());
      request.setPage(request.getPage() + 1);
    } while (page.getMappingsCount() > 0 && mappings.size() < Math.min(most, page.getMatching()));
    List<ShownMapping> shown = mappings.stream().limit(most).map(ShownMapping::new).toList();
    boolean more = page.getMatching() > most;
    Answer answer =
        Answer.of(
            new Table(ShownMapping.HEADINGS, shown.stream().map(ShownMapping::row).toList()),
            "no mappings",
            Value.fields()
                .with("mappings", shown.stream().map(ShownMapping::value).toList())
                .with("more", more));
    return more ? answer.andLine(ListLimit.MORE) : answer;
  }
}
