package io.tern.command.subscription;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.PauseOption;
import io.tern.proto.console.PauseSubscriptionRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern subscription pause} and {@code tern subscription resume}. */
public abstract sealed class PauseSubscription implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      paramLabel = "ARN",
      description = "The subscription's ARN, as tern subscription list shows it.")
  private String arn = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  private PauseSubscription(Console console) {
    this.console = console;
  }

  int ask(boolean paused, int seconds) throws IOException {
    return client.ask(
        console,
        session ->
            PauseOption.answer(
                "subscription",
                "arn",
                arn,
                session
                    .console()
                    .pauseSubscription(
                        PauseSubscriptionRequest.newBuilder()
                            .setSubscriptionArn(arn)
                            .setPaused(paused)
                            .setSeconds(seconds)
                            .build())));
  }

  /** {@code tern subscription pause}. */
  @CommandLine.Command(
      name = "pause",
      description = {
        "Stops the deliveries of a subscription. They wait, and use up no retries.",
        "For a subscribed queue, use tern queue pause."
      },
      footer = "  tern subscription pause \"$ARN\" --for 1h")
  public static final class Pause extends PauseSubscription {
    @CommandLine.Mixin private PauseOption duration = new PauseOption();

    public Pause(Console console) {
      super(console);
    }

    @Override
    public Integer call() throws IOException {
      return ask(/* paused= */ true, duration.seconds());
    }
  }

  /** {@code tern subscription resume}. */
  @CommandLine.Command(
      name = "resume",
      description = "Ends the pause of a subscription.",
      footer = "  tern subscription resume \"$ARN\"")
  public static final class Resume extends PauseSubscription {
    public Resume(Console console) {
      super(console);
    }

    @Override
    public Integer call() throws IOException {
      return ask(/* paused= */ false, 0);
    }
  }
}
