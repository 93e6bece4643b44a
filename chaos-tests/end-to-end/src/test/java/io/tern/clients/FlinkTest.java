package io.tern.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import io.tern.clients.Sales.Sum;
import io.tern.conformance.PrintedCommands;
import io.tern.setup.Checkout;
import io.tern.setup.Java17;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The example of docs/streams/flink.md, as it is printed, and while Tern's leader and Flink are
 * killed.
 */
@Tag("streams")
class FlinkTest {
  private static final Path EXAMPLE = Checkout.file("docs/examples/flink");
  private static final String RUN = "## Run the example";

  private final PrintedCommands page = PrintedCommands.of("docs/streams/flink.md");
  private final Path folder;

  FlinkTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
  }

  @BeforeAll
  static void build() throws Exception {

    String command =
        PrintedCommands.of("docs/streams/flink.md").block("The folder").lines().toList().getFirst();
    PrintedCommands.run(
        "flink-build",
        "cd docs/examples/flink\n" + command.replace("mvn", "../../../mvnw"),
        Map.of("JAVA_HOME", System.getProperty("java.home")),
        FlinkJob.PATIENCE.toSeconds());
  }

  @Test
  void theExamplePrintsWhatThePageSays() throws Exception {
    assertThat(EXAMPLE.resolve("revenue.sql")).hasContent(page.block("## The query", "sql", 1));
    try (TernCluster node = TernCluster.start(ClusterSpec.ofNodes("flink-page", 1))) {
      tern(node, page.block(RUN));
      writeQuery(node.endpoints().getFirst(), "");
      try (FlinkJob _ = start("flink-page")) {
        assertThat(tern(node, page.block("In another terminal")))
            .contains(page.block(RUN, "json", 1).lines().toList());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"polling", "fan-out"})
  void theSumsEqualTheInputAfterKillsOfTheLeaderAndOfFlink(String mode) throws Exception {
    String name = "flink-" + mode;
    try (ClientCluster cluster = ClientCluster.start(ClusterSpec.ofNodes(name, 3).partitions(1));
        Sales sales = new Sales(cluster.endpoint())) {
      writeQuery(
          cluster.endpoint(),
          mode.equals("polling") ? "" : page.block("## Enhanced fan-out", "sql", 1));
      List<Sum> checkpointed;
      try (FlinkJob job = start(name)) {
        sales.sellFor(150);
        awaitSums(job, sales);
        sellWhileTheLeaderIsKilled(job, sales, cluster);
        awaitSums(job, sales);
        job.awaitCheckpoint();
        checkpointed = sales.revenue();
        // Flink dies with these in its open windows, or on their way to the sink.
        sales.sellFor(120);
      }
      sales.sellFor(600);
      try (FlinkJob job = start(name + "-resumed")) {
        awaitSums(job, sales);
        assertThat(job.output()).contains("Restoring job");
      }
      List<Sum> written = sales.revenue();
      assertThat(written.stream().filter(Set.copyOf(checkpointed)::contains))
          .as("a job that resumes does not write the windows before its checkpoint again")
          .hasSameSizeAs(checkpointed);
      System.out.printf(
          "%s: %d sums equal the input, in %d rows%n",
          name, sales.expected().size(), written.size());
    }
  }

  private static void sellWhileTheLeaderIsKilled(FlinkJob job, Sales sales, ClientCluster cluster) {
    CompletableFuture<Void> restart = CompletableFuture.runAsync(cluster::killAndRestartLeader);
    job.awaitThat(
        "the leader's return",
        () -> {
          sales.sellFor(20);
          return restart.isDone();
        });
    restart.join();
    sales.sellFor(60);
  }

  /** Waits until there are as many different rows as closed windows, and compares them. */
  private static void awaitSums(FlinkJob job, Sales sales) {
    List<Sum> expected = sales.expected();
    job.awaitThat("all windows", () -> Set.copyOf(sales.revenue()).size() >= expected.size());
    assertThat(sales.revenue()).isNotEmpty().hasSameElementsAs(expected);
  }

  private void writeQuery(URI endpoint, String sourceOptions) throws IOException {
    String stream = "  'stream' = 'sales',\n";
    Files.writeString(
        folder.resolve("revenue.sql"),
        Files.readString(EXAMPLE.resolve("revenue.sql"))
            .replace("http://localhost:9324", endpoint.toString())
            .replace(stream, stream + sourceOptions));
  }

  private FlinkJob start(String name) throws IOException {
    String command = page.block("The folder").lines().toList().getLast();
    return FlinkJob.start(
        name, command.replace("target", EXAMPLE + "/target"), Java17.home(), folder);
  }

  private static String tern(TernCluster node, String commands) throws Exception {
    return PrintedCommands.run(
        "flink-commands",
        "PATH=$PWD/deploy/local:$PATH\n" + commands,
        Map.of("TERN_ENDPOINT", node.grpcTargets().getFirst()));
  }
}
