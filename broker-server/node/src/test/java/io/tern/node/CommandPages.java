package io.tern.node;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Writes docs/cli.md from the commands themselves. For {@link CommandPagesTest}. */
final class CommandPages {
  private static final String HEAD =
      """
      # The command `tern`

      `tern serve` runs a node. Most other commands connect to a running node. Every command accepts `--help` and `--version`.
      In a source checkout, the command is `deploy/local/tern`. `make cli-docs` generates this page from the help texts.
      Arguments that several subcommands share are explained once, under their command.

      """;
  private static final String COMMON =
      """

      ## What all commands share

      Write durations as `30s`, `5m`, `12h`, `4d` or a number of seconds. With `--output json`, a command prints a single
      JSON document. Its keys are stable across versions, and keys without a value are omitted. An error is printed as
      one line on standard error. Commands that are marked `[COMMON]` accept these options:
      """;

  /** Commands whose long description only repeats a guide. */
  private static final Map<String, String> GUIDES =
      Map.ofEntries(
          entry("tern cluster check", "operation/production.md#check-a-running-cluster"),
          entry("tern cluster backup", "operation/backup.md"),
          entry("tern cluster restore", "operation/disaster-recovery.md#restore-a-backup"),
          entry(
              "tern cluster rescue",
              "operation/disaster-recovery.md#rescue-a-cluster-from-one-node"),
          entry("tern trace", "operation/message-trace.md"),
          entry("tern stream reset", "streams/consumer-lag.md#reset-an-application"),
          entry("tern access mode", "security/security.md#access-modes"),
          entry("tern access apply", "security/security.md#declare-access-in-a-file"),
          entry("tern import", "start/definitions.md"),
          entry("tern export", "start/definitions.md#export"),
          entry("tern cluster drain", "operation/restarts.md"),
          entry("tern cluster finalize", "operation/upgrades.md#keep-rollback-possible"),
          entry("tern cluster add", "operation/cluster.md#add-replace-and-remove-nodes"),
          entry("tern cluster remove", "operation/cluster.md#add-replace-and-remove-nodes"),
          entry("tern cluster certificates", "security/tls.md#enable-tls"),
          entry("tern stream lag", "streams/consumer-lag.md#show-the-lag"));

  /** A shorter row is quicker to read again than to look up. */
  private static final int LONG_ROW_CHARACTERS = 90;

  /** For each long row, a link to the first command that has it. */
  private final Map<String, String> explained = new HashMap<>();

  private CommandPages() {}

  /** The whole file. */
  static String of(CommandLine root) {
    return new CommandPages().page(root);
  }

  private String page(CommandLine root) {
    StringBuilder page = new StringBuilder(HEAD).append("| Command | Subcommands |\n|---|---|\n");
    for (CommandLine word : root.getSubcommands().values()) {
      List<String> below = word.getSubcommands().values().stream().map(CommandPages::link).toList();
      page.append("| %s | %s |\n".formatted(link(word), String.join(", ", below)));
    }
    page.append(examples(root.getCommandSpec())).append(COMMON);
    CommandSpec any = Objects.requireNonNull(root.getSubcommands().get("import")).getCommandSpec();
    page.append(table("Argument", rows(mixedIn(any, "client"))))
        .append("\n| Exit code | Meaning |\n|---|---|\n");
    any.usageMessage()
        .exitCodeList()
        .forEach((code, meaning) -> page.append("| %s | %s |\n".formatted(code.strip(), meaning)));
    for (CommandLine word : root.getSubcommands().values()) {
      List<CommandSpec> below =
          word.getSubcommands().values().stream().map(CommandLine::getCommandSpec).toList();
      List<String> shared = sharedRows(below);
      page.append("\n## ")
          .append(section(word.getCommandSpec(), List.of()))
          .append(arguments(word.getCommandSpec(), "Shared argument", shared));
      below.forEach(each -> page.append("\n### ").append(section(each, shared)));
    }
    return page.toString();
  }

  /** Help as Markdown: options become code, and no sign ends a cell or begins emphasis. */
  static String prose(String help) {
    return help.replaceAll("--[a-z][a-z-]*[a-z]", "`$0`").replaceAll("[|*<]", "\\\\$0");
  }

  private static String link(CommandLine command) {
    return "[%s](#%s)"
        .formatted(command.getCommandName(), command.getCommandSpec().qualifiedName("-"));
  }

