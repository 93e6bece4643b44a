package io.tern.node;

import io.tern.node.config.ConsoleConfig;
import io.tern.node.config.ConsoleMode;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The options of {@code tern serve} about the console. */
final class ConsoleOptions {
  @CommandLine.Option(
      names = "--console",
      defaultValue = "",
      paramLabel = "MODE",
      description =
          "What the console on the admin port may do: off, figures (no messages), look (no acts) or"
              + " change (default: change in a closed cluster, and on loopback without --behind-proxy;"
              + " else figures).")
  private String mode = "";

  @CommandLine.Option(
      names = "--console-host",
      split = ",",
      paramLabel = "NAME",
      description =
          "Names by which browsers reach the console of a cluster that is not closed, as"
              + " tern.example.com; addresses and localhost need none.")
  private List<String> hosts = List.of();

  @CommandLine.Option(
      names = "--cluster-name",
      defaultValue = "",
      paramLabel = "NAME",
      description = "What the console calls the cluster, in its title and before dangerous acts.")
  private String clusterName = "";

  /**
   * What the options say.
   *
   * @param isPrivate whether only this machine reaches the node
   * @throws IllegalArgumentException naming the option that makes no sense
   */
  ConsoleConfig config(boolean isPrivate) {
    return new ConsoleConfig(
        modeOr(isPrivate ? ConsoleMode.CHANGE : ConsoleMode.FIGURES),
        modeOr(ConsoleMode.CHANGE),
        hosts.stream().map(ConsoleOptions::name).toList(),
        clusterName.strip());
  }

  private ConsoleMode modeOr(ConsoleMode usual) {
    if (mode.isEmpty()) {
      return usual;
    }
    return Stream.of(ConsoleMode.values())
        .filter(each -> each.text().equals(mode))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "--console is '" + mode + "'; say off, figures, look or change"));
  }

  private static String name(String given) {
    String name = given.strip().toLowerCase(Locale.ROOT);
    if (!name.matches("[a-z0-9._-]+")) {
      throw new IllegalArgumentException(
          "--console-host is '" + given + "'; it is a name without scheme, port or path");
    }
    return name;
  }
}
