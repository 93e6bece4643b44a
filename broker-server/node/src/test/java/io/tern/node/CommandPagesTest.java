package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.command.ClientCommands;
import io.tern.command.TernCommands;
import io.tern.command.output.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** docs/cli.md is what the commands say, and every command says what a newcomer needs. */
class CommandPagesTest {
  private static final Path FILE = Path.of("..", "..", "docs", "cli.md");

  private final CommandLine root = root();

  @Test
  void theFileIsUpToDate() throws IOException {
    assertWritten(FILE, CommandPages.of(root));
  }

  @Test
  void theOptionsOfANodeAreUpToDate() throws IOException {
    Path file = FILE.resolveSibling("configuration.md");
    CommandLine serve = Objects.requireNonNull(root.getSubcommands().get("serve"));
    // Else the defaults would be those of this process' environment.
    serve.setDefaultValueProvider(_ -> null);
    assertWritten(file, OptionsPage.of(Files.readString(file), serve.getCommandSpec()));
    assertThat(Files.readString(file))
        .as("every group has a title")
        .doesNotContainPattern("### [a-z]");
  }

  @Test
  void helpBreaksNoExample() {
    List<CommandLine> all = new ArrayList<>(List.of(root));
    collectLeaves(root, all);
    for (CommandLine command : all) {
      assertThat(command.getUsageMessage(CommandLine.Help.Ansi.OFF).lines())
          .contains(command.getCommandSpec().usageMessage().footer());
    }
  }

  /** A list of commands shows only the first line of each description. */
  @Test
  void everySummaryIsAWholeSentenceAndNoUserIsCalledHe() {
    List<CommandLine> all = new ArrayList<>(List.of(root));
    collectLeaves(root, all);
    for (CommandLine command : all) {
      assertThat(command.getCommandSpec().usageMessage().description()[0]).endsWith(".");
      assertThat(command.getUsageMessage(CommandLine.Help.Ansi.OFF))
          .doesNotContainPattern("(?i)\\b(he|his|him)\\b");
    }
  }

  private static void assertWritten(Path file, String written) throws IOException {
    if (Boolean.getBoolean("cli.rewrite")) {
      Files.writeString(file, written);
    }
    assertThat(file).as("run make cli-docs").hasContent(written);
  }

  @Test
  void everyCommandHasADescriptionAnExampleAndExitCodes() {
    List<CommandLine> leaves = new ArrayList<>();
    collectLeaves(root, leaves);
    assertThat(leaves).hasSizeGreaterThan(20);
    for (CommandLine leaf : leaves) {
      CommandLine.Model.UsageMessageSpec usage = leaf.getCommandSpec().usageMessage();
      String name = leaf.getCommandSpec().qualifiedName();
      assertThat(usage.description()).as(name).isNotEmpty();
      assertThat(String.join("\n", usage.footer())).as(name).contains("  " + exampleOf(name));
      assertThat(usage.exitCodeList()).as(name).hasSize(4);
    }
  }

  @Test
  void everyCommandAnswersToTheNameItIsFoundBy() {
    List<CommandLine> leaves = new ArrayList<>();
    collectLeaves(root, leaves);
    for (CommandLine leaf : leaves) {
      assertThat(leaf.getParent().getSubcommands()).containsKey(leaf.getCommandName());
    }
  }

  /** {@code tern --help} runs without the server's jar. */
  @Test
  void theFirstWordsAreTheSameWithoutTheServer() {
    assertThat(help(ClientCommands::commands)).isEqualTo(help(Main::commands));
  }

  /** Completion and the help of "cluster" list the server's commands too. */
  @ParameterizedTest
  @ValueSource(strings = {"src/main/launch/tern", "../../deploy/local/tern"})
  void aLauncherLoadsTheServerOnlyForItsCommands(String launcher) throws Exception {
    String choice =
        Files.readString(Path.of(launcher))
            .replaceFirst("(?s).*\n(case \"\\$\\{1:-} .*?\nesac).*", "$1");
    List<String> all = names(root);
    all.remove("tern serve");
    all.addAll(List.of("tern cluster", "tern cluster --help"));
    String script =
        "tern() { jar=server\n"
            + choice
            + "\n[ \"$jar\" = server ] || echo tern \"$@\"; }\n"
            + String.join("\n", all);
    List<String> ofClient = names(ClientCommands.commands(Console.ofProcess()).everything());
    ofClient.removeAll(List.of("tern serve", "tern completion"));

    Process shell = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true).start();
    assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
        .containsExactlyElementsOf(ofClient);
  }

  private static List<String> names(CommandLine tree) {
    List<CommandLine> leaves = new ArrayList<>();
    collectLeaves(tree, leaves);
    return new ArrayList<>(
        leaves.stream().map(each -> each.getCommandSpec().qualifiedName()).toList());
  }

  private static String help(Function<Console, TernCommands> commands) {
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written, true);
    Console console = new Console(out, out, InputStream.nullInputStream(), () -> false);
    assertThat(commands.apply(console).execute("--help")).isZero();
    return written.toString();
  }

  private static String exampleOf(String name) {
    return name.equals("tern completion") ? "source <(tern completion)" : name;
  }

  private static void collectLeaves(CommandLine command, List<CommandLine> leaves) {
    if (command.getSubcommands().isEmpty()) {
      leaves.add(command);
    }
    command.getSubcommands().values().forEach(each -> collectLeaves(each, leaves));
  }

  private static CommandLine root() {
    PrintWriter nobody =
        new PrintWriter(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
    return Main.commands(new Console(nobody, nobody, InputStream.nullInputStream(), () -> false))
        .everything();
  }
}
