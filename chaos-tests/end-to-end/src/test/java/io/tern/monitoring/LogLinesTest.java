package io.tern.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What gathers logs meets lines of one form, whoever wrote them. */
@Tag("console")
class LogLinesTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** gRPC told the JDK's own logging of its start, which wrote lines of another form. */
  @Test
  void everyLineOfAClusterIsAnObject() throws IOException {
    ClusterSpec spec =
        ClusterSpec.ofNodes("log-lines", 3)
            .withFlags("--log-format", "json", "--stop-notice-seconds", "1");
    try (TernCluster cluster = TernCluster.start(spec)) {
      cluster.node(0).kill();
      cluster.node(0).start();
      cluster.node(0).awaitReady();
      cluster.node(0).stop();
      for (NodeProcess node : cluster.nodes()) {
        List<String> lines = Files.readAllLines(node.log());
        assertThat(lines).isNotEmpty();
        for (String line : lines) {
          JsonNode event = JSON.readTree(line);
          assertThat(event.path("level").isTextual()).as(line).isTrue();
        }
      }
    }
  }
}
