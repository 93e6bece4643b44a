package io.tern.node.health;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides whether broken links separate this node from the majority; pure. For {@link
 * HealthMonitor}.
 *
 * @param brokenMillis for how long calls to or from each running peer have failed
 * @param groups the voters of this node's partitions
 * @param isCallable whether no peer reports that its calls to this node fail
 */
record Links(Map<String, Long> brokenMillis, List<Set<String>> groups, boolean isCallable) {

  /** Present if this node is cut off, with the time for which it has been. */
  Optional<Problem> cutOff() {
    return brokenMillis.values().stream()
        .sorted(Comparator.reverseOrder())
        .filter(millis -> isCutOffFrom(brokenFor(millis)))
        .findFirst()
        .map(millis ->
            new Problem(Symptom.UNREACHABLE, String.join(", ", brokenMillis.keySet()), millis));
  }

  /** The broken links for which this node may be to blame, because the other end is not sick. */
  Optional<Problem> unexplained(Predicate<String> isSick) {
    List<String> peers = brokenMillis.keySet().stream().filter(isSick.negate()).toList();
    return peers.stream()
        .map(brokenMillis::get)
        .max(Comparator.naturalOrder())
        .map(millis -> new Problem(Symptom.BROKEN_LINK, String.join(", ", peers), millis));
  }

  private Set<String> brokenFor(long millis) {
    return brokenMillis.entrySet().stream()
        .filter(link -> link.getValue() >= millis)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /**
   * The partitions decide if they agree, so a lost zone is the minority however many nodes it has.
   * Otherwise the nodes are counted, and of two halves the one that can be called wins.
   */
  private boolean isCutOffFrom(Set<String> peers) {
    long lostGroups =
        groups.stream()
            .filter(voters -> 2 * voters.stream().filter(peers::contains).count() >= voters.size())
            .count();
    // Either end may be to blame for a single link.
    if (peers.size() < 2 || lostGroups == 0) {
      return false;
    }
    Set<String> nodes = groups.stream().flatMap(Set::stream).collect(Collectors.toSet());
    long lostNodes = peers.stream().filter(nodes::contains).count();
    return lostGroups == groups.size()
        || 2 * lostNodes > nodes.size()
        || (2 * lostNodes == nodes.size() && !isCallable);
  }
}
