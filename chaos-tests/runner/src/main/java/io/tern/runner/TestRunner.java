package io.tern.runner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs suites or classes in the checkout that is its working directory. {@code test.sh} starts it
 * after the build, and documents its arguments.
 */
final class TestRunner {
  private static final int USAGE = 2;

  private final List<TestModule> modules = TestModule.all(Path.of(""));
  private final List<Selection> selections = new ArrayList<>();
  private final List<String> jvmOptions = new ArrayList<>();
  private final String commit = System.getProperty("tern.commit", "unknown");
  private boolean resumes;

  /** Tests wait for a part of their time, so one JVM more than there are cores keeps them busy. */
  private int slots =
      Math.min(Runtime.getRuntime().availableProcessors() + 1, WorkerPool.MAX_SLOTS);

  private TestRunner() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    TestRunner runner = new TestRunner();
    try {
      List.of(arguments).forEach(runner::read);
      if (runner.selections.isEmpty()) {
        throw new IllegalArgumentException("Name a suite or a test class.");
      }
    } catch (IllegalArgumentException mistake) {
      System.err.println(
          mistake.getMessage() + " The suites are: " + String.join(", ", Suites.NAMES));
      System.exit(USAGE);
    }
    // All at once, so that a resumed run never counts a result from before the interrupted one.
    for (Selection selection : runner.selections) {
      var _ = runner.enqueue(selection);
    }
    Report report = new Report();
    for (Selection selection : runner.selections) {
      report.add(selection, runner.run(selection));
    }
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
      for (String name : argument.split(",", -1)) {
        if (Selection.parse(name).stream().allMatch(each -> batches(each).isEmpty())) {
          throw new IllegalArgumentException("No suite or test class is called '" + name + "'.");
        }
        if (!name.equals(argument) && !name.contains("Test")) {
          throw new IllegalArgumentException("Separate suites with spaces, not commas.");
        }
      }
      selections.addAll(Selection.parse(argument));
    }
  }

  private List<Batch> batches(Selection selection) {
    Path results = Path.of("target", "test-results", selection.name()).toAbsolutePath();
    return modules.stream().flatMap(module -> Batch.of(module, selection, results)).toList();
  }

  private List<ClassFiles> enqueue(Selection selection) throws IOException {
    List<ClassFiles> files =
        batches(selection).stream().flatMap(batch -> batch.files().stream()).toList();
    for (ClassFiles each : files) {
      if (!resumes || !each.result().isGreen(selection)) {
        each.enqueue();
      }
    }
    return files;
  }

  private List<ClassFiles> run(Selection selection) throws IOException, InterruptedException {
    System.out.println("Running " + selection.name());
    List<ClassFiles> files = enqueue(selection);
    List<Batch> batches = batches(selection);
    new WorkerPool(batches.stream().filter(batch -> !batch.isAlone()).toList(), jvmOptions, commit)
        .run(slots);
    new WorkerPool(batches.stream().filter(Batch::isAlone).toList(), jvmOptions, commit).run(1);
    return files;
  }
}
