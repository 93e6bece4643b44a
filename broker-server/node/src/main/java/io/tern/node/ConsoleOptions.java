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
          "What the web console on the admin port allows: off, metrics (no message"
              + " contents), read-only or read-write (default: read-write in a closed cluster,"
              + " and on a node that only its own machine reaches; else metrics).")
  private String mode = "";

  @CommandLine.Option(
      names = "--console-host",
      split = ",",
      paramLabel = "NAME",
      description =
          "The host names that browsers may use to reach the console while authentication is"
              + " not required, such as tern.example.com. You do not have to list IP addresses or"
              + " localhost.")
  private List<String> hosts = List.of();

  @CommandLine.Option(
      names = "--cluster-name",
      defaultValue = "",
      paramLabel = "NAME",
      description =
          "The cluster name that the console shows in its title and when you confirm a"
              + " destructive action.")
  private String clusterName = "";

  /**
   * What the options say.
   *
   * @param isPrivate whether only this machine reaches the node
   * @throws IllegalArgumentException naming the option that makes no sense
   */
  ConsoleConfig config(boolean isPrivate) {
    return new ConsoleConfig(
        modeOr(isPrivate ? ConsoleMode.READ_WRITE : ConsoleMode.METRICS),
        modeOr(ConsoleMode.READ_WRITE),
        hosts.stream().map(ConsoleOptions::name).toList(),
        clusterName.strip());
  }

  private ConsoleMode modeOr(ConsoleMode usual) {
    if (mode.isEmpty()) {
      return usual;
    }
    return Stream.of(ConsoleMode.values())
        .filter(each -> each.optionValue().equals(mode))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "--console is '" + mode + "'; use off, metrics, read-only or read-write"));
  }

  private static String name(String given) {
    String name = given.strip().toLowerCase(Locale.ROOT);
    if (!name.matches("[a-z0-9._-]+")) {
      throw new IllegalArgumentException(
          "--console-host is '" + given + "'; it must be a host name without scheme, port or path");
    }
    return name;
  }
}
