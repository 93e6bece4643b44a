package io.tern.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.setup.Checkout;
import io.tern.setup.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the files NAME.test.mjs of chaos-tests/clients/console, one after the other on shared nodes.
 * By hand: {@code -Dconsole.files=a,b -Dconsole.nodes=3 -Dconsole.cases=PATTERN -Dconsole.slow=true
 * -Dconsole.schedules=300}. Its nginx is that of docs/security/console-access.md.
 *
 * <p>It runs alone. Beside other clusters a case takes five times as long, and a Chromium that root
 * starts raises its own priority above that of their nodes.
 */
@Tag("system")
@Tag("alone")
class ConsoleTest {
  private static final Path CASES = Checkout.tests("clients", "console");
  private static final String ENDING = ".test.mjs";

  /** It finds the nodes without a queue. */
  private static final String FIRST = "overview";

  /** With each landing these have three nodes, and the others one. */
  private static final Set<String> ON_THREE = Set.of("cluster");

  /** These run in the console suite, or when they are named. */
  private static final Set<String> SLOWEST =
      Set.of("door", "failures", "messages", "topics", "tour");

  @TestFactory
  Stream<DynamicTest> eachOnOneDeployment() throws IOException {
    boolean isNamed = System.getProperty("console.files") != null;
    return tests(
            file -> Integer.getInteger("console.nodes", ON_THREE.contains(file) ? 3 : 1),
            Boolean.getBoolean("console.slow"))
        .filter(test -> isNamed || !SLOWEST.contains(test.getDisplayName()));
  }

  @Tag("console")
  @TestFactory
  Stream<DynamicTest> allCases() throws IOException {
    return tests(file -> file.equals("tour") ? 1 : 3, true);
  }

  @Tag("console")
  @TestFactory
  Stream<DynamicTest> theClusterOfOneNode() throws IOException {
    return tests(_ -> 1, true).filter(test -> ON_THREE.contains(test.getDisplayName()));
  }

  private static Stream<DynamicTest> tests(ToIntFunction<String> nodes, boolean slow)
      throws IOException {
    assertThat(CASES.resolve("node_modules"))
        .as("what chaos-tests/clients/install.sh installs")
        .exists();
    RemoteControl control = new RemoteControl();
    return files().stream()
        .sorted(Comparator.comparingInt(nodes).thenComparing(file -> !file.equals(FIRST)))
        .map(file ->
            DynamicTest.dynamicTest(file, () -> run(file, nodes.applyAsInt(file), slow, control)))
        .onClose(control::close);
  }

  private static List<String> files() throws IOException {
    String chosen = System.getProperty("console.files");
    if (chosen != null) {
      return List.of(chosen.split(",", -1));
    }
    try (Stream<Path> all = Files.list(CASES)) {
      return all.map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(ENDING))
          .map(name -> name.replace(ENDING, ""))
          .sorted()
          .toList();
    }
  }

  private static void run(String file, int nodes, boolean slow, RemoteControl control)
      throws IOException, InterruptedException {
    Path log =
        Files.createDirectories(Checkout.tests("target", "console"))
            .resolve(file + "-" + nodes + ".log");
    ProcessBuilder command =
        new ProcessBuilder(
                "node",
                "--test",
                "--test-reporter=spec",
                "--test-name-pattern=" + System.getProperty("console.cases", "."),
                file + ENDING)
            .directory(CASES.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    command.environment().put("PATH", Programs.path());
    command.environment().put("CONSOLE_CONTROL", control.url());
    command.environment().put("CONSOLE_NODES", Integer.toString(nodes));
    command.environment().put("CONSOLE_SLOW", slow ? "1" : "");
    command
        .environment()
        .put("CONSOLE_SCHEDULES", System.getProperty("console.schedules", "100000"));
    Process process = command.start();
    try {
      boolean passed = process.waitFor() == 0;
      String printed = Files.readString(log);
      assertThat(passed).withFailMessage("%s", printed).isTrue();
      assertThat(printed).as("a case has run").doesNotContain(" pass 0\n");
      if (slow
          && (nodes == 3 || !ON_THREE.contains(file))
          && System.getProperty("console.files") == null) {
        assertThat(printed).contains(" skipped 0\n");
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
