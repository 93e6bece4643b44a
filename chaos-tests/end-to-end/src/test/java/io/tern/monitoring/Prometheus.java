package io.tern.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tern.chaos.FreePorts;
import io.tern.chaos.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The Prometheus of this machine, which asks the nodes of a cluster every second. */
final class Prometheus implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http = HttpClient.newHttpClient();
  private final Process process;
  private final String address;

  private Prometheus(Process process, String address) {
    this.process = process;
    this.address = address;
  }

  static boolean isInstalled() {
    return isInstalled("prometheus") && isInstalled("promtool");
  }

  /**
   * Starts it.
   *
   * @param folder where it keeps everything
   * @param rules names of files in the folder
   */
  static Prometheus start(Path folder, List<NodeProcess> nodes, String rules) throws IOException {
    String targets =
        nodes.stream()
            .map(node -> node.address().host() + ":" + node.address().adminPort())
            .collect(Collectors.joining(", "));
    Path config =
        Files.writeString(
            folder.resolve("prometheus.yaml"),
            """
            global: {scrape_interval: 1s, evaluation_interval: 1s}
            rule_files: [%s]
            scrape_configs:
              - job_name: tern
                static_configs: [{targets: [%s]}]
            """
                .formatted(rules, targets));
    String address = "127.0.0.1:" + FreePorts.find(1).getFirst();
    Process process =
        new ProcessBuilder(
                "prometheus",
                "--config.file=" + config,
                "--storage.tsdb.path=" + folder.resolve("data"),
                "--web.listen-address=" + address)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("prometheus.log").toFile())
            .start();
    return new Prometheus(process, address);
  }

  /** How many series answer the query now; none while it is not there yet. */
  int series(String query) {
    return get("/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
        .path("data")
        .path("result")
        .size();
  }

  /** The names of the alerts that fire, in the order of its page of alerts. */
  List<String> firing() {
    List<String> names = new ArrayList<>();
    for (JsonNode rule : get("/api/v1/rules").at("/data/groups/0/rules")) {
      if (rule.path("state").asText().equals("firing")) {
        names.add(rule.path("name").asText());
      }
    }
    return names;
  }

  private JsonNode get(String path) {
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + path)).build();
    try {
      return JSON.readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
    } catch (IOException notListening) {
      return JSON.createObjectNode();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static boolean isInstalled(String command) {
    try {
      new ProcessBuilder(command, "--version")
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
      return true;
    } catch (IOException absent) {
      return false;
    }
  }

  /** What promtool finds wrong with the alerts, by a file of figures; empty when nothing is. */
  static String testRules(Path figures) throws IOException {
    Process promtool =
        new ProcessBuilder("promtool", "test", "rules", figures.toString())
            .redirectErrorStream(true)
            .start();
    String found = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return promtool.onExit().join().exitValue() == 0 ? "" : found;
  }

  @Override
  public void close() {
    process.destroy();
    try {
      process.waitFor();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new IOException("Prometheus did not end", e));
    }
    http.close();
  }
}
