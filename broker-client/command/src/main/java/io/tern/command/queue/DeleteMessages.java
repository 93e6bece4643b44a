package io.tern.command.queue;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern queue delete-messages}. */
@CommandLine.Command(
    name = "delete-messages",
    description = {
      "Deletes individual messages, by the numbers that tern queue search shows, or all that match a search.",
      "You cannot undo this. If a message is skipped, the exit code is 1."
    },
    footer = {
      "  tern queue delete-messages failed 4",
      "  tern queue delete-messages failed --where 'customer.id = 17' --dry-run"
    })
public final class DeleteMessages implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private SelectedMessages messages = new SelectedMessages();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DeleteMessages(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return messages.remove(console, client, new MessageDestination(), /* all= */ false);
  }
}
