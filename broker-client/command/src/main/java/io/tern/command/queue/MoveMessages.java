package io.tern.command.queue;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern queue move-messages}. */
@CommandLine.Command(
    name = "move-messages",
    description = {
      "Moves individual messages, by the numbers that tern queue search shows, or all that match a search.",
      "They get new IDs. If a message is skipped, the exit code is 1."
    },
    footer = {
      "  tern queue move-messages failed 1 2 --to-source",
      "  tern queue move-messages failed 3 --to orders",
      "  tern queue move-messages failed --where 'customer.id = 17' --to orders"
    })
public final class MoveMessages implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private SelectedMessages messages = new SelectedMessages();
  @CommandLine.Mixin private MessageDestination to = new MessageDestination();

  @CommandLine.Option(names = "--all", description = "Moves all messages that the queue has now.")
  private boolean all;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public MoveMessages(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (to.count() != 1) {
      throw CommandFailure.usage("give either --to or --to-source");
    }
    return messages.remove(console, client, to, all);
  }
}
