package io.tern.chaos;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.container.Shell;
import io.tern.conformance.PrintedCommands;
import io.tern.packages.Dist;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The archive's deploy/compose.yaml: three nodes come up with a root file system that nobody can
 * write, and a docker kill of one of them under load costs no message.
 */
@Tag("alone")
@Tag("packages")
class ComposeTest {
  private static final Duration HEALTHY_WITHIN = Duration.ofMinutes(3);

  @Test
  void survivesDockerKill(@TempDir Path archive) throws Exception {
    Optional<List<String>> program = Compose.program();
    assumeTrue(program.isPresent(), "no Docker Compose");
    PrintedCommands page = PrintedCommands.of("docs/start/docker.md");
    List<String> killAndStart = page.block("Any of").lines().toList();
    Dist.unpackArchive(archive);
    try (AutoCloseable _ = Dist.loadGivenImage();
        Compose compose = Compose.of(program.orElseThrow(), archive.resolve("deploy"))) {
      compose.runPrinted(page.block("## Three nodes"));
      List.of("n1", "n2", "n3").forEach(node -> awaitHealthy(compose.container(node)));
      try (FaultRun run = FaultRun.start(compose.endpoints())) {
        String killed = compose.container("n1");
        run.kill("n1", () -> compose.runPrinted(killAndStart.getFirst()));
        run.awaitSends();
        compose.runPrinted(killAndStart.getLast());
        awaitHealthy(killed);
        run.awaitSends();
        run.finish("compose");
      }
      compose.runPrinted(page.block("`--profile"));
    }
  }

  /** As the health check of the image sees it. */
  private static void awaitHealthy(String container) {
    await(container + " is healthy")
        .atMost(HEALTHY_WITHIN)
        .pollInterval(Duration.ofMillis(500))
        .until(() ->
            Shell.attempt("docker", "inspect", "--format", "{{.State.Health.Status}}", container)
                .output()
                .strip()
                .equals("healthy"));
  }
}
