package io.tern.chaos.report;

import io.tern.chaos.checker.WorkloadVerdicts;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Counts the installations, truncations and healings in the nodes' logs, and shows them with the
 * moves of queues. A green run says nothing about a path that it never reached, so the reports show
 * these counts.
 */
public final class RarePaths {
  public static final String QUEUE_MOVES = "queue moves";
  private static final String INSTALLATIONS = "installations";
  private static final String TRUNCATIONS = "truncations";
  private static final String HEALINGS = "healings";
  static final List<String> NAMES = List.of(INSTALLATIONS, TRUNCATIONS, HEALINGS, QUEUE_MOVES);

  private RarePaths() {}

  /** The counts of one node's log, as figures for a verdict. */
  public static Map<String, Long> inLog(List<String> lines) {
    long healings = count(lines, " is healed: ");
    // A healing fetches a checkpoint too.
    long installations = Math.max(0, count(lines, " got the checkpoint of entry ") - healings);
    long truncations = count(lines, " truncates its log from entry ");
    return Map.of(INSTALLATIONS, installations, TRUNCATIONS, truncations, HEALINGS, healings);
  }

  private static long count(List<String> lines, String words) {
    return lines.stream().filter(line -> line.contains(words)).count();
  }

  /** The counts of a run. */
  public static SortedMap<String, Long> of(List<WorkloadVerdicts> judged) {
    SortedMap<String, Long> counts = new TreeMap<>();
    judged.stream()
        .flatMap(workload -> workload.verdicts().stream())
        .flatMap(verdict -> verdict.figures().entrySet().stream())
        .filter(figure -> NAMES.contains(figure.getKey()))
        .forEach(figure -> counts.merge(figure.getKey(), figure.getValue(), Long::sum));
    return counts;
  }

  public static String text(Map<String, Long> counts) {
    return NAMES.stream()
        .map(name -> Markup.number(counts.getOrDefault(name, 0L)) + " " + name)
        .collect(Collectors.joining(", "));
  }
}
