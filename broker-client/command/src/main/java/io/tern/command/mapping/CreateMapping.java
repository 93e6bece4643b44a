package io.tern.command.mapping;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.MappingSetup;
import io.tern.definitions.setup.Named;
import io.tern.proto.lambda.EventSourceMappingConfiguration;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern mapping create}. */
@CommandLine.Command(
    name = "create",
    description = {
      "Makes Tern call a function with the messages of a queue or the records of a stream.",
      "If the mapping already exists with the settings that you give, nothing changes. If it"
          + " exists with different settings, the command fails."
    },
    footer = {
      "  tern mapping create --queue orders --function bill --report-failures true",
      "  tern mapping create --stream clicks --function http://count.internal/ --retries 3"
    })
public final class CreateMapping implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(names = "--queue", paramLabel = "NAME", description = "The source queue.")
  private String queue = "";

  @CommandLine.Option(names = "--stream", paramLabel = "NAME", description = "The source stream.")
  private String stream = "";

  @CommandLine.Option(
      names = "--function",
      required = true,
      paramLabel = "FUNCTION",
      description =
          "The name or ARN of a function behind --lambda-url, or the URL of an HTTP service.")
  private String function = "";

  @CommandLine.Option(
      names = "--from",
      paramLabel = "POINT",
      description =
          "For a stream: start (the default), latest, or a time such as 2026-01-31T08:00:00Z.")
  private String from = "";

  @CommandLine.Mixin private MappingOptions options = new MappingOptions();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public CreateMapping(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (queue.isEmpty() == stream.isEmpty()) {
      throw CommandFailure.usage("give either --queue or --stream");
    }
    Named source =
        queue.isEmpty() ? new Named(Named.Kind.STREAM, stream) : new Named(Named.Kind.QUEUE, queue);
    MappingSetup setup;
    try {
      setup = new MappingSetup(source, function, from, options.settings());
    } catch (IllegalArgumentException mistake) {
      throw CommandFailure.usage("--from: " + mistake.getMessage());
    }
    return client.ask(console, session -> create(session, setup));
  }

  private static Answer create(Session session, MappingSetup setup) {
    Optional<EventSourceMappingConfiguration> existing = setup.find(session);
    List<String> differences =
        existing.map(found -> setup.settings().differences(session, found)).orElse(List.of());
    EventSourceMappingConfiguration mapping = existing.orElseGet(() -> setup.create(session));
    if (!differences.isEmpty()) {
      throw CommandFailure.refused(
          "the %s already exists as %s with different settings: %s"
              .formatted(setup.title(), mapping.getUuid(), String.join(", ", differences)));
    }
    return Answer.of(
        "mapping " + mapping.getUuid() + " is ready",
        Value.fields()
            .with("uuid", mapping.getUuid())
            .with("arn", mapping.getEventSourceMappingArn()));
  }
}
