package io.tern.command.link;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.links.DeleteRemoteRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern remote delete}. */
@CommandLine.Command(
    name = "delete",
    description = "Deletes a remote that no link uses. Nothing changes at the remote itself.",
    footer = "  tern remote delete west")
public final class DeleteRemote implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "NAME", description = "The remote's name.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DeleteRemote(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session -> {
          session.links().deleteRemote(DeleteRemoteRequest.newBuilder().setName(name).build());
          return Answer.of(
              "remote \"" + name + "\" is deleted",
              Value.fields().with("name", name).with("deleted", true));
        });
  }
}
