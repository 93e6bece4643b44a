package io.tern.command.topic;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.console.DeleteArchivedMessageRequest;
import io.tern.support.rpc.TopicNames;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern topic delete-message}. */
@CommandLine.Command(
    name = "delete-message",
    description = {
      "Deletes a message from the archive of a FIFO topic, so that no replay delivers it.",
      "You cannot undo this. Delete its copies in the subscribed queues first."
    },
    footer = "  tern topic delete-message ledger.fifo 1")
public final class DeleteArchivedMessage implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the topic.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      paramLabel = "NUMBER",
      description = "The number that tern topic search shows.")
  private long number;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DeleteArchivedMessage(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session -> {
          var _ =
              session
                  .console()
                  .deleteArchivedMessage(
                      DeleteArchivedMessageRequest.newBuilder()
                          .setTopicArn(TopicNames.arn(session, name))
                          .setNumber(number)
                          .build());
          return Answer.of(
              "message " + number + " is deleted from the archive of \"" + name + "\"",
              Value.fields().with("topic", name).with("number", number).with("deleted", true));
        });
  }
}
