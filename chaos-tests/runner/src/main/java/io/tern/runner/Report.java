package io.tern.runner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The text that ends a run: the slowest classes, skips, failures, and a row for each suite. */
final class Report {
  private static final int SLOWEST = 10;
  private static final String ROW = "| %-11s | %-6s | %5s | %6s | %7s | %7s | %s |";

  private final List<Map.Entry<String, ClassResult>> classes = new ArrayList<>();
  private final List<String> rows = new ArrayList<>();
  private boolean isGreen = true;

  /** A selection in which no test has passed is not green. */
  void add(Selection selection, List<ClassFiles> files) {
    List<ClassResult> results = new ArrayList<>();
    for (ClassFiles each : files) {
      results.add(each.result());
      classes.add(Map.entry(each.className(), results.getLast()));
    }
    boolean green =
        sum(results, ClassResult::passed) > 0
            && results.stream().allMatch(result -> result.isGreen(selection));
    isGreen &= green;
    rows.add(
        ROW.formatted(
            selection.name(),
            green ? "green" : "RED",
            sum(results, ClassResult::tests),
            sum(results, result -> result.failures().size()),
            sum(results, result -> result.skips().size()),
            String.format(Locale.ROOT, "%.1f", busyMillis(results) / 60_000.0),
            results.stream().map(ClassResult::commit).distinct().collect(Collectors.joining(" "))));
  }

  boolean isGreen() {
    return isGreen;
  }

  String text() {
    List<String> lines = new ArrayList<>(List.of("", "The slowest classes:"));
    classes.stream()
        .sorted(Comparator.comparingLong(each -> -each.getValue().seconds()))
        .limit(SLOWEST)
        .forEach(
            each -> lines.add("%6d s  %s".formatted(each.getValue().seconds(), each.getKey())));
    List<String> skips = listed(ClassResult::skips);
    List<String> failures = listed(ClassResult::failures);
    lines.add(
        skips.isEmpty() ? "Nothing was skipped." : "Skipped (in a suite, this is a failure):");
    lines.addAll(skips);
    lines.add(
        failures.isEmpty() ? "" : "Failed (the output of each class is in target/test-results):");
    lines.addAll(failures);
    lines.add(ROW.formatted("Suite", "Result", "Tests", "Failed", "Skipped", "Minutes", "Commit"));
    lines.add(ROW.formatted("", "", "", "", "", "", "      ").replace(' ', '-'));
    lines.addAll(rows);
    int passed = classes.stream().mapToInt(each -> each.getValue().passed()).sum();
    lines.add(
        "%n%d passed, %d failed, %d skipped".formatted(passed, failures.size(), skips.size()));
    return String.join("\n", lines);
  }

  private List<String> listed(Function<ClassResult, List<String>> kind) {
    return classes.stream()
        .flatMap(each ->
            kind.apply(each.getValue()).stream().map(line -> "  " + each.getKey() + " " + line))
        .toList();
  }

  private static int sum(List<ClassResult> results, ToIntFunction<ClassResult> count) {
    return results.stream().mapToInt(count).sum();
  }

  /**
   * The time in which at least one class was running, so without the pause before a resumed run.
   */
  static long busyMillis(List<ClassResult> results) {
    long busy = 0;
    long until = 0;
    for (ClassResult result :
        results.stream().sorted(Comparator.comparingLong(ClassResult::startMillis)).toList()) {
      busy += Math.max(0, result.endMillis() - Math.max(until, result.startMillis()));
      until = Math.max(until, result.endMillis());
    }
    return busy;
  }
}
