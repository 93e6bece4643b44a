package io.tern.command;

import io.tern.command.values.CommandLimits;
import io.tern.support.Exit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * A word of the command line and what it stands for. Commands are made when they are needed: one
 * call needs one of them. {@link TernCommands} makes the tree.
 *
 * <p>It has methods where others would switch over its kinds: for such a switch the JVM makes a
 * class, anew at every start.
 */
public sealed interface Branch {
  String name();

  /**
   * The command that these words name.
   *
   * @param words of the command line, with spaces between them
   */
  Optional<Leaf> command(String words);

  /** Itself, without the words that may follow. */
  Branch alone();

  /** As the command line is read. */
  CommandLine line();

  /** A command. */
  record Leaf(String name, Supplier<CommandLine> command) implements Branch {
    static Leaf of(String name, Supplier<Object> command) {
      return new Leaf(name, () -> new CommandLine(command.get()));
    }

    @Override
    public Optional<Leaf> command(String words) {
      return words.equals(name) ? Optional.of(this) : Optional.empty();
    }

    @Override
    public Branch alone() {
      return this;
    }

    @Override
    public CommandLine line() {
      CommandLine line = command.get();
      CommandLine.Model.CommandSpec spec = line.getCommandSpec();
      if (!spec.mixinStandardHelpOptions()) {
        spec.mixinStandardHelpOptions(true);
      }
      spec.usageMessage()
          .width(CommandLimits.HELP_COLUMNS)
          .sortOptions(false)
          .exitCodeListHeading("%nExit codes:%n")
          .exitCodeList(Exit.meanings());
      if (spec.usageMessage().footer().length > 0) {
        spec.usageMessage().footerHeading("%nExample:%n");
      }
      return line;
    }
  }

  /** A word that needs another word after it. */
  record Group(String name, String description, List<Leaf> leaves) implements Branch {
    public Group {
      leaves = List.copyOf(leaves);
    }

    @Override
    public Optional<Leaf> command(String words) {
      return leaves.stream().filter(leaf -> words.equals(name + " " + leaf.name())).findFirst();
    }

    @Override
    public Branch alone() {
      return new Group(name, description, List.of());
    }

    @Override
    public CommandLine line() {
      CommandLine line = new CommandLine(new GroupCommand());
      CommandLine.Model.CommandSpec spec = line.getCommandSpec().name(name);
      spec.mixinStandardHelpOptions(true);
      spec.usageMessage().description(description);
      for (Leaf leaf : leaves) {
        line.addSubcommand(leaf.name(), leaf.line());
      }
      return line;
    }
  }
}
