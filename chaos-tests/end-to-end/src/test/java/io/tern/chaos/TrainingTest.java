package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.container.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The training under load that builds of the image run, and that the images of tests leave out. */
@Tag("packages")
class TrainingTest {
  @Test
  void everyExerciseWorksWithSignaturesAndLeavesNoData(@TempDir Path data) {
    ServerCommand server = ServerCommand.fromBuild();
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(server.jvmFlags());
    line.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:AOTCache=" + ClassCache.of(server)));
    line.addAll(
        List.of("-jar", server.jar().toString(), "serve", "--stop-when-ready", "--data=" + data));
    for (String option : List.of("port", "admin-port", "peer-port", "raft-port", "grpc-port")) {
      line.add("--" + option + "=" + FreePorts.find(1).getFirst());
    }

    String said = Shell.run(Duration.ofMinutes(3), Map.of("TERN_TRAINING_SECONDS", "1"), line);

    assertThat(said)
        .containsPattern("trained nodes=3 rounds=\\d+ lost=0")
        .doesNotContain("SignatureDoesNotMatch");
    assertThat(data.resolve("cluster")).doesNotExist();
  }
}
