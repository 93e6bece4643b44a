package io.tern.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** No link of the manual leaves what a release has. TidyTest checks that the targets exist. */
class ShippedManualTest {
  private static final Pattern LINK =
      Pattern.compile("(?:\\[[^\\[\\]]*)?]\\(([^):#]+)(?:#[^)]*)?\\)");

  private final List<String> packaged =
      Files.readAllLines(Page.ROOT.resolve("deploy/package/manual.txt"));
  private final Pattern served = viewerPattern("SHIPPED");
  private final Pattern shownAsPath = viewerPattern("RELATIVE_LINK");

  ShippedManualTest() throws IOException {}

  @Test
  void noLinkIsDead() {
    List<Page> pages = Page.all().stream().filter(page -> isPackaged(page.path())).toList();
    assertThat(pages).isNotEmpty();
    assertThat(pages.stream().flatMap(page -> deadLinks(page).stream())).isEmpty();
  }

  @Test
  void deadLinksAreFound() {
    String text = "[a](../STYLE.md#b) [c](d.png) [](../LICENSE) [e](../LICENSE) [f](cli.md#g)";
    assertThat(deadLinks(new Page("docs/cli.md", text)))
        .containsExactly(
            "docs/cli.md: STYLE.md is not in the archive",
            "docs/cli.md: docs/d.png is not in the viewer",
            "docs/cli.md: LICENSE is not in the viewer");
  }

  private List<String> deadLinks(Page page) {
    List<String> dead = new ArrayList<>();
    for (Matcher link = LINK.matcher(page.prose()); link.find(); ) {
      String target = Path.of(page.path()).resolveSibling(link.group(1)).normalize().toString();
      if (!isPackaged(target)) {
        dead.add(page.path() + ": " + target + " is not in the archive");
      } else if (isServed(page.path()) && !worksInViewer(link.group(), target)) {
        dead.add(page.path() + ": " + target + " is not in the viewer");
      }
    }
    return dead;
  }

  private boolean isPackaged(String path) {
    return packaged.stream().anyMatch(Path.of(path)::startsWith);
  }

  private boolean isServed(String path) {
    return served.matcher("/" + path).matches();
  }

  /** The viewer loads a page from the node's jar, and turns other links into text. */
  private boolean worksInViewer(String link, String target) {
    return isServed(target)
        ? ShippedManualTest.class.getResource("/console/manual/" + target) != null
        : shownAsPath.matcher(link).matches();
  }

  private static Pattern viewerPattern(String name) throws IOException {
    String script = Files.readString(Page.ROOT.resolve("broker-server/console/manual/settings.ts"));
    Matcher constant = Pattern.compile("const " + name + " = /(.+)/g?;").matcher(script);
    assertThat(constant.find()).as(name).isTrue();
    // Unlike JavaScript, Java needs a bracket in a character class to be escaped.
    return Pattern.compile(constant.group(1).replace("[^[", "[^\\["));
  }
}
