package io.tern.node;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.OutputOption;
import io.tern.command.output.Value;
import io.tern.node.kubernetes.ApiServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern cluster zone}. */
@CommandLine.Command(
    name = "zone",
    description = {
      "Looks up the availability zone of a Kubernetes node.",
      "The zone is the value of the label topology.kubernetes.io/zone. A Kubernetes node"
          + " without this label counts as a separate zone. The Helm chart runs this command each"
          + " time before Tern starts."
    },
    footer = {
      "  tern cluster zone worker-1",
      "  tern cluster zone worker-1 --file node.properties --text 'zone={zone}'"
    })
public final class ZoneCommand implements Callable<Integer> {
  private static final String PLACEHOLDER = "{zone}";

  private final Console console;

  @CommandLine.Parameters(paramLabel = "MACHINE", description = "The name of the Kubernetes node.")
  private String machine = "";

  @CommandLine.Option(
      names = "--file",
      paramLabel = "FILE",
      defaultValue = "",
      description = "Also writes the text to this file.")
  private String file = "";

  @CommandLine.Option(
      names = "--text",
      paramLabel = "TEXT",
      defaultValue = PLACEHOLDER,
      description =
          "The text to print, in which {zone} is replaced by the zone (default:"
              + " ${DEFAULT-VALUE}).")
  private String text = PLACEHOLDER;

  @CommandLine.Option(
      names = "--api",
      paramLabel = "URL",
      defaultValue = "https://kubernetes.default.svc",
      description = "The URL of the Kubernetes API server (default: ${DEFAULT-VALUE}).")
  private URI api = URI.create("");

  @CommandLine.Option(
      names = "--service-account",
      paramLabel = "FOLDER",
      defaultValue = "/var/run/secrets/kubernetes.io/serviceaccount",
      description =
          "The directory with the service account's token and ca.crt (default:"
              + " ${DEFAULT-VALUE}).")
  private Path account = Path.of("");

  @CommandLine.Mixin private OutputOption output = new OutputOption();

  public ZoneCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    String zone = new ApiServer(api, account).zoneOf(machine).orElse(machine);
    if (!file.isEmpty()) {
      Files.writeString(Path.of(file), text.replace(PLACEHOLDER, zone) + "\n");
    }
    Answer.of(zone, Value.fields().with("machine", machine).with("zone", zone))
        .print(output.format(), console.out());
    return 0;
  }
}
