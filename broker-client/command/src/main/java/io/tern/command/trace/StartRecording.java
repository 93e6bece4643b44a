package io.tern.command.trace;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.Seconds;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern recording start}. */
@CommandLine.Command(
    name = "start",
    description = {
      "Records what happens to the messages of a queue or topic, for tern trace.",
      "A recording includes subscribed queues and dead-letter queues, and holds no bodies."
          + " If it is already running, its end changes."
    },
    footer = "  tern recording start --topic new-orders --for 1h")
public final class StartRecording implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private RecordedResource resource = new RecordedResource();

  @CommandLine.Option(
      names = "--for",
      paramLabel = "TIME",
      defaultValue = "15m",
      converter = Seconds.Converter.class,
      description = "How long to record, at most 1d (default: 15m).")
  private Seconds duration = new Seconds(900);

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public StartRecording(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (duration.count() == 0) {
      throw CommandFailure.usage("--for must be at least 1s");
    }
    return client.ask(console, resource.recordFor(duration.count()));
  }
}
