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

/** The pages are a manual: the index finds them, quotations are exact, and no figure is copied. */
class ManualTest {
  private static final List<Page> PAGES = Page.all();

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "authentication, security/security.md",
    "authorization, security/security.md",
    "OIDC, security/security.md",
    "webhook, connectors/webhooks.md",
    "schedule, events/schedules.md",
    "bus, events/event-buses.md",
    "HTTP subscription, topics/delivery.md",
    "latency, performance.md",
    "throughput, performance.md",
    "rollback, operation/upgrades.md",
    "high availability, start/concepts.md",
    "replication, start/concepts.md",
    "disaster recovery, operation/disaster-recovery.md",
    "retention, limits.md",
    "quota, limits.md",
    "DLQ, queues/queues.md",
    "Prometheus, metrics.md"
  })
  void aSearchOfTheIndexLeadsToThePageThatAnswersIt(String keyword, String name) {
    assertThat(page("README.md").links()).contains("docs/README.md");
    assertThat(page("docs/README.md").text().lines().filter(row -> row.contains("(" + name + ")")))
        .anySatisfy(row -> assertThat(row).containsIgnoringCase(keyword));
    assertThat(page("docs/" + name).text()).containsIgnoringCase(keyword);
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/", "docs/design/"})
  void theIndexNamesEveryPage(String folder) {
    List<String> named = page(folder + "README.md").links();
    assertThat(
            PAGES.stream()
                .map(Page::path)
                .filter(path -> path.matches(folder + "(?!design/).+") && !named.contains(path)))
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
            .matcher(page("docs/operation/troubleshooting.md").text())
            .results()
            .flatMap(quote -> Stream.of(quote.group(1).split(" ?\\.{3} ?", -1)))
            .toList();
    assertThat(quotes).isNotEmpty().allMatch(product::contains);
  }

  @Test
  void eachFigureStandsOnce() {
    assertThat(PageRules.copies(PAGES)).isEmpty();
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
