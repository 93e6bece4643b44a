package io.tern.runner;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Maven module after its build. The runner and the gates find sources and classes through it. */
public record TestModule(Path root, String name) {
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
  private static final String SYSTEM_TESTS = "chaos-tests";

  /** All modules that the POM of the checkout names, directly or through another module. */
  public static List<TestModule> all(Path root) {
    return new TestModule(root.toAbsolutePath().normalize(), "").children().toList();
  }

  private Stream<TestModule> children() {
    return MODULE
        .matcher(TextFiles.read(folder().resolve("pom.xml")))
        .results()
        .map(found -> new TestModule(root, Path.of(name, found.group(1)).toString()))
        .flatMap(child -> Stream.concat(Stream.of(child), child.children()));
  }

  public Path folder() {
    return root.resolve(name);
  }

  /** The Java files of "main" or "test". */
  public List<Path> sources(String kind) {
    return TextFiles.below(folder().resolve("src/" + kind + "/java")).stream()
        .filter(file -> file.toString().endsWith(".java"))
        .toList();
  }

  /** The class path of its tests. */
  public List<String> classPath() {
    Path target = folder().resolve("target");
    return Stream.concat(
            Stream.of(target + "/test-classes", target + "/classes"),
            Stream.of(TextFiles.read(target.resolve("class-path")).split(File.pathSeparator, -1)))
        .toList();
  }

  /** The classes whose names end in Test, which are the only ones that the runner starts. */
  public List<TestClass> testClasses() {
    Path sources = folder().resolve("src/test/java");
    return sources("test").stream()
        .filter(file -> file.toString().endsWith("Test.java"))
        .map(file -> TestClass.of(sources.relativize(file), TextFiles.read(file)))
        .toList();
  }

  /** The system tests share one folder, with its clients, caches and logs. */
  Path workingDirectory() {
    return name.startsWith(SYSTEM_TESTS) ? root.resolve(SYSTEM_TESTS) : folder();
  }

  boolean startsClusters() {
    return name.matches(SYSTEM_TESTS + "/(chaos|conformance|end-to-end|benchmarks)");
  }
}
