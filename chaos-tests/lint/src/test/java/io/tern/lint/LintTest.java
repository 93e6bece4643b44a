package io.tern.lint;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.runner.TestModule;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks every Java file with the options in {@code lint/javac.options}. A file that has passed is
 * checked again when it, the options or the versions in the root POM change.
 */
class LintTest {
  private static final URI CLASSES =
      URI.create(LintTest.class.getProtectionDomain().getCodeSource().getLocation().toString());
  private static final Path ROOT = Path.of(CLASSES).resolve("../../../..").normalize();
  private static final Path OPTIONS = ROOT.resolve("chaos-tests/lint/javac.options");

  @TempDir private Path scratch;

  @TestFactory
  Stream<DynamicTest> noModuleHasAWarning() {
    return TestModule.all(ROOT).stream()
        .flatMap(module ->
            Stream.of("main", "test")
                .filter(kind -> !module.sources(kind).isEmpty())
                .map(kind ->
                    DynamicTest.dynamicTest(
                        module.name() + " " + kind, () -> check(module, kind))));
  }

  @ParameterizedTest
  @CsvSource({
    "String text() { return null; }, [NullAway]",
    "void drop(String text) { text.trim(); }, [ReturnValueIgnored]",
    "void raw(java.util.List list) {}, [rawtypes]"
  })
  void aMistakeIsFound(String member, String check) throws IOException {
    Path file =
        Files.writeString(
            scratch.resolve("Wrong.java"),
            "package wrong; @org.jspecify.annotations.NullMarked class Wrong { " + member + " }");
    assertThat(findings(List.of(file), new TestModule(ROOT, "chaos-tests/runner"))).contains(check);
  }

  private void check(TestModule module, String kind) throws IOException {
    Path record = module.folder().resolve("target/linted-" + kind);
    Set<String> passed = Files.exists(record) ? Set.copyOf(Files.readAllLines(record)) : Set.of();
    String rules = digest(OPTIONS) + digest(ROOT.resolve("pom.xml"));
    List<String> digests = new ArrayList<>();
    List<Path> changed = new ArrayList<>();
    for (Path file : module.sources(kind)) {
      digests.add(digest(file) + rules);
      if (!passed.contains(digests.getLast())) {
        changed.add(file);
      }
    }
    if (!changed.isEmpty()) {
      String findings = findings(changed, module);
      assertThat(findings).withFailMessage("%s", findings).isEmpty();
      Files.write(record, digests);
    }
  }

  private static String digest(Path file) throws IOException {
    return UUID.nameUUIDFromBytes(Files.readAllBytes(file)).toString();
  }

  /** The processor path is empty, so the compiler takes the plugins that this JVM has loaded. */
  private String findings(List<Path> files, TestModule module) throws IOException {
    List<String> line = new ArrayList<>(List.of("@" + OPTIONS, "-d", scratch.toString()));
    line.add("--processor-path=" + scratch);
    line.add("--class-path=" + String.join(File.pathSeparator, module.classPath()));
    Pattern.compile("<maven.compiler.release>(\\d+)")
        .matcher(Files.readString(module.folder().resolve("pom.xml")))
        .results()
        .forEach(release -> line.add("--release=" + release.group(1)));
    files.forEach(file -> line.add(file.toString()));
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed);
    int status =
        ToolProvider.findFirst("javac").orElseThrow().run(out, out, line.toArray(String[]::new));
    return status == 0 ? "" : "javac ended with " + status + "\n" + printed;
  }
}
