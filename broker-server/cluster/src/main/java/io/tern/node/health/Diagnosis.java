package io.tern.node.health;

import io.tern.proto.peer.HealthReport;
import io.tern.state.limits.HealthLimits;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what a node does about its problems; pure. A node gives way only to peers that report
 * being much healthier, so a problem that all nodes share moves no leader and ends no node.
 *
 * @param problems the most serious first
 * @param own what this node reports
 * @param peers the recent reports of other nodes
 * @param groups the voters of each partition that has a replica here
 */
record Diagnosis(
    List<Problem> problems, HealthReport own, List<HealthReport> peers, List<Set<String>> groups) {
  /** Why a leader hands over, and who may take its place. */
  record Handover(Problem problem, Set<String> successors) {}

  /** Empty if this node may lead a partition with these voters. */
  Optional<Handover> handover(Set<String> voters) {
    if (problems.isEmpty()) {
      return Optional.empty();
    }
    return problems.stream()
        .filter(problem -> problem.millis() >= problem.symptom().handOverMillis)
        .filter(problem -> isWorthAnElection(problem, voters))
        .map(problem -> new Handover(problem, successors(problem, voters)))
        .filter(handover -> !handover.successors().isEmpty())
        .findFirst();
  }

  /** Why this node should lead nothing. */
  Optional<Problem> unfit() {
    if (problems.isEmpty()) {
      return Optional.empty();
    }
    return groups.stream()
        .flatMap(voters -> handover(voters).stream())
        .map(Handover::problem)
        .findFirst();
  }

  /** Why this node is not ready. */
  Optional<Problem> unready() {
    return problems.stream()
        .filter(problem -> problem.millis() >= problem.symptom().unreadyMillis)
        .findFirst();
  }

  /**
   * Why this node exits unless things change. Only a deadlock is worth a restart if the others
   * cannot do without it.
   */
  Optional<Problem> fatal() {
    boolean diskWorks =
        problems.stream()
            .noneMatch(problem ->
                problem.symptom().isOfDisk() && problem.millis() >= HealthLimits.STALL_MILLIS);
    return problems.stream()
        .filter(problem ->
            problem.millis() >= problem.symptom().exitMillis - HealthLimits.EXIT_NOTICE_MILLIS)
        .filter(problem ->
            isReplaceable(problem) || (problem.symptom() == Symptom.STUCK_LOOP && diskWorks))
        .findFirst();
  }

  /** Whether clients would be better off at another node. */
  boolean hasHealthierPeer(Problem problem) {
    return healthier(problem).findAny().isPresent();
  }

  /** Whether its keys and policies are too old to serve requests with. */
  boolean isOutdated() {
    return problems.stream()
        .anyMatch(problem ->
            problem.symptom() == Symptom.OUTDATED
                && problem.millis() >= problem.symptom().unreadyMillis);
  }

  /**
   * An election that needs this node's slow disk only makes things worse. After a long stall there
   * is nothing to lose, and a voter without a report may still be healthy.
   */
  private boolean isWorthAnElection(Problem problem, Set<String> voters) {
    return !problem.symptom().isOfDisk()
        || problem.millis() >= HealthLimits.LONG_STALL_MILLIS
        || hasHealthierMajority(problem, voters);
  }

  private boolean isReplaceable(Problem problem) {
    return !groups.isEmpty()
        && groups.stream().allMatch(voters -> hasHealthierMajority(problem, voters));
  }

  private boolean hasHealthierMajority(Problem problem, Set<String> voters) {
    return 2 * healthier(problem).map(HealthReport::getPeer).filter(voters::contains).count()
        > voters.size();
  }

  /** Two nodes with different small problems must not pass a partition back and forth. */
  private Set<String> successors(Problem problem, Set<String> voters) {
    boolean isUrgent = problem.symptom().isStuck() || problem.symptom() == Symptom.UNREACHABLE;
    return healthier(problem)
        .filter(peer -> isUrgent || !peer.getUnfit())
        .map(HealthReport::getPeer)
        .filter(voters::contains)
        .collect(Collectors.toSet());
  }

  private Stream<HealthReport> healthier(Problem problem) {
    return peers.stream()
        .filter(peer ->
            switch (problem.symptom()) {
              case STUCK_DISK, STUCK_LOOP, STUCK_WORKER, SLOW_DISK ->
                  peer.getDelayMillis() * HealthLimits.SLOWER_FACTOR < problem.millis();
              case UNREACHABLE ->
                  !peer.getCutOff() && peer.getDelayMillis() < acceptedDelayMillis(problem);
              case BROKEN_LINK ->
                  hasFewerBrokenLinks(peer)
                      && !peer.getCutOff()
                      && peer.getDelayMillis() < HealthLimits.STALL_MILLIS;
              case OUTDATED -> peer.getCatalogueIndex() > own.getCatalogueIndex();
            });
  }

  /** A leader that stays cut off serves nobody, so in time a slow node is the better leader. */
  private static long acceptedDelayMillis(Problem cutOff) {
    return Math.clamp(
        cutOff.millis() / HealthLimits.SLOWER_FACTOR,
        HealthLimits.STALL_MILLIS,
        Limits.ROUTE_MILLIS);
  }

  private boolean hasFewerBrokenLinks(HealthReport peer) {
    return peer.getBrokenLinks() < own.getBrokenLinks();
  }
}
