package io.tern.command.link;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern link resume}. */
@CommandLine.Command(
    name = "resume",
    description = {
      "Resumes links that are paused.",
      "It also lets messages pass that a link has held back because they came round in a loop."
    },
    footer = "  tern link resume orders")
public final class ResumeLink implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private LinkChoice choice = new LinkChoice();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ResumeLink(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console, session -> PauseLink.update(new LinkJob(console, choice), session, false));
  }
}
