package io.tern.helm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Every alert asks for metrics that exist, and the guide says what to do about it. */
class AlertsTest {
  private static final Pattern METRIC = Pattern.compile("\\b(?:tern|sns|kinesis)_[a-z0-9_]+");

  @Test
  void alertsAreOfMetricsThatThePagesExplain() throws IOException {
    String page = Files.readString(Path.of("..", "..", "docs", "operations.md"));
    String metrics = Files.readString(Path.of("..", "..", "docs", "metrics.md"));
    Path example = Chart.FOLDER.resolve("examples").resolve("three-zones.yaml");
    List<?> rules =
        Chart.list(Rendered.of(example).at("PrometheusRule", "spec", "groups", 0, "rules"));
    assertThat(rules).hasSizeGreaterThan(3);
    for (Object each : rules) {
      Map<String, Object> rule = Chart.map(each);
      assertThat(page).contains("\n### " + rule.get("alert") + "\n");
      assertThat(Chart.map(rule.get("annotations")))
          .containsEntry(
              "runbook_url",
              "http://localhost:9325/console/manual/#/docs/operations?id="
                  + String.valueOf(rule.get("alert")).toLowerCase(Locale.ROOT));
      String expression = String.valueOf(rule.get("expr"));
      assertThat(expression).contains("namespace=\"tern\"").doesNotContain("NODES");
      assertThat(METRIC.matcher(expression).results().map(match -> match.group()))
          .allSatisfy(metric -> assertThat(metrics).contains("`" + metric + "`"));
    }
  }
}
