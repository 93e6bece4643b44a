package io.tern.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The runner as a process, in a small checkout whose tests pass, fail, skip, crash or hang on
 * request.
 */
@Tag("setup")
class TestRunnerTest {
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final String SLICE = "chaos-tests/slice.txt";
  private static final String TIMES = "chaos-tests/times.txt";

  /** The tags of each class. */
  private static final Map<String, String> CLASSES =
      Map.of(
          "ATest", "cluster",
          "BTest", "cluster",
          "CTest", "limits system",
          "PlainTest", "",
          "PodTest", "kubernetes",
          "SmokeTest", "cluster smoke",
          "SystemTest", "system",
          "TlsTest", "security smoke system");

  @TempDir private static Path root;

  @BeforeAll
  static void buildCheckout() throws IOException {
    Path sources = Files.createDirectories(root.resolve("shop/src/test/java"));
    Path classes = Files.createDirectories(root.resolve("shop/target/test-classes"));
    Files.createDirectories(root.resolve(SLICE).getParent());
    Files.writeString(root.resolve("pom.xml"), "<module>shop</module>");
    Files.writeString(root.resolve("shop/pom.xml"), "");
    Files.writeString(classes.resolveSibling("class-path"), CLASS_PATH);
    List<String> line = new ArrayList<>(List.of("-d", classes.toString(), "-cp", CLASS_PATH));
    for (var type : CLASSES.entrySet()) {
      String tags = type.getValue().replaceAll("(\\w+) ?", "@Tag(\"$1\")\n");
      Path file = sources.resolve(type.getKey() + ".java");
      line.add(Files.writeString(file, source(tags, type.getKey())).toString());
    }
    assertThat(
            ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(System.out, System.out, line.toArray(String[]::new)))
        .isZero();
  }

  @BeforeEach
  void oneSliceHasAllClasses() throws IOException {
    Files.writeString(root.resolve(SLICE), "ATest\r\n");
    Files.writeString(root.resolve(TIMES), "\uFEFF# No rows\r\n");
  }

  private static String source(String tags, String name) {
    return """
    import org.junit.jupiter.api.*;
    %s
    class %s {
      @Test void run() throws Exception {
        switch (System.getProperty(getClass().getName(), "")) {
          case "fail" -> Assertions.fail("as asked");
          case "flaky" -> Assertions.assertFalse(new java.io.File("tried").createNewFile(), "at first");
          case "skip" -> Assumptions.abort("no teapot");
          case "crash" -> Runtime.getRuntime().halt(0);
          case "hang" -> Thread.currentThread().join();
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
          test -DATest=fail -DSystemTest=fail   | 0 | 2 passed, 0 failed, 0 skipped | SmokeTest
          system -DSystemTest=skip -DCTest=fail | 0 | 1 passed, 0 failed, 1 skipped | no teapot
          slice -DTlsTest=fail -DPodTest=fail   | 0 | 3 passed, 0 failed, 0 skipped | CTest
          slice -DATest=fail                    | 1 | 2 passed, 1 failed, 0 skipped | repeating  ATest
          slice -DATest=flaky                   | 0 | Flaky                         | ATest run(): org
          slice --last-start=0 -DATest=fail     | 0 | Left out of the slice         | ATest was not started
          test --end=0                          | 1 | 0 passed, 2 failed, 0 skipped | PlainTest was not started
          cluster -DATest=skip -DSmokeTest=fail | 1 | 1 passed, 0 failed, 1 skipped | RED
          cluster -DATest=crash                 | 1 | 1 passed, 1 failed, 0 skipped | without a result
          ATest#r*,PlainTest -DBTest=fail       | 0 | 2 passed, 0 failed, 0 skipped | green
          ATest#run+mistyped                    | 2 | is called 'ATest#mistyped'    | recovery
          ATest#run ATest#r*                    | 0 | 1 passed, 0 failed, 0 skipped | green
          ATest,MistypedTest                    | 2 | is called 'MistypedTest'      | recovery
          """)
  void theStatusAndTheReportTellWhatHappened(
      String words, int status, String summary, String detail) throws Exception {
    String output = run(words, status);

    assertThat(output).contains(summary, detail);
    if (status != 2) {
      assertThat(output).contains(Files.readString(root.resolve("target/test-results/report.txt")));
    }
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
  void aClassThatHangsIsEndedAndTheOthersStillRun() throws Exception {
    Files.writeString(root.resolve(TIMES), "test SmokeTest 600");

    assertThat(run("test --hang-seconds=0 -DPlainTest=hang", 1))
        .contains("PlainTest was ended because it hung", "1 passed, 1 failed");
    assertThat(root.resolve("target/test-results/test/shop/PlainTest.threads"))
        .content()
        .contains("io.tern.runner.Worker.main");
  }

  /** On a slow machine the class is left out before it starts, which the report lists too. */
  @Test
  void theSliceEndsAtTheDeadline() throws Exception {
    long end = Instant.now().plusSeconds(4).getEpochSecond();

    assertThat(run("slice -DATest=hang --end=" + end, 0))
        .containsPattern("Left out of the slice:\\s+ATest was (ended at|not started before) the");
  }

  @Test
  void aLongClassThatIsOverdueAtTheDeadlineCountsAsHung() {
    Instant end = Instant.EPOCH;
    TimeGuard guard = new TimeGuard(end, end, Duration.ofMinutes(15), "");

    assertThat(guard.limit(1_200, end.minusSeconds(1))).hasMinutes(75);
    assertThat(guard.limit(1_200, end.plusSeconds(1))).hasMinutes(35);
  }

  @Test
  void aMissingFileIsNamed() throws Exception {
    Files.delete(root.resolve(SLICE));

    assertThat(run("slice", 2)).startsWith(SLICE + " cannot be read").hasLineCount(1);
  }

  @Test
  void theNextSliceBeginsWhereThisOneEnds() throws Exception {
    Files.writeString(root.resolve(TIMES), "long ATest 1200\nlong BTest 1500\nlong CTest 1300");
    assertThat(Slice.current(root).classes()).containsExactly("ATest");

    Slice.advance(root);
    assertThat(root.resolve(SLICE)).hasContent("BTest");
    assertThat(Slice.current(root).classes())
        .containsExactly("BTest", "CTest", "SmokeTest", "TlsTest", "ATest");
    assertThat(Slice.from(root, "DeletedTest").classes()).startsWith("SmokeTest");
  }

  @Test
  void onlyClassesThatPassedAreRecorded() throws Exception {
    Files.writeString(root.resolve(TIMES), "long ATest 70\nlong BTest 700\nlong GoneTest 7");

    assertThat(run("cluster --record -DATest=fail", 1)).contains("1 passed, 1 failed");
    assertThat(root.resolve(TIMES))
        .content()
        .contains("long ATest 70\n", "long BTest ")
        .doesNotContain("700", "GoneTest");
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
