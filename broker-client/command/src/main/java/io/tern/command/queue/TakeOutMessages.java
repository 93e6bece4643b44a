package io.tern.command.queue;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern queue take-out}. */
@CommandLine.Command(
    name = "take-out",
    description = "The earlier name of move-messages and delete-messages.",
    footer = "  tern queue take-out failed 5 --delete")
public final class TakeOutMessages implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private SelectedMessages messages = new SelectedMessages();
  @CommandLine.Mixin private MessageDestination to = new MessageDestination();

  @CommandLine.Option(
      names = "--delete",
      description = "Deletes the messages. You cannot undo this.")
  private boolean delete;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public TakeOutMessages(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (to.count() != (delete ? 0 : 1)) {
      throw CommandFailure.usage("give one of --to, --to-source and --delete");
    }
    return messages.remove(console, client, to);
  }
}
