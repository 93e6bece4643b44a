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
    description = "Pauses links. Messages stay in their sources until you resume them.",
    footer = "  tern link pause orders")
public final class PauseLink implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private LinkChoice choice = new LinkChoice();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public PauseLink(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, session -> update(new LinkJob(console, choice), session, true));
  }

  static Answer update(LinkJob job, Session session, boolean isPaused) {
    return job.run(
        isPaused ? "paused" : "resumed",
        job.choice().links(session),
        name -> update(session, name, isPaused));
  }

  private static Answer update(Session session, String name, boolean isPaused) {
    session
        .links()
        .updateLink(UpdateLinkRequest.newBuilder().setName(name).setPaused(isPaused).build());
    return Answer.of(
        "link \"" + name + "\" is " + (isPaused ? "paused" : "resumed"),
        Value.fields().with("name", name).with("paused", isPaused));
  }
}
