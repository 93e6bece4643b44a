package io.tern.chaos.run;

import io.tern.chaos.DataFiles;
import io.tern.chaos.ReplicaState;
import io.tern.chaos.checker.Verdict;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.report.RarePaths;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** What the nodes themselves say at the end: equal replicas, and logs without faults of ours. */
final class ClusterChecks {
  private static final Duration EQUAL_WITHIN = Duration.ofSeconds(60);

  /** Each transfer of a leader waits for ten seconds of calm. */
  private static final Duration SPREAD_WITHIN = Duration.ofMinutes(3);

  private static final int MAX_LINES = 20;

  /** Of a data partition. Every node has the catalogue. */
  private static final int REPLICAS = 3;

  /** Lines that name a fault of the product whatever was done to it. */
  private static final List<String> NEVER =
      List.of("a rule failed", "a request failed", "OutOfMemoryError", "outbox gap");

  private ClusterChecks() {}

  /** Waits until all replicas of each partition have applied the same entries, then compares. */
  static Verdict replicas(ContainerCluster cluster) {
    Map<Integer, Map<String, ReplicaState>> last = new TreeMap<>();
    try {
      Awaitility.await("replicas at one entry")
          .atMost(EQUAL_WITHIN)
          .pollInterval(Duration.ofMillis(300))
          .until(() -> {
            last.clear();
            last.putAll(byPartition(cluster));
            return last.values().stream().allMatch(ClusterChecks::atOneEntry);
          });
    } catch (ConditionTimeoutException apart) {
      // Told below, with where each of them stands.
    }
    List<String> violations = new ArrayList<>();
    last.forEach((partition, statuses) -> {
      long hashes = statuses.values().stream().map(ReplicaState::hash).distinct().count();
      if (hashes != 1 || statuses.size() != (partition == 0 ? cluster.nodes().size() : REPLICAS)) {
        violations.add("partition " + partition + ": " + statuses);
      }
    });
    return new Verdict("replicas", last.size(), violations.size(), violations, Map.of());
  }

  /** Waits until replicas have the same segment files, byte for byte; a repair takes a moment. */
  static Verdict segments(ContainerCluster cluster) {
    List<Path> folders = cluster.nodes().stream().map(ContainerNode::data).toList();
    try {
      Awaitility.await("equal segment files")
          .atMost(EQUAL_WITHIN)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofSeconds(2))
          .until(() -> segments(folders).isGreen());
    } catch (ConditionTimeoutException different) {
      // The verdict names the files.
    }
    return segments(folders);
  }

  static Verdict segments(List<Path> dataFolders) {
    List<Map<String, String>> nodes =
        dataFolders.stream().map(data -> new DataFiles(data).streamSegmentChecksums()).toList();
    Set<String> files = new TreeSet<>();
    nodes.forEach(node -> files.addAll(node.keySet()));
    List<String> violations = new ArrayList<>();
    for (String file : files) {
      List<String> copies = nodes.stream().map(node -> node.getOrDefault(file, "missing")).toList();
      List<String> present = copies.stream().filter(copy -> !copy.equals("missing")).toList();
      if (Set.copyOf(present).size() > 1 || present.size() != Math.min(REPLICAS, nodes.size())) {
        violations.add(file + " differs between the nodes: " + copies);
      }
    }
    return new Verdict(
        "segments",
        files.size(),
        violations.size(),
        violations.stream().limit(MAX_LINES).toList(),
        Map.of());
  }

  /** Waits until each partition has a replica in each zone, and leaders are within one of even. */
  static Verdict spread(ContainerCluster cluster) {
    List<String> left = new ArrayList<>();
    try {
      Awaitility.await("replicas and leaders are spread")
          .atMost(SPREAD_WITHIN)
          .pollInterval(Duration.ofMillis(500))
          .until(() -> {
            left.clear();
            left.addAll(cluster.notSpread());
            return left.isEmpty();
          });
    } catch (ConditionTimeoutException uneven) {
      // Told below.
    }
    return new Verdict("spread", cluster.nodes().size(), left.size(), left, Map.of());
  }

  private static boolean atOneEntry(Map<String, ReplicaState> statuses) {
    return statuses.values().stream().map(ReplicaState::applied).distinct().count() == 1;
  }

  private static Map<Integer, Map<String, ReplicaState>> byPartition(ContainerCluster cluster) {
    Map<Integer, Map<String, ReplicaState>> all = new HashMap<>();
    for (ContainerNode node : cluster.nodes()) {
      for (ReplicaState status : node.replicas()) {
        all.computeIfAbsent(status.partition(), p -> new TreeMap<>()).put(node.nodeId(), status);
      }
    }
    return all;
  }

  /** No node may have logged a fault of ours. The figures count the {@link RarePaths}. */
  static Verdict logs(ContainerCluster cluster) {
    List<String> violations = new ArrayList<>();
    long lines = 0;
    long bad = 0;
    Map<String, Long> paths = new TreeMap<>();
    for (ContainerNode node : cluster.allNodes()) {
      List<String> log = node.log();
      RarePaths.inLog(log).forEach((name, count) -> paths.merge(name, count, Long::sum));
      for (String line : log) {
        lines++;
        if (NEVER.stream().anyMatch(line::contains)) {
          bad++;
          if (violations.size() < MAX_LINES) {
            violations.add(node.nodeId() + ": " + line);
          }
        }
      }
    }
    return new Verdict("logs", lines, bad, violations, paths);
  }
}
