package io.tern.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.architecture.Repository;
import io.tern.architecture.SourceFile;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages are a manual: answers are near, figures stand once, and nothing is a diary. */
class ManualTest {
  private static final List<Page> PAGES = Page.all();

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a port is taken           | troubleshooting | A port is taken           | --port
          a disk is full            | troubleshooting | A disk is full            | purge
          a queue seems empty       | troubleshooting | A queue seems empty       | tern queue peek
          a node does not come back | troubleshooting | A node does not come back | /health/ready
          which port to open        | firewall        | Ports                     | 9327
          how to change the region  | configuration   | Region and account        | --region
          how to move               | moving          | From ElasticMQ            | tern import
          how to upgrade            | upgrades        | Rolling                   | helm upgrade
          how to back up            | backup          | Back up                   | cluster backup
          what a limit is           | limits          | Memory                    | RequestThrottled
          """)
  void anAnswerIsWithinTwoLinksOfReadme(
      String question, String name, String heading, String answer) {
    Page page = page("docs/" + name + ".md");
    assertThat(page("README.md").links())
        .as(question)
        .anyMatch(first -> first.equals(page.path()) || page(first).links().contains(page.path()));
    assertThat(page.text().split("\n## ", -1))
        .as(question)
        .anyMatch(section -> section.startsWith(heading + "\n") && section.contains(answer));
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/", "docs/decisions/"})
  void theIndexNamesEveryPage(String folder) {
    List<String> named = page(folder + "README.md").links();
    assertThat(
            PAGES.stream()
                .map(Page::path)
                .filter(path -> path.matches(folder + "[^/]+") && !named.contains(path)))
        .containsExactly(folder + "README.md");
  }

  @Test
  void troubleshootingQuotesTheProduct() {
    String product =
        new Repository()
            .files().stream()
                .filter(file -> file.path().contains("/src/main/"))
                .map(SourceFile::text)
                .collect(Collectors.joining());
    List<String> quotes =
        Pattern.compile("(?m)^\\| `([^`]+)`")
            .matcher(page("docs/troubleshooting.md").text())
            .results()
            .flatMap(quote -> Stream.of(quote.group(1).split(" ?\\.{3} ?", -1)))
            .toList();
    assertThat(quotes).isNotEmpty().allMatch(product::contains);
  }

  @Test
  void noPageIsADiary() {
    assertThat(PAGES.stream().flatMap(page -> PageRules.diary(page).stream())).isEmpty();
  }

  @Test
  void eachFigureStandsOnce() {
    assertThat(PageRules.copies(PAGES)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"A node used\nto end.", "A random test found it.", "| Found by |", "See issue 7."})
  void aDiaryIsFound(String text) {
    assertThat(PageRules.diary(new Page("a.md", text + " A key is used to sign."))).hasSize(1);
  }

  @Test
  void aCopyAndAStaleHeadlineAreFound() {
    assertThat(
            PageRules.copies(
                List.of(
                    new Page("docs/performance.md", "| 4,601 | 0.31 of RabbitMQ | for 1,000"),
                    new Page("a.md", "It takes 4,601, in batches of 1,000."),
                    new Page("README.md", "4,601, at 0.29 of RabbitMQ"))))
        .containsExactly(
            "a.md has '4,601' of docs/performance.md",
            "README.md has '0.29 of RabbitMQ' of no page");
  }

  private static Page page(String path) {
    return PAGES.stream()
        .filter(page -> page.path().equals(path))
        .findFirst()
        .orElseThrow(() -> new AssertionError("there is no " + path));
  }
}
