package io.tern.runner;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Test classes that can share a JVM. Each waits as a file in the batch's folder until a {@link
 * Worker} claims it, and leaves its result and its output there.
 *
 * @param classes the pattern of the chosen methods, by class name
 */
record Batch(
    TestModule module,
    Path folder,
    List<String> jvmOptions,
    String tags,
    SortedMap<String, String> classes,
    boolean isAlone) {
  private static final String SDK = "/software/amazon/awssdk/";

  /** The batches of a module, without empty ones. */
  static Stream<Batch> of(TestModule module, Selection selection, Path results) {
    List<TestClass> all = selection.modules().test(module) ? module.testClasses() : List.of();
    SortedMap<String, String> shared = new TreeMap<>();
    SortedMap<String, String> alone = new TreeMap<>();
    for (TestClass type : all) {
      String methods = selection.methods().apply(type);
      if (!methods.isEmpty()) {
        (type.tags().contains(Suites.ALONE) ? alone : shared).put(type.name(), methods);
      }
    }
    if (shared.isEmpty() && alone.isEmpty()) {
      return Stream.empty();
    }
    Path folder = results.resolve(module.folder().getFileName());
    List<String> options = options(module, module.classPath().stream(), "json");
    Batch usual = new Batch(module, folder, options, selection.tags(), shared, false);
    return Stream.concat(
            Stream.of(usual, new Batch(module, folder, options, selection.tags(), alone, true)),
            usual.withQuerySdk())
        .filter(batch -> !batch.classes.isEmpty());
  }

  /** The conformance cases of SQS run again with an SDK that speaks AWS Query. */
  private Stream<Batch> withQuerySdk() {
    SortedMap<String, String> repeated = new TreeMap<>(classes);
    repeated.keySet().removeIf(name -> !name.matches("io\\.tern\\.conformance\\.\\w+"));
    if (repeated.isEmpty()) {
      return Stream.empty();
    }
    Stream<String> classPath =
        Stream.concat(
            module.classPath().stream().filter(jar -> !jar.contains(SDK)),
            new TestModule(module.root(), "chaos-tests/query-sdk").classPath().stream());
    return Stream.of(
        new Batch(
            module,
            folder.resolveSibling("query-sdk"),
            options(module, classPath, "query"),
            "(" + tags + ")&!" + Suites.ONCE,
            repeated,
            false));
  }

  private static List<String> options(
      TestModule module, Stream<String> classPath, String protocol) {
    List<String> options = new ArrayList<>();
    Stream.of(module.root().resolve(".mvn"), module.folder())
        .map(folder -> folder.resolve("test-jvm.options"))
        .filter(Files::exists)
        .forEach(file -> options.add("@" + file));
    Stream<String> worker =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
    options.add("-Dtern.sdkProtocol=" + protocol);
    options.add(
        "--class-path="
            + String.join(
                File.pathSeparator, Stream.concat(classPath, worker).distinct().toList()));
    return options;
  }

  List<ClassFiles> files() {
    return classes.keySet().stream().map(name -> new ClassFiles(folder, name)).toList();
  }

  long waitingClasses() {
    return files().stream().filter(files -> Files.exists(files.waiting())).count();
  }
}
