package io.tern.command.link;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.links.UpdateLinkRequest;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern link pause}. */
@CommandLine.Command(
    name = "pause",
    description = "Pauses a link. Messages stay in its source until you resume it.",
    footer = "  tern link pause orders")
public final class PauseLink implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "LINK", description = "The link's name.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public PauseLink(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, session -> update(session, name, true));
  }

  static Answer update(Session session, String name, boolean isPaused) {
    session
        .links()
        .updateLink(UpdateLinkRequest.newBuilder().setName(name).setPaused(isPaused).build());
    return Answer.of(
        "link \"" + name + "\" is " + (isPaused ? "paused" : "resumed"),
        Value.fields().with("name", name).with("paused", isPaused));
  }
}
