package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Java is started with also holds where a JVM lacks some of it. */
class LaunchFilesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "src/main/launch/jvm.options",
        "../../deploy/local/tern",
        "../../deploy/local/class-cache.sh",
      })
  void optionsOfOneSystemAreNoErrorOnOthers(String file) throws IOException {
    String text = Files.readString(Path.of(file));
    assertThat(text.indexOf("-XX:+IgnoreUnrecognizedVMOptions"))
        .isNotNegative()
        .isLessThan(text.indexOf("-XX:+UseTransparentHugePages"));
  }

  @ParameterizedTest
  @CsvSource({
    "jvm, -XX:ActiveProcessorCount=1, G1",
    "jvm, -XX:MaxRAM=128m, G1",
    "jvm, -Xmx64m, G1",
    "jvm, -XX:+UseParallelGC, Parallel",
    "jvm, -XX:+UseSerialGC, Serial",
    "command, -XX:ActiveProcessorCount=8, Serial",
    "command, -XX:+UseParallelGC, Parallel"
  })
  void theUserCanNameAnotherCollector(String file, String flag, String collector)
      throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process jvm =
        new ProcessBuilder(
                java, "@src/main/launch/" + file + ".options", flag, "-Xlog:gc", "-version")
            .redirectErrorStream(true)
            .start();

    assertThat(jvm.inputReader().readAllAsString())
        .contains("Using " + collector)
        .doesNotContainIgnoringCase("warning");
    assertThat(jvm.waitFor()).isZero();
  }
}
