package io.tern.pages;

import io.tern.architecture.Repository;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Markdown file of the repository, as the tests of pages read it.
 *
 * @param path relative to the root
 */
public record Page(String path, String text) {
  static final Path ROOT = new Repository().root();

  private static final String FENCED =
      "^(?<indent> *)```(?<language>\\w*)\n(?<code>(?s:.*?))^ *```$";
  private static final Pattern PART =
      Pattern.compile("(?m)^#+ (?<heading>.+)|" + FENCED + "|(?<=\n\n)(?: {4}.+\n)+");
  private static final Pattern LINK = Pattern.compile("]\\(([^):#]+\\.md)[#)]");
  private static final Pattern SPAN = Pattern.compile("`([^`]+)`");

  /**
   * A block of code.
   *
   * @param name a link to its heading, and from the second one under it a number: {@code
   *     docs/security/tls.md#enable-tls.2}
   */
  record Block(String name, String language, String code) {
    boolean isShell() {
      return language.matches("|sh|bash");
    }
  }

  /** All that people read. */
  public static List<Page> all() {
    return new Repository()
        .files().stream()
            .filter(file -> file.path().endsWith(".md"))
            .map(file -> new Page(file.path(), file.text()))
            .toList();
  }

  /** Fenced and indented ones, in their order. */
  List<Block> blocks() {
    List<Block> blocks = new ArrayList<>();
    Map<String, Integer> counts = new HashMap<>();
    String heading = "";
    for (Matcher part = PART.matcher(text); part.find(); ) {
      if (part.group("heading") != null) {
        heading =
            part.group("heading")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\w -]", "")
                .replace(' ', '-');
        continue;
      }
      int number = counts.merge(heading, 1, Integer::sum);
      String name = path + "#" + heading + (number == 1 ? "" : "." + number);
      blocks.add(
          part.group("code") == null
              ? new Block(name, "", part.group().indent(-4))
              : new Block(
                  name,
                  part.group("language"),
                  part.group("code").indent(-part.group("indent").length())));
    }
    return blocks;
  }

  /** What stands outside fenced blocks, on one line. */
  String prose() {
    return text.replaceAll("(?m)" + FENCED, "").replaceAll("\\s+", " ");
  }

  /** The lines of blocks for the shell, and the code within sentences and tables. */
  public Stream<String> snippets() {
    return Stream.concat(
        blocks().stream()
            .filter(Block::isShell)
            .flatMap(block -> block.code().replace("\\\n", " ").lines()),
        SPAN.matcher(prose()).results().map(span -> span.group(1)));
  }

  /** Paths of the pages that this one links to. */
  List<String> links() {
    return LINK.matcher(prose())
        .results()
        .map(link -> Path.of(path).resolveSibling(link.group(1)).normalize().toString())
        .toList();
  }
}
