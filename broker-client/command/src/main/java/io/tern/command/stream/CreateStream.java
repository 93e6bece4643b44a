package io.tern.command.stream;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.StreamSettings;
import io.tern.definitions.setup.StreamSetup;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern stream create}. */
@CommandLine.Command(
    name = "create",
    description = {
      "Creates a stream.",
      "If the stream already exists with the settings that you give, nothing changes. If it"
          + " exists with different settings, the command fails."
    },
    footer = {
      "  tern stream create clicks --shards 2 --retention 7d",
      "  tern stream create sensors --mode on-demand"
    })
public final class CreateStream implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the stream.")
  private String name = "";

  @CommandLine.Option(
      names = "--shards",
      paramLabel = "N",
      description = "The number of shards of a provisioned stream, up to 1000 (default: 4).")
  private @Nullable Integer shards;

  @CommandLine.Mixin private StreamOptions options = new StreamOptions();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public CreateStream(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    StreamSettings settings = options.checked(name, shards);
    return client.ask(console, session -> create(new StreamSetup(session, settings)));
  }

  private Answer create(StreamSetup setup) {
    Optional<String> existing = setup.find();
    List<String> differences = existing.isPresent() ? setup.differences() : List.of();
    if (!differences.isEmpty()) {
      throw CommandFailure.refused(
          "stream \"%s\" already exists with different settings: %s"
              .formatted(name, String.join(", ", differences)));
    }
    String arn = existing.orElseGet(setup::create);
    return Answer.of(
        "stream \"" + name + "\" is ready: " + arn,
        Value.fields().with("name", name).with("arn", arn));
  }
}
