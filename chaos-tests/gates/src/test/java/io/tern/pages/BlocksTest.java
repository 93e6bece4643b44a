package io.tern.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.architecture.Repository;
import io.tern.architecture.SourceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * No block of a page is without a test: a walk runs it, or elsewhere.txt says who does, or why
 * nobody can.
 */
class BlocksTest {
  private static final List<SourceFile> FILES = new Repository().files();
  private static final List<Page> PAGES = Page.all();
  private static final List<Page.Block> BLOCKS =
      PAGES.stream().flatMap(page -> page.blocks().stream()).toList();

  @Test
  void everyBlockIsClaimedAndEveryClaimHasItsBlock() throws IOException {
    Map<String, String> claims = elsewhere();
    for (String walk : found("walk\\(\"(\\w+)\"\\)", source("WalksTest"))) {
      new Walk(walk).claims().forEach(name -> claims.put(name, "walk " + walk));
    }
    List<String> names = BLOCKS.stream().map(Page.Block::name).toList();
    assertThat(names.stream().filter(name -> !claims.containsKey(name)))
        .as("blocks that nothing in %s claims", Walk.FOLDER)
        .isEmpty();
    assertThat(claims.keySet().stream().filter(name -> !names.contains(name)))
        .as("claims of blocks that are gone")
        .isEmpty();
    System.out.println(
        "blocks of pages: "
            + new TreeMap<>(
                claims.values().stream()
                    .collect(Collectors.groupingBy(how -> how, Collectors.counting()))));
  }

  @Test
  void theShellCanReadEveryBlock() throws Exception {
    for (Page.Block block : BLOCKS) {
      if (block.isShell()) {
        assertThat(new ProcessBuilder("bash", "-n", "-c", block.code()).start().waitFor())
            .as("%s; output has the language text", block.name())
            .isZero();
      }
    }
  }

  @Test
  void everyBlockNamesItsLanguage() {
    assertThat(BLOCKS.stream().filter(block -> block.language().isEmpty()).map(Page.Block::name))
        .isEmpty();
  }

  @Test
  void everyVerbOfMakeExists() throws IOException {
    List<String> verbs = found("(?m)^([a-z-]+):", Files.readString(Page.ROOT.resolve("Makefile")));
    for (Page page : PAGES) {
      assertThat(page.snippets().flatMap(line -> found("^make ([a-z][a-z-]*)", line).stream()))
          .as(page.path())
          .isSubsetOf(verbs);
    }
  }

  @Test
  void blocksAreFoundHoweverTheyAreWritten() {
    Page page =
        new Page(
            "a.md",
            "# A, b\n\n```\n# one\n```\n1. x\n   ```yaml\n   two\n   ```\n## C\n\n    three\n");
    assertThat(page.blocks())
        .containsExactly(
            new Page.Block("a.md#a-b", "", "# one\n"),
            new Page.Block("a.md#a-b.2", "yaml", "two\n"),
            new Page.Block("a.md#c", "", "three\n"));
  }

  /** How each block of the list is tested. */
  private static Map<String, String> elsewhere() throws IOException {
    Map<String, String> claims = new HashMap<>();
    String how = "";
    for (String line :
        found("(?m)^([^#\n].*)", Files.readString(Walk.FOLDER.resolve("elsewhere.txt")))) {
      if (!line.startsWith(" ")) {
        assertThat(line).matches("(run|suite|kubernetes|checked) \\w+: .+|shown: .+");
        how = line;
        continue;
      }
      List<String> words = found("(\\S+)", line);
      String page = words.getFirst();
      for (String test : found("^\\w+ (\\w+):", how)) {
        assertThat(source(test).contains(page) || how.startsWith("checked"))
            .as("%s reads %s", test, page)
            .isTrue();
      }
      for (String block : words.subList(1, words.size())) {
        claims.put(page + "#" + block, how.replaceFirst("\\W.*", ""));
      }
    }
    return claims;
  }

  private static String source(String type) {
    return FILES.stream()
        .filter(file -> file.path().endsWith("/" + type + ".java"))
        .map(SourceFile::text)
        .reduce(String::concat)
        .orElseThrow(() -> new AssertionError("there is no " + type));
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
  }
}
