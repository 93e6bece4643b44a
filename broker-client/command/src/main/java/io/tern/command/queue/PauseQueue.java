package io.tern.command.queue;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.PauseOption;
import io.tern.proto.console.PauseQueueRequest;
import io.tern.support.rpc.QueueNames;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern queue pause} and {@code tern queue resume}. */
public abstract sealed class PauseQueue implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "NAME", description = "The name of the queue.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  private PauseQueue(Console console) {
    this.console = console;
  }

  int ask(boolean paused, int seconds) throws IOException {
    return client.ask(
        console,
        session ->
            PauseOption.answer(
                "queue",
                "name",
                name,
                session
                    .console()
                    .pauseQueue(
                        PauseQueueRequest.newBuilder()
                            .setQueueUrl(QueueNames.url(session, name))
                            .setPaused(paused)
                            .setSeconds(seconds)
                            .build())));
  }

  /** {@code tern queue pause}. */
  @CommandLine.Command(
      name = "pause",
      description = {
        "Stops the consumption of a queue: receives return no messages, and mappings and links wait.",
        "Sends, searches and moves continue, and so does the retention period."
      },
      footer = "  tern queue pause orders --for 1h")
  public static final class Pause extends PauseQueue {
    @CommandLine.Mixin private PauseOption duration = new PauseOption();

    public Pause(Console console) {
      super(console);
    }

    @Override
    public Integer call() throws IOException {
      return ask(/* paused= */ true, duration.seconds());
    }
  }

  /** {@code tern queue resume}. */
  @CommandLine.Command(
      name = "resume",
      description = "Ends the pause of a queue.",
      footer = "  tern queue resume orders")
  public static final class Resume extends PauseQueue {
    public Resume(Console console) {
      super(console);
    }

    @Override
    public Integer call() throws IOException {
      return ask(/* paused= */ false, 0);
    }
  }
}
