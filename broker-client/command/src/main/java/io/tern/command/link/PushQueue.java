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
      "Creates links that move the messages of local queues into remote queues.",
      "Both queues must exist, and both be FIFO or both standard. NAME is the local queue's name or ARN. A * matches the local queues. You can repeat the command."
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
    return client.ask(console, session -> link.create(console, session, Link.Kind.PUSH, remote));
  }
}
