package io.tern.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The runner as a process, in a small checkout whose tests pass, fail, skip or crash on request.
 */
class TestRunnerTest {
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  @TempDir private static Path root;

  @BeforeAll
  static void buildCheckout() throws IOException {
    Path sources = Files.createDirectories(root.resolve("shop/src/test/java"));
    Path classes = Files.createDirectories(root.resolve("shop/target/test-classes"));
    Files.writeString(root.resolve("pom.xml"), "<module>shop</module>");
    Files.writeString(root.resolve("shop/pom.xml"), "");
    Files.writeString(classes.resolveSibling("class-path"), CLASS_PATH);
    List<String> line = new ArrayList<>(List.of("-d", classes.toString(), "-cp", CLASS_PATH));
    String inSuite = "@Tag(\"cluster\")";
    for (var type :
        Map.of(
                "ATest",
                inSuite,
                "BTest",
                inSuite,
                "PlainTest",
                "",
                "SmokeTest",
                inSuite + "\n@Tag(\"smoke\")")
            .entrySet()) {
      line.add(
          Files.writeString(
                  sources.resolve(type.getKey() + ".java"), source(type.getValue(), type.getKey()))
              .toString());
    }
    assertThat(
            ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(System.out, System.out, line.toArray(String[]::new)))
        .isZero();
  }

  private static String source(String tags, String name) {
    return """
    import org.junit.jupiter.api.*;
    %s
    class %s {
      @Test void run() {
        switch (System.getProperty(getClass().getName(), "")) {
          case "fail" -> Assertions.fail("as asked");
          case "skip" -> Assumptions.abort("no teapot");
          case "crash" -> Runtime.getRuntime().halt(0);
        }
      }
    }
    """
        .formatted(tags, name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          test -DPlainTest=skip -DATest=fail    | 0 | 1 passed, 0 failed, 1 skipped | no teapot
          cluster -DATest=skip -DSmokeTest=fail | 1 | 1 passed, 0 failed, 1 skipped | RED
          cluster -DATest=crash                 | 1 | 1 passed, 1 failed, 0 skipped | without a result
          ATest#r*,PlainTest -DBTest=fail       | 0 | 2 passed, 0 failed, 0 skipped | green
          ATest#run+mistyped                    | 2 | is called 'ATest#mistyped'    | recovery
          ATest#run ATest#r*                    | 0 | 1 passed, 0 failed, 0 skipped | green
          ATest,MistypedTest                    | 2 | is called 'MistypedTest'      | recovery
          """)
  void theStatusAndTheReportTellWhatHappened(
      String words, int status, String summary, String detail) throws Exception {
    assertThat(run(words, status)).contains(summary, detail);
  }

  @Test
  void aResumedRunRepeatsOnlyWhatHasNotPassed() throws Exception {
    assertThat(run("cluster -DATest=fail", 1)).contains("as asked", "1 passed, 1 failed");
    assertThat(root.resolve("target/test-results/cluster/shop/ATest/TEST-junit-jupiter.xml"))
        .content()
        .contains("classname=\"ATest\"", "failures=\"1\"", "as asked");
    assertThat(run("cluster --resume -DATest=fail", 1))
        .contains("kept from unknown  BTest", "FAILED")
        .doesNotContain("unknown  ATest");
    assertThat(run("cluster --resume -DBTest=fail", 1))
        .as("with other options")
        .contains("1 passed, 1 failed")
        .doesNotContain("kept");
  }

  @Test
  void minutesCountOverlapsOnceAndPausesNotAtAll() {
    assertThat(Report.busyMillis(List.of(ran(100, 110), ran(1, 11), ran(2, 5), ran(6, 21))))
        .isEqualTo(30);
  }

  private static ClassResult ran(long startMillis, long endMillis) {
    return new ClassResult("", startMillis, endMillis, 1, List.of(), List.of());
  }

  private static String run(String words, int status) throws Exception {
    String quick = "-XX:TieredStopAtLevel=1";
    List<String> line =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                quick,
                "-cp",
                CLASS_PATH,
                TestRunner.class.getName(),
                "--jobs=1",
                quick));
    line.addAll(List.of(words.split(" ", -1)));
    Process runner =
        new ProcessBuilder(line).directory(root.toFile()).redirectErrorStream(true).start();
    String output = new String(runner.getInputStream().readAllBytes(), UTF_8);
    assertThat(runner.waitFor()).as(output).isEqualTo(status);
    return output;
  }
}
