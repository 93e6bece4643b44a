package io.tern.command.mapping;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.MappingSettings;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern mapping update}. */
@CommandLine.Command(
    name = "update",
    description = {"Changes the settings that you give. The mapping keeps its place in a stream."},
    footer = {
      "  tern mapping update UUID --enabled false",
      "  tern mapping update UUID --batch-size 100 --window 5s"
    })
public final class UpdateMapping implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      index = "0",
      paramLabel = "UUID",
      description = "The UUID of the mapping.")
  private String uuid = "";

  @CommandLine.Option(
      names = "--function",
      paramLabel = "FUNCTION",
      description = "The name, ARN or URL of another function.")
  private @Nullable String function;

  @CommandLine.Mixin private MappingOptions options = new MappingOptions();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public UpdateMapping(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    MappingSettings settings = options.settings();
    MappingSettings.ifGiven(function, settings.values()::setFunctionName);
    return client.ask(
        console,
        session -> {
          settings.update(session, uuid);
          return Answer.of(
              "mapping " + uuid + " is updated",
              Value.fields().with("uuid", uuid).with("updated", true));
        });
  }
}
