package io.tern.command.link;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.links.Link;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern link push}. */
@CommandLine.Command(
    name = "push",
    description = {
      "Creates a link that moves the messages of a local queue into a remote queue.",
      "Both queues must exist, and both be FIFO or both standard."
    },
    footer = "  tern link push invoices --to west")
public final class PushQueue implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private NewLink link = new NewLink();

  @CommandLine.Option(
      names = "--to",
      paramLabel = "REMOTE",
      required = true,
      description = "The remote's name.")
  private String remote = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public PushQueue(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, session -> link.create(session, Link.Kind.PUSH, remote));
  }
}
