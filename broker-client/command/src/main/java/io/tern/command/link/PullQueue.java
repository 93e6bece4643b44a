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
      "Creates links that move the messages of remote queues into local queues.",
      "Both queues must exist, and both be FIFO or both standard. NAME is the local queue's name or ARN. A * matches the remote's queues. You can repeat the command."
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
    return client.ask(console, session -> link.create(console, session, Link.Kind.PULL, remote));
  }
}
