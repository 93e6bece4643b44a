package io.tern.runner;

import java.util.List;
import java.util.StringJoiner;

/** How one test class ended, and at which commit. Each failure and each skip is one line. */
record ClassResult(
    String commit,
    long startMillis,
    long endMillis,
    int passed,
    List<String> failures,
    List<String> skips) {
  private static final String FAILED = "failed ";
  private static final String SKIPPED = "skipped ";

  static ClassResult parse(String text) {
    List<String> lines = text.lines().toList();
    String[] head = lines.getFirst().split(" ", -1);
    return new ClassResult(
        head[0],
        Long.parseLong(head[1]),
        Long.parseLong(head[2]),
        Integer.parseInt(head[3]),
        after(FAILED, lines),
        after(SKIPPED, lines));
  }

  private static List<String> after(String prefix, List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  String text() {
    StringJoiner lines = new StringJoiner("\n");
    lines.add(commit + " " + startMillis + " " + endMillis + " " + passed);
    failures.forEach(line -> lines.add(FAILED + line));
    skips.forEach(line -> lines.add(SKIPPED + line));
    return lines.toString();
  }

  int tests() {
    return passed + failures.size() + skips.size();
  }

  long seconds() {
    return (endMillis - startMillis) / 1_000;
  }

  boolean isGreen(Selection selection) {
    return failures.isEmpty() && (skips.isEmpty() || selection.allowsSkips());
  }
}
