package io.tern.command.imports;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern import}. */
@CommandLine.Command(
    name = "import",
    description = {
      "Creates queues, topics, subscriptions and streams from a configuration file.",
      "The file can come from ElasticMQ (HOCON) or goaws (YAML), and the format is detected"
          + " from its content. Existing resources are left unchanged.",
      "A file in Tern's own format (YAML or JSON) begins with 'format: tern'. With such a"
          + " file, existing resources get the attributes that it lists. See docs/kubernetes.md"
          + " for an example."
    },
    footer = {
      "  tern import elasticmq.conf --dry-run",
      "  tern import goaws.yaml --environment Dev"
    })
public final class ImportCommand implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "FILE", description = "The configuration file.")
  private Path file = Path.of("");

  @CommandLine.Option(
      names = "--dry-run",
      description = "Shows what would be created, without creating anything.")
  private boolean dryRun;

  @CommandLine.Option(
      names = "--environment",
      paramLabel = "NAME",
      defaultValue = "Local",
      description = "The environment to read from a goaws file (default: ${DEFAULT-VALUE}).")
  private String environment = "Local";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ImportCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    Plan plan = ConfigurationFile.read(file, environment);
    return client.ask(console, session -> new Importing(session, plan, dryRun).run());
  }
}
