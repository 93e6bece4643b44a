package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Whoever stops a node while it starts sees no stack trace, and it starts the next time. How far it
 * has come is told by the processor time it took.
 */
@Tag("cluster")
class InterruptedStartTest {
  @TempDir private Path folder = Path.of("");

  /** In about its first 100 ms the JVM itself can fail on SIGTERM, before any of our code runs. */
  @ParameterizedTest
  @ValueSource(ints = {200, 300, 500, 700, 900, 1_100, 1_300, 1_500, 1_700, 2_000})
  void itEndsWithoutATrace(int workMillis) throws IOException {
    NodeAddress address = NodeAddress.alone();
    Path log = folder.resolve("n1.log");
    NodeProcess node =
        new NodeProcess(
            address,
            ServerCommand.fromBuild()
                .line(address, List.of(address), folder.resolve("data"), List.of()),
            log,
            HttpClient.newHttpClient());
    node.start();
    Duration work = Duration.ofMillis(workMillis);
    await()
        .pollInterval(Duration.ofMillis(10))
        .until(() -> node.processorTime().compareTo(work) >= 0);
    assertThat(node.stop()).isIn(0, 143);
    assertThat(Files.readAllLines(log))
        .noneMatch(line -> line.startsWith("\tat ") || line.contains("Exception"));
    node.start();
    node.awaitReady();
    node.end();
  }
}
