package io.tern.runner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs suites or classes in the checkout that is its working directory. {@code test.sh} starts it
 * after the build, and documents its arguments.
 */
final class TestRunner {
  private static final int USAGE = 2;

  private final List<TestModule> modules = TestModule.all(Path.of(""));
  private final List<Selection> selections = new ArrayList<>();
  private final List<String> classNames = new ArrayList<>();
  private final List<String> jvmOptions = new ArrayList<>();
  private final String commit = System.getProperty("tern.commit", "unknown");
  private boolean resumes;

  /** Tests wait for a part of their time, so one JVM more than there are cores keeps them busy. */
  private int slots =
      Math.min(Runtime.getRuntime().availableProcessors() + 1, WorkerPool.MAX_SLOTS);

  private TestRunner() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Processes.exitWithParent();
    TestRunner runner = new TestRunner();
    try {
      List.of(arguments).forEach(runner::read);
      if (!runner.classNames.isEmpty()) {
        runner.selections.addAll(Selection.parse(String.join(",", runner.classNames)));
      }
      if (runner.selections.isEmpty()) {
        throw new IllegalArgumentException("Name a suite or a test class.");
      }
    } catch (IllegalArgumentException mistake) {
      System.err.println(
          mistake.getMessage() + " The suites are: " + String.join(", ", Suites.NAMES));
      System.exit(USAGE);
    }
    Report report = runner.run();
    System.out.println(report.text());
    System.exit(report.isGreen() ? 0 : 1);
  }

  private void read(String argument) {
    if (argument.equals("--resume")) {
      resumes = true;
    } else if (argument.matches("--jobs=[1-" + WorkerPool.MAX_SLOTS + "]")) {
      slots = Integer.parseInt(argument.substring("--jobs=".length()));
    } else if (argument.matches("-[DX].+")) {
      jvmOptions.add(argument);
    } else if (argument.startsWith("-")) {
      throw new IllegalArgumentException(
          "%s is not an option. Use --resume, --jobs=1 to %d, or -D and -X options of Java."
              .formatted(argument, WorkerPool.MAX_SLOTS));
    } else {
      for (String name : Selection.names(argument)) {
        if (Selection.parse(name).stream().allMatch(each -> batches(each).isEmpty())) {
          throw new IllegalArgumentException("No suite or test is called '" + name + "'.");
        }
        if (name.contains("Test")) {
          classNames.add(name);
        } else {
          selections.addAll(Selection.parse(name));
        }
      }
    }
  }

  private List<Batch> batches(Selection selection) {
    Path results = Path.of("target", "test-results", selection.name()).toAbsolutePath();
    return modules.stream().flatMap(module -> Batch.of(module, selection, results)).toList();
  }

  private Report run() throws IOException, InterruptedException {
    Map<Selection, List<Batch>> plan = new LinkedHashMap<>();
    for (Selection selection : selections) {
      List<Batch> batches = batches(selection);
      plan.put(selection, batches);
      for (Batch batch : batches) {
        enqueue(selection, batch);
      }
    }
    System.out.println("Running tests; each class is listed when it ends.");
    for (boolean alone : List.of(false, true)) {
      List<List<Batch>> suites =
          plan.values().stream()
              .map(all -> all.stream().filter(batch -> batch.isAlone() == alone).toList())
              .toList();
      new WorkerPool(suites, jvmOptions, commit).run(alone ? 1 : slots);
    }
    Report report = new Report();
    plan.forEach((selection, batches) -> report.add(selection, files(batches)));
    return report;
  }

  private void enqueue(Selection selection, Batch batch) throws IOException {
    for (ClassFiles each : batch.files()) {
      String request = batch.classes().get(each.className()) + " " + jvmOptions;
      if (resumes && each.wasAsked(request) && each.result().isGreen(selection)) {
        System.out.println("kept from " + each.result().commit() + "  " + each.className());
      } else {
        each.enqueue(request);
      }
    }
  }

  private static List<ClassFiles> files(List<Batch> batches) {
    return batches.stream().flatMap(batch -> batch.files().stream()).toList();
  }
}
