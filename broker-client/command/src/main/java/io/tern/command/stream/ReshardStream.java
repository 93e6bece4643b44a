package io.tern.command.stream;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.RemoteStream;
import io.tern.definitions.setup.StreamLimits;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** {@code tern stream reshard}. */
@CommandLine.Command(
    name = "reshard",
    description = {
      "Changes the number of shards of a provisioned stream.",
      "One step can at most double or halve the number, so the command takes as many steps as it"
          + " needs. Producers and consumers keep running, and each key keeps its order."
    },
    footer = {"  tern stream reshard clicks 8"})
public final class ReshardStream implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the stream.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      paramLabel = "SHARDS",
      description = "The number of open shards that the stream should have, up to 1000.")
  private int shards;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ReshardStream(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (shards < 1 || shards > StreamLimits.SHARDS) {
      throw CommandFailure.usage("the number of shards must be from 1 to " + StreamLimits.SHARDS);
    }
    return client.ask(console, session -> answer(new RemoteStream(session, name).reshard(shards)));
  }

  private Answer answer(List<Integer> counts) {
    String steps = counts.stream().map(String::valueOf).collect(Collectors.joining(" -> "));
    return Answer.of(
        counts.size() == 1
            ? "stream \"" + name + "\" already has that number of shards"
            : "resharded stream \"" + name + "\": " + steps + " shards",
        Value.fields()
            .with("name", name)
            .with("previousShards", counts.getFirst())
            .with("shards", shards)
            .with("steps", counts.size() - 1));
  }
}
