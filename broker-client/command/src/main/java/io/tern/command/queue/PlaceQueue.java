package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.console.PlaceQueueRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern queue place}. */
@CommandLine.Command(
    name = "place",
    description = {
      "Moves a standard queue to the given partitions, and pins it there.",
      "New messages go to those partitions. Existing messages stay where they are, and are"
          + " received first. Clients need no change."
    },
    footer = {
      "  tern queue place orders --partition 2",
      "  tern queue place orders --partition 1,2"
    })
public final class PlaceQueue implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      paramLabel = "NAME",
      description = "The name of the queue, or its URL if it belongs to another account.")
  private String name = "";

  @CommandLine.Option(
      names = "--partition",
      paramLabel = "N",
      required = true,
      split = ",",
      description =
          "The partition, as tern cluster partitions lists it. Give several to widen the queue.")
  private List<Integer> partitions = new ArrayList<>();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public PlaceQueue(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    PlaceQueueRequest request =
        PlaceQueueRequest.newBuilder().setQueueUrl(name).addAllPartitions(partitions).build();
    return client.ask(
        console,
        session -> {
          var _ = session.console().placeQueue(request);
          return Answer.of(
              "queue \"%s\" is pinned to partition%s %s"
                  .formatted(
                      name,
                      partitions.size() == 1 ? "" : "s",
                      String.join(", ", partitions.stream().map(String::valueOf).toList())),
              Value.fields()
                  .with("name", name)
                  .with("pinned", true)
                  .with("partitions", partitions.stream().map(Value.Whole::new).toList()));
        });
  }
}
