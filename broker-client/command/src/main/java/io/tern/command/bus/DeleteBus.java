package io.tern.command.bus;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.rpc.Senders;
import io.tern.definitions.setup.Named;
import io.tern.proto.events.DeleteEventBusRequest;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern bus delete}. */
@CommandLine.Command(
    name = "delete",
    description = "Deletes a bus that has no rules.",
    footer = {"  tern bus delete shop"})
public final class DeleteBus implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "BUS", description = "The name of the bus.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DeleteBus(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    String arn = new Named(Named.Kind.BUS, name).arn(session);
    session.events().deleteEventBus(DeleteEventBusRequest.newBuilder().setName(name).build());
    Senders.warn(console, session, arn);
    return Answer.of(
        "bus \"" + name + "\" is deleted", Value.fields().with("name", name).with("deleted", true));
  }
}
