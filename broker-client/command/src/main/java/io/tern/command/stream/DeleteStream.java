package io.tern.command.stream;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.rpc.Senders;
import io.tern.proto.kinesis.DeleteStreamRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Failures;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern stream delete}. */
@CommandLine.Command(
    name = "delete",
    description = {"Deletes a stream and all its records. You cannot undo this."},
    footer = {"  tern stream delete clicks"})
public final class DeleteStream implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the stream.")
  private String name = "";

  @CommandLine.Option(
      names = "--force",
      description = "Deletes the stream even if it has registered consumers, and deletes them too.")
  private boolean force;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DeleteStream(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    DeleteStreamRequest request =
        DeleteStreamRequest.newBuilder()
            .setStreamName(name)
            .setEnforceConsumerDeletion(force)
            .build();
    return client.ask(
        console,
        session -> {
          try {
            session.kinesis().deleteStream(request);
          } catch (StatusRuntimeException refusal) {
            if (Failures.code(refusal).orElse("").equals("ResourceInUseException")) {
              throw CommandFailure.refused(
                  "stream \"" + name + "\" has registered consumers; --force deletes them too");
            }
            throw refusal;
          }
          Senders.warn(console, session, "stream:" + name);
          return Answer.of(
              "stream \"" + name + "\" is deleted",
              Value.fields().with("name", name).with("deleted", true));
        });
  }
}
