package io.tern.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tern.chaos.container.Shell;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The dashboards and alerts of the repository, as a test can use them. */
final class MonitoringFiles {
  private static final Path DEPLOY = Checkout.file("deploy");
  private static final Pattern ALERT = Pattern.compile("(?m)^ *- alert: (\\w+)$");

  private MonitoringFiles() {}

  /** Every query of every dashboard, for the queue, the topic and the stream of that name. */
  static List<String> queries(String name) throws IOException {
    List<String> queries = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(DEPLOY.resolve("monitoring"), "*.json")) {
      for (Path file : files) {
        JsonNode dashboard = new ObjectMapper().readTree(file.toFile());
        for (JsonNode expression : dashboard.findValues("expr")) {
          queries.add(
              expression
                  .asText()
                  .replace("$job", "tern")
                  .replace("$account", "000000000000")
                  .replace("$queue", name)
                  .replace("$topic", name)
                  .replace("$stream", name)
                  .replace("$__rate_interval", "20s"));
        }
      }
    }
    return queries;
  }

  /** The names of all alerts. */
  static Set<String> alerts() throws IOException {
    Set<String> names = new TreeSet<>();
    ALERT.matcher(rules()).results().forEach(match -> names.add(match.group(1)));
    return names;
  }

  /** The alerts as Prometheus reads them. */
  static String rules() throws IOException {
    return Shell.run(
        Duration.ofMinutes(1), Map.of(), List.of(DEPLOY.resolve("monitoring/rules.sh").toString()));
  }

  /** The same, without the time that a condition must last before the alert fires. */
  static String impatientRules() throws IOException {
    return rules().replaceAll("(?m)^( +for:) \\w+$", "$1 0s");
  }
}
