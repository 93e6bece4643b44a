package io.tern.command.link;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.links.DeleteLinkRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern link delete}. */
@CommandLine.Command(
    name = "delete",
    description = {
      "Deletes a link. Messages that it has not moved stay in its source.",
      "A topic's link can be deleted when no subscription uses it. Its buffer queue is deleted with"
          + " it if it is empty."
    },
    footer = "  tern link delete orders")
public final class DeleteLink implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "LINK", description = "The link's name.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DeleteLink(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session -> {
          session.links().deleteLink(DeleteLinkRequest.newBuilder().setName(name).build());
          return Answer.of(
              "link \"" + name + "\" is deleted",
              Value.fields().with("name", name).with("deleted", true));
        });
  }
}
