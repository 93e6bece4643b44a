package io.tern.command.mapping;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Listed;
import io.tern.command.output.Table;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.ListLimit;
import io.tern.proto.console.ListMappingStatsRequest;
import io.tern.proto.console.ListMappingStatsResult;
import io.tern.proto.console.MappingStats;
import io.tern.support.rpc.Session;
import java.io.IOException;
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
    Listed<MappingStats> listed =
        Listed.read(
            most,
            page -> session.console().listMappingStats(request.setPage(page).build()),
            ListMappingStatsResult::getMappingsList,
            ListMappingStatsResult::getMatching);
    List<ShownMapping> shown = listed.rows().stream().map(ShownMapping::new).toList();
    return listed.answer(
        new Table(ShownMapping.HEADINGS, shown.stream().map(ShownMapping::row).toList()),
        "no mappings",
        "mappings",
        shown.stream().map(ShownMapping::value).toList());
  }
}
