package io.tern.command.cluster;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.cluster.RotateDataKeyRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern encryption rotate}. */
@CommandLine.Command(
    name = "rotate",
    description = {
      "Makes a new data key, and waits until all nodes seal with it.",
      "What the earlier ones have sealed stays readable."
    },
    footer = "  tern encryption rotate")
public final class RotateDataKey implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--thorough",
      description =
          "After a theft: also ends all sessions of roles at once, and FIFO queues and topics forget"
              + " the last five minutes of deduplication.")
  private boolean thorough;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public RotateDataKey(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session -> {
          var _ =
              session
                  .cluster()
                  .rotateDataKey(RotateDataKeyRequest.newBuilder().setThorough(thorough).build());
          return EncryptionStatus.settled(session);
        });
  }
}
