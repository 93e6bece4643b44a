package io.tern.command.link;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.links.Link;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern link pull}. */
@CommandLine.Command(
    name = "pull",
    description = {
      "Creates a link that moves the messages of a remote queue into a local queue.",
      "Both queues must exist, and both be FIFO or both standard."
    },
    footer = "  tern link pull orders --from west")
public final class PullQueue implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private NewLink link = new NewLink();

  @CommandLine.Option(
      names = "--from",
      paramLabel = "REMOTE",
      required = true,
      description = "The remote's name.")
  private String remote = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public PullQueue(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, session -> link.create(session, Link.Kind.PULL, remote));
  }
}
