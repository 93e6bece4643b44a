package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.container.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The image as a file, made without a Docker daemon: another one takes it and starts a node. */
@Tag("alone")
@Tag("packages")
class ImageFileTest {
  private static final Duration WITHIN = Duration.ofMinutes(5);

  /** Not one that a developer may have. */
  private static final String NAME = "tern-file:" + UUID.randomUUID();

  private static final String SCRIPT =
      Path.of("..", "deploy", "image", "tar.sh").toAbsolutePath().normalize().toString();

  @Test
  void isLoadedAndServes(@TempDir Path folder) {
    assumeTrue(Shell.attempt("buildah", "--version").isOk(), "no buildah");
    assumeTrue(Shell.attempt("docker", "info").isOk(), "no Docker daemon answers");
    String file = folder.resolve("tern.tar").toString();
    run(SCRIPT, file, NAME);

    assertThat(run("docker", "load", "--input", file)).contains(NAME);
    // Starts, serves itself a few requests, and stops.
    String start = "docker run --rm --read-only --tmpfs /tmp:exec " + NAME;
    try {
      assertThat(run((start + " serve --data /data --stop-when-ready").split(" ")))
          .contains("stopped node=n1");
    } finally {
      Shell.attempt("docker", "rmi", NAME);
    }
  }

  private static String run(String... command) {
    Map<String, String> environment = Map.of("JAVA_HOME", System.getProperty("java.home"));
    return Shell.run(WITHIN, environment, List.of(command));
  }
}
