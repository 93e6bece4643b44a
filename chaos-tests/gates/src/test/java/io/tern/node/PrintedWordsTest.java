package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.command.output.Console;
import io.tern.pages.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Wherever a page calls {@code tern}, in a sentence or a table too, its words and options exist.
 */
class PrintedWordsTest {
  private static final Pattern CALL =
      Pattern.compile("(?:^\\s*|[|(] ?|do |-- |bin/|tern/)tern(?:\\.jar)? ([a-z][^|;#&)]*)");

  private final CommandLine root = Main.commands(Console.ofProcess()).everything();

  @Test
  void pagesNameWhatTheCommandHas() {
    for (Page page : Page.all()) {
      assertThat(page.snippets().flatMap(line -> unknown(line).stream())).as(page.path()).isEmpty();
    }
  }

  @Test
  void whatItLacksIsFound() {
    assertThat(unknown("tern queue lst | tern queue send a --count 1 --cont=2"))
        .containsExactly("lst", "--cont");
  }

  private List<String> unknown(String line) {
    List<String> unknown = new ArrayList<>();
    for (Matcher call = CALL.matcher(line); call.find(); ) {
      CommandLine command = root;
      for (String word : call.group(1).strip().split("[ =]+", -1)) {
        CommandLine below = command.getSubcommands().get(word);
        if (below != null) {
          command = below;
        } else if (word.startsWith("--")
            ? command.getCommandSpec().findOption(word) == null
            : !command.getSubcommands().isEmpty()) {
          unknown.add(word);
        }
      }
    }
    return unknown;
  }
}
