package io.tern.command.link;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.links.Link;
import io.tern.proto.links.LinkStatus;
import io.tern.proto.links.ListLinksRequest;
import io.tern.support.Printable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern link list}. */
@CommandLine.Command(
    name = "list",
    description = {
      "Lists the links, with their state and the reason why one is not running.",
      "The backlog is counted every 15 seconds. MOVED starts at 0 when another node takes over."
    },
    footer = "  tern link list")
public final class ListLinks implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListLinks(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session ->
            answer(
                session.links().listLinks(ListLinksRequest.getDefaultInstance()).getLinksList()));
  }

  private static Answer answer(List<LinkStatus> links) {
    List<List<String>> rows = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (LinkStatus status : links) {
      Link link = status.getLink();
      rows.add(
          List.of(
              link.getName(),
              ShownLink.word(link.getKind()),
              ShownLink.source(link),
              ShownLink.target(link),
              ShownLink.word(status.getState()),
              status.hasBacklog() ? Long.toString(status.getBacklog()) : "-",
              Long.toString(status.getMoved())));
      if (!status.getProblem().isEmpty()) {
        problems.add(Printable.cell(link.getName() + ": " + status.getProblem()));
      }
    }
    Answer answer =
        Answer.of(
            new Table(List.of("NAME", "KIND", "FROM", "TO", "STATE", "BACKLOG", "MOVED"), rows),
            "no links",
            Value.fields().with("links", links.stream().map(ShownLink::value).toList()));
    for (String problem : problems) {
      answer = answer.andLine(problem);
    }
    return answer;
  }
}