  /** The rows of arguments that several of these commands have with the same meaning. */
  private static List<String> sharedRows(List<CommandSpec> commands) {
    return commands.stream()
        .flatMap(each -> ownArguments(each).stream())
        .collect(
            Collectors.groupingBy(CommandPages::typed, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(CommandPages::rows)
        .flatMap(rows -> rows.stream().filter(row -> Collections.frequency(rows, row) > 1).limit(1))
        .toList();
  }

  private static List<ArgSpec> ownArguments(CommandSpec command) {
    List<ArgSpec> own = new ArrayList<>(command.positionalParameters());
    command.options().stream()
        .filter(each -> !each.hidden() && !each.usageHelp() && !each.versionHelp())
        .forEach(own::add);
    own.removeAll(mixedIn(command, "client"));
    own.removeAll(mixedIn(command, "masterKey"));
    return own;
  }

  private String section(CommandSpec command, List<String> shared) {
    String name = command.qualifiedName();
    if (command.name().equals("serve")) {
      return "%s\n\n%s Its options are in [configuration.md](configuration.md).\n%s"
          .formatted(name, command.usageMessage().description()[0], examples(command));
    }
    String head = name + "\n\n" + description(command) + "\n";
    if (!command.subcommands().isEmpty()) {
      return head;
    }
    List<ArgSpec> own = ownArguments(command);
    boolean asksNode = !mixedIn(command, "client").isEmpty();
    boolean hasKey = !mixedIn(command, "masterKey").isEmpty();
    return head
        + "\n`"
        + usage(name, own, shared)
        + (asksNode ? " [COMMON]`" : "`")
        + (hasKey ? ", with [the options of the master key](configuration.md#master-key)\n" : "\n")
        + arguments(
            command, "Argument", rows(own).stream().filter(row -> !shared.contains(row)).toList())
        + examples(command);
  }

  private static String description(CommandSpec command) {
    String[] lines = command.usageMessage().description();
    String guide = GUIDES.get(command.qualifiedName());
    return guide == null
        ? prose(String.join("\n", lines))
        : "%s See [the guide](%s).".formatted(prose(lines[0]), guide);
  }

  /** A table of the new rows, and links for those that an earlier command has explained. */
  private String arguments(CommandSpec command, String title, List<String> rows) {
    String here = "[%s](#%s)".formatted(command.qualifiedName(), command.qualifiedName("-"));
    List<String> fresh = new ArrayList<>();
    Map<String, String> repeated = new LinkedHashMap<>();
    for (String row : rows) {
      String earlier = row.length() < LONG_ROW_CHARACTERS ? null : explained.putIfAbsent(row, here);
      if (earlier == null) {
        fresh.add(row);
      } else {
        repeated.merge(earlier, row.substring(2, row.indexOf(" | ")), "%s, %s"::formatted);
      }
    }
    repeated.forEach((link, names) -> fresh.add("| %s | As for %s. |\n".formatted(names, link)));
    return table(title, fresh);
  }

  private static String usage(String name, List<ArgSpec> arguments, List<String> shared) {
    Predicate<ArgSpec> isNamed =
        each -> each.isPositional() || each.required() || shared.contains(row(each));
    Stream<String> words =
        arguments.stream()
            .filter(isNamed)
            .map(each -> each.required() ? typed(each) : "[" + typed(each) + "]");
    boolean hasMore = !arguments.stream().allMatch(isNamed);
    return Stream.concat(Stream.of(name), words).collect(Collectors.joining(" "))
        + (hasMore ? " [OPTIONS]" : "");
  }

  private static List<ArgSpec> mixedIn(CommandSpec command, String mixin) {
    return command.mixins().getOrDefault(mixin, CommandSpec.create()).args();
  }

  /** A single row needs no table. */
  private static String table(String title, List<String> rows) {
    if (rows.size() == 1) {
      return "\n" + rows.getFirst().replaceFirst("\\| (.*?) \\| (.*) \\|", "- $1: $2");
    }
    return rows.isEmpty()
        ? ""
        : "\n| " + title + " | Meaning |\n|---|---|\n" + String.join("", rows);
  }

  private static List<String> rows(List<ArgSpec> arguments) {
    return arguments.stream().map(CommandPages::row).toList();
  }

  private static String row(ArgSpec argument) {
    return "| `%s` | %s |\n"
        .formatted(typed(argument), prose(String.join(" ", argument.description())));
  }

  private static String typed(ArgSpec argument) {
    String value =
        argument.paramLabel().replaceAll("[<>]", "").toUpperCase(Locale.ROOT)
            + (argument.isMultiValue() ? "..." : "");
    return argument instanceof OptionSpec option
        ? String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + value)
        : value;
  }

  /** An empty line parts examples that are not to be run one after the other. */
  private static String examples(CommandSpec command) {
    return Stream.of(String.join("\n", command.usageMessage().footer()).split("\n\n", -1))
        .map(example -> "\n```sh\n" + example.stripIndent() + "\n```\n")
        .collect(Collectors.joining());
  }
}
