package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.console.PinQueueRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern queue pin} and {@code tern queue unpin}. */
public abstract sealed class PinQueue implements Callable<Integer> {
  private final Console console;
  private final boolean pins;

  @CommandLine.Parameters(
      paramLabel = "NAME",
      description = "The name of the queue, or its URL if it belongs to another account.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  private PinQueue(Console console, boolean pins) {
    this.console = console;
    this.pins = pins;
  }

  @Override
  public Integer call() throws IOException {
    PinQueueRequest request =
        PinQueueRequest.newBuilder().setQueueUrl(name).setPinned(pins).build();
    return client.ask(
        console,
        session -> {
          var _ = session.console().pinQueue(request);
          return Answer.of(
              "queue \"" + name + "\" is " + (pins ? "pinned" : "not pinned"),
              Value.fields().with("name", name).with("pinned", pins));
        });
  }

  /** {@code tern queue pin}. */
  @CommandLine.Command(
      name = "pin",
      description = "Keeps a standard queue in its partitions, so that Tern does not move it.",
      footer = "  tern queue pin orders")
  public static final class Pin extends PinQueue {
    public Pin(Console console) {
      super(console, /* pins= */ true);
    }
  }

  /** {@code tern queue unpin}. */
  @CommandLine.Command(
      name = "unpin",
      description = "Lets Tern move a pinned queue between partitions again.",
      footer = "  tern queue unpin orders")
  public static final class Unpin extends PinQueue {
    public Unpin(Console console) {
      super(console, /* pins= */ false);
    }
  }
}
