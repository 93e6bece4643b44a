package io.tern.conformance.firehose;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.FreePorts;
import io.tern.node.jq.Json;
import io.tern.setup.Checkout;
import io.tern.setup.CondaPackage;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** An OpenSearch server on loopback. It refuses to run as root, so root runs a copy as nobody. */
final class OpenSearch implements AutoCloseable {
  private static final String START =
      """
      cp -R "$1/libexec/opensearch" "$2/home"
      cd "$2/home"
      mkdir tmp
      export OPENSEARCH_TMPDIR="$PWD/tmp"
      if [ "$(id -u)" = 0 ]; then
        chown -R 65534:65534 "$2"
        as="setpriv --reuid=65534 --regid=65534 --clear-groups"
      fi
      exec $as bin/opensearch -Ediscovery.type=single-node -Enetwork.host=127.0.0.1 -Ehttp.port="$3" \
        -Etransport.port="$4" -Ecluster.routing.allocation.disk.threshold_enabled=false
      """;

  final String url;
  private final Process process;

  /** The folder must be empty, and in one that everybody may enter. */
  OpenSearch(Path folder) throws IOException {
    List<Integer> ports = FreePorts.find(2);
    ProcessBuilder builder =
        new ProcessBuilder(
                "sh",
                "-ec",
                START,
                "sh",
                CondaPackage.install("opensearch=3.5.0").toString(),
                folder.toString(),
                ports.getFirst().toString(),
                ports.getLast().toString())
            .redirectErrorStream(true)
            .redirectOutput(Checkout.tests("target", "opensearch.log").toFile());
    builder.environment().put("OPENSEARCH_JAVA_HOME", System.getProperty("java.home"));
    builder
        .environment()
        .put(
            "OPENSEARCH_JAVA_OPTS",
            "-Xms400m -Xmx400m -XX:-AlwaysPreTouch -XX:TieredStopAtLevel=1");
    this.url = "http://127.0.0.1:" + ports.getFirst();
    this.process = builder.start();
  }

  void awaitReady() {
    await()
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofSeconds(1))
        .failFast("see target/opensearch.log", () -> !process.isAlive())
        .ignoreExceptions()
        .until(() -> get("/_cluster/health").path("status").asText().equals("green"));
  }

  JsonNode get(String path) throws IOException {
    try (InputStream answer = URI.create(url + path).toURL().openStream()) {
      return Json.read(answer.readAllBytes());
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
