package io.tern.node.raft.random;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/** How often the seeds of one run have reached each rare path. */
final class Coverage {

  private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();

  void reached(String path) {
    counts.merge(path, 1, Integer::sum);
  }

  boolean has(String path) {
    return counts.containsKey(path);
  }

  @Override
  public String toString() {
    return counts.entrySet().stream()
        .map(path -> "%6d  %s%n".formatted(path.getValue(), path.getKey()))
        .collect(Collectors.joining());
  }
}
