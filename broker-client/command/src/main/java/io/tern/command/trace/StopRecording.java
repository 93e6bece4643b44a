package io.tern.command.trace;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern recording stop}. */
@CommandLine.Command(
    name = "stop",
    description = "Stops a recording early. Its events stay available.",
    footer = "  tern recording stop --topic new-orders")
public final class StopRecording implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private RecordedResource resource = new RecordedResource();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public StopRecording(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, resource.recordFor(0));
  }
}
