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
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern stream update}. */
@CommandLine.Command(
    name = "update",
    description = {
      "Changes the settings of a stream.",
      "Settings that you omit stay as they are. If you shorten the retention, older records are"
          + " deleted, and you cannot undo that."
    },
    footer = {"  tern stream update clicks --retention 30d --tag team=web"})
public final class UpdateStream implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the stream.")
  private String name = "";

  @CommandLine.Mixin private StreamOptions options = new StreamOptions();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public UpdateStream(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (options.isEmpty()) {
      throw CommandFailure.usage(
          "give at least one of --mode, --retention, --max-record-size and --tag");
    }
    StreamSettings settings = options.checked(name, null);
    return client.ask(
        console,
        session -> {
          List<String> changed = new StreamSetup(session, settings).update();
          return Answer.of(
              changed.isEmpty()
                  ? "stream \"" + name + "\" already has these settings"
                  : "updated stream \"" + name + "\": " + String.join(", ", changed),
              Value.fields().with("name", name).with("changed", Value.texts(changed)));
        });
  }
}
