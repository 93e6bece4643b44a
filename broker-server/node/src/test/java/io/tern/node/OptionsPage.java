package io.tern.node;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Writes the tables of docs/configuration.md from the options of a node. For {@link
 * CommandPagesTest}.
 */
final class OptionsPage {
  private static final String HEADING = "\n## All options\n";
  private static final Pattern DEFAULT = Pattern.compile(" \\(default: ([^)]*)\\)");
  private static final Map<String, String> TITLES =
      Map.ofEntries(
          Map.entry("ports", "Ports"),
          Map.entry("testMode", "Test mode"),
          Map.entry("definitions", "Definitions"),
          Map.entry("cluster", "Cluster"),
          Map.entry("restore", "Restore at the first start"),
          Map.entry("stop", "Stopping"),
          Map.entry("tracing", "Tracing"),
          Map.entry("signing", "Signing notifications"),
          Map.entry("delivery", "Delivery"),
          Map.entry("access", "Access"),
          Map.entry("console", "Console"),
          Map.entry("tls", "TLS"),
          Map.entry("masterKey", "Master key"),
          Map.entry("streams", "Storage of streams"));

  private OptionsPage() {}

  /** The page with new tables; what stands before them is written by hand, and stays. */
  static String of(String page, CommandSpec serve) {
    Map<String, StringBuilder> tables = new LinkedHashMap<>();
    for (OptionSpec option : serve.options()) {
      if (!option.hidden() && !option.usageHelp() && !option.versionHelp()) {
        tables.computeIfAbsent(title(serve, option), OptionsPage::head).append(row(option));
      }
    }
    return page.substring(0, page.indexOf(HEADING))
        + HEADING
        + "\n`make cli-docs` generates these tables from the help text of `tern serve`.\n"
        + "Each option is also [a key in the file](#where-options-come-from).\n"
        + String.join("", tables.values());
  }

  private static StringBuilder head(String title) {
    return new StringBuilder("\n### " + title)
        .append("\n\n| Option | Environment | Default | Meaning |\n|---|---|---|---|\n");
  }

  private static String title(CommandSpec serve, OptionSpec option) {
    return serve.mixins().entrySet().stream()
        .filter(group -> group.getValue().options().contains(option))
        .map(group -> TITLES.getOrDefault(group.getKey(), group.getKey()))
        .findFirst()
        .orElse("Node");
  }

  private static String row(OptionSpec option) {
    Matcher told = DEFAULT.matcher(String.join(" ", option.description()));
    String usual = told.find() ? told.group(1) : untoldDefault(option);
    String list = option.splitRegex().equals(",") ? " Separate multiple values with commas." : "";
    return "| `%s` | `TERN_%s` | %s | %s |\n"
        .formatted(
            option.longestName(),
            option.longestName().substring(2).toUpperCase(Locale.ROOT).replace('-', '_'),
            CommandPages.prose(usual),
            CommandPages.prose(told.replaceFirst("")) + list);
  }

  private static String untoldDefault(OptionSpec option) {
    String value = Objects.requireNonNullElse(option.defaultValue(), "");
    if (option.typeInfo().isBoolean()) {
      return "false";
    }
    return value.isEmpty() ? "none" : value;
  }
}
