package io.tern.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.container.TernImage;
import io.tern.conformance.PrintedCommands;
import io.tern.support.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * The examples of docs/testing/testing.md as they are printed, in new projects outside the
 * checkout.
 */
@Tag("setup")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TestingPageTest {
  private static final Path SOURCES = Checkout.tests("clients/junit");
  private static final String JUNIT = "## JUnit";
  private static final String TESTCONTAINERS = "## Testcontainers";
  private static final String WITH_TERN = "PATH=$CHECKOUT/deploy/local:$PATH\n";

  /** A project that has chosen its own, older versions. */
  private static final String OWN_VERSIONS =
      """
      <dependency>
        <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.11.4</version>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>sqs</artifactId><version>2.20.162</version>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>sns</artifactId><version>2.20.162</version>
      </dependency>
      """;

  private final PrintedCommands page = PrintedCommands.of("docs/testing/testing.md");
  private final Path folder;
  private final Terminal terminal;
  private boolean installed;

  TestingPageTest() throws IOException {
    folder = Files.createTempDirectory("tern-testing-page");
    terminal = new Terminal(folder);
  }

  @AfterAll
  void close() {
    terminal.close();
  }

  @Test
  void junitWithOneDependency() throws Exception {
    Path project = javaProject("junit", page.block(JUNIT, "xml", 1));
    addTest(project, page.block(JUNIT, "java", 1));
    addTest(project, page.block(JUNIT, "java", 2));
    passes(terminal.run(mavenTest(project)), 2);
    assertThat(leftovers(project)).isEmpty();
  }

  @Test
  void junitInAProjectWithItsOwnVersions() throws Exception {
    Path project = javaProject("own-versions", page.block(JUNIT, "xml", 1) + OWN_VERSIONS);
    addTest(project, Files.readString(SOURCES.resolve("ExtensionTest.java")));
    // The node would refuse this variable in test mode.
    passes(terminal.run("export TERN_ACCESS=closed\n" + mavenTest(project)), 7);
  }

  @Test
  void theNodeEndsAndLeavesNothingWhenTheTestsAreKilled() throws Exception {
    Path project = javaProject("killed", page.block(JUNIT, "xml", 1));
    addTest(project, Files.readString(SOURCES.resolve("KilledTest.java")));
    terminal.refused(mavenTest(project));
    List<String> children = Files.readAllLines(project.resolve("children"));
    assertThat(children).as("the shell and the node").hasSize(2);
    await()
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(() -> {
          assertThat(children).noneMatch(TestingPageTest::runs);
          assertThat(leftovers(project)).isEmpty();
        });
  }

  @Test
  void aFailedStartNamesItsCause() throws Exception {
    Path project = javaProject("refused", page.block(JUNIT, "xml", 1));
    addTest(project, page.block(JUNIT, "java", 2));
    Files.writeString(
        project.resolve("src/test/resources/queues.yaml"), "format: tern\nqueuez: {}\n");
    assertThat(terminal.refused(mavenTest(project))).contains("Tern did not start", "queuez");
  }

  @Test
  void testcontainers() throws Exception {
    assumeDocker();
    Path project = javaProject("testcontainers", page.block(TESTCONTAINERS, "xml", 1));
    addTest(project, withOurImage(page.block(TESTCONTAINERS, "java", 1)));
    addTest(project, withOurImage(Files.readString(SOURCES.resolve("ContainerTest.java"))));
    passes(terminal.run(mavenTest(project)), 3);
  }

  @Test
  void pytest() throws Exception {
    Path project = project("pytest");
    String fixtures = page.block("## pytest", "python", 1);
    assertThat(fixtures.lines()).hasSizeLessThanOrEqualTo(10);
    Files.writeString(project.resolve("conftest.py"), fixtures);
    Files.writeString(project.resolve("test_orders.py"), page.block("## pytest", "python", 2));
    assertThat(terminal.run(WITH_TERN + "cd pytest; '" + Programs.python() + "' -m pytest"))
        .contains("1 passed");
  }

  @Test
  void nodeJs() throws Exception {
    Path project = project("node");
    Files.writeString(project.resolve("orders.test.mjs"), page.block("## Node", "javascript", 1));
    Files.createSymbolicLink(
        project.resolve("node_modules"), Checkout.tests("clients/javascript/node_modules"));
    assertThat(terminal.run(WITH_TERN + "cd node; node --test")).contains("pass 1", "fail 0");
  }

  @Test
  void compose() throws Exception {
    assumeDocker();
    String program = succeeds("docker compose version") ? "docker compose" : "docker-compose";
    assumeTrue(succeeds(program + " version"), "no Docker Compose");
    String name = "tern-testing-page-" + ProcessHandle.current().pid();
    Files.writeString(
        project(name).resolve("compose.yaml"), withOurImage(page.block("## Compose", "yaml", 1)));
    List<String> commands =
        page.block("Run the tests").replace("docker compose", program).lines().toList();
    try {
      assertThat(terminal.run("cd " + name + "\n" + commands.getFirst()))
          .as("the ID of the message")
          .containsPattern("\\p{XDigit}{8}-\\p{XDigit}{4}-");
    } finally {
      terminal.run("cd " + name + "\n" + commands.getLast());
    }
  }

  private Path project(String name) throws IOException {
    Path project = Files.createDirectories(folder.resolve(name));
    Files.writeString(project.resolve("queues.yaml"), page.block("## Queues", "yaml", 1));
    return project;
  }

  private Path javaProject(String name, String dependencies) throws Exception {
    installLibraries();
    project(name + "/src/test/resources");
    Path project = folder.resolve(name);
    Files.createDirectory(project.resolve("tmp"));
    Files.writeString(
        project.resolve("pom.xml"),
        Files.readString(SOURCES.resolve("pom.xml"))
            .replace("DEPENDENCIES", dependencies)
            .replace("${tern.version}", Version.NUMBER));
    return project;
  }

  /** The server is not built again, because other tests are using its jars. */
  private void installLibraries() throws Exception {
    if (!installed) {
      terminal.useRepository("repository");
      terminal.run(
          "cd \"$CHECKOUT\"\n"
              + page.block("## Install the Java").replace("make ", "make --assume-old=build "));
      installed = true;
    }
  }

  private static void addTest(Path project, String source) throws IOException {
    String name =
        Pattern.compile("(?m)^class (\\w+)").matcher(source).results().toList().getFirst().group(1);
    Path sources = Files.createDirectories(project.resolve("src/test/java"));
    Files.writeString(sources.resolve(name + ".java"), source);
  }

  /** The tests run on Java 17. */
  private static String mavenTest(Path project) throws IOException {
    Path java = Java17.home();
    return """
    cd '%s'
    MAVEN_OPTS="$MAVEN_OPTS -XX:TieredStopAtLevel=1" "$CHECKOUT/mvnw" --batch-mode test \\
      '-Djvm=%s/bin/java' "-DargLine=-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=$PWD/tmp"
    """
        .formatted(project, java);
  }

  private static void passes(String output, int tests) {
    assertThat(output).contains("Tests run: " + tests + ", Failures: 0, Errors: 0, Skipped: 0\n");
    output.lines().filter(line -> line.contains("Time elapsed")).forEach(System.out::println);
  }

  private List<String> leftovers(Path project) throws Exception {
    return terminal.run("find '" + project + "/tmp' -name 'tern*'").lines().toList();
  }

  /** In a container nobody may collect an orphan that has ended; it has no command then. */
  private static boolean runs(String pid) {
    return ProcessHandle.of(Long.parseLong(pid)).flatMap(each -> each.info().command()).isPresent();
  }

  private static String withOurImage(String text) {
    return text.replace("tern:local", TernImage.name());
  }

  private void assumeDocker() throws Exception {
    assumeTrue(succeeds("docker info"), "no Docker daemon answers");
  }

  private boolean succeeds(String command) throws Exception {
    return terminal.start(command).status() == 0;
  }
}
