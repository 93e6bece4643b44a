package io.tern.node.health;

import io.tern.node.raft.RaftProgress;
import io.tern.proto.peer.HealthReport;
import io.tern.state.limits.HealthLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Combines what a node measures and hears into a {@link Diagnosis} and its own report. It has no
 * thread and no clock: the {@link Watchdog} calls it in each round.
 */
final class HealthMonitor {

  private final String self;
  private final LocalProgress local;
  private final PeerReports peers;

  // Reports have the worst of some seconds, because nodes notice a shared problem at different
  // times.
  private final RecentMaximum delay = new RecentMaximum(HealthLimits.REPORT_MILLIS);
  private final RecentMaximum brokenLinks = new RecentMaximum(HealthLimits.REPORT_MILLIS);
  private final RecentMaximum cutOff = new RecentMaximum(HealthLimits.REPORT_MILLIS);
  private final RecentMaximum loopDelay = new RecentMaximum(HealthLimits.OVERLOAD_MILLIS);
  private final RecentMaximum sharedLoopDelay = new RecentMaximum(HealthLimits.OVERLOAD_MILLIS);

  private volatile HealthReport report = HealthReport.getDefaultInstance();
  private volatile Set<String> failingPeers = Set.of();
  private long unfitUntilMillis;
  private long exitMillis;
  private @Nullable Problem fatal;
  private long awaitedIndex = -1;
  private long awaitedSinceMillis;

  HealthMonitor(String self, LocalProgress local, PeerReports peers) {
    this.self = self;
    this.local = local;
    this.peers = peers;
  }

  /** Answers another node, on any thread. */
  HealthReport compare(HealthReport other) {
    peers.receive(other);
    return report;
  }

  /**
   * @param hasCaughtUp whether the catalogue has caught up since the start; until then it may lag
   */
  Diagnosis round(List<RaftProgress.Sample> replicas, boolean hasCaughtUp, long nowMillis) {
    List<Set<String>> groups = replicas.stream().map(RaftProgress.Sample::voters).toList();
    peers.collect(
        groups.stream()
            .flatMap(Set::stream)
            .filter(peer -> !peer.equals(self))
            .collect(Collectors.toSet()),
        nowMillis);
    List<Problem> problems = new ArrayList<>(local.look(replicas, isAnyDelayed(), nowMillis));
    failingPeers = peers.failing(self, nowMillis);
    Links links = peers.links(self, groups);
    Optional<Problem> separation = links.cutOff();
    long overloadMillis = toleranceMillis(nowMillis);
    // Under overload, every node seems cut off for moments, and none would be a successor.
    boolean isCutOff =
        separation
            .filter(problem -> problem.millis() * HealthLimits.SLOWER_FACTOR >= overloadMillis)
            .isPresent();
    HealthReport.Builder own =
        describe(problems, links.brokenMillis().size(), nowMillis)
            .setCutOff(cutOff.with(isCutOff ? 1 : 0, nowMillis) > 0)
            .setCatalogueIndex(catalogueIndex(replicas));
    separation.or(() -> links.unexplained(this::isSick)).ifPresent(problems::add);
    // A node that starts is cold, and the others have yet to reconnect.
    long toleranceMillis =
        Math.max(overloadMillis, hasCaughtUp ? 0 : HealthLimits.LONG_STALL_MILLIS);
    problems.removeIf(
        problem -> !problem.symptom().isOfDisk() && problem.millis() < toleranceMillis);
    // A node that is cut off needs to know at once whether the others are too.
    boolean isUrgent =
        problems.stream().anyMatch(HealthMonitor::isNew)
            || links.brokenMillis().values().stream()
                .anyMatch(millis -> millis >= toleranceMillis && isNew(millis));
    long lagMillis = lagMillis(own.getCatalogueIndex(), hasCaughtUp, nowMillis);
    problems.add(new Problem(Symptom.OUTDATED, "the catalogue", lagMillis));
    problems.sort(Comparator.comparing(Problem::symptom));
    Diagnosis diagnosis = new Diagnosis(problems, own.build(), peers.recent(), groups);
    if (diagnosis.unfit().isPresent()) {
      unfitUntilMillis = nowMillis + HealthLimits.UNFIT_MILLIS;
    }
    confirm(diagnosis.fatal().orElse(null), nowMillis);
    report =
        own.setUnfit(nowMillis < unfitUntilMillis)
            .setStalled(diagnosis.unready().isPresent())
            .build();
    peers.send(report, isUrgent, nowMillis);
    return diagnosis;
  }

  private HealthReport.Builder describe(List<Problem> measured, int links, long nowMillis) {
    long worstMillis = Math.max(local.lastDiskProbeMillis(), longest(measured, _ -> true));
    // A loop that waits for the disk is not short of CPU.
    long loopMillis =
        longest(measured, Symptom.STUCK_LOOP::equals)
            - longest(measured, Symptom.STUCK_DISK::equals);
    return HealthReport.newBuilder()
        .setPeer(self)
        .setDelayMillis(delay.with(worstMillis, nowMillis))
        .setLoopDelayMillis(loopDelay.with(Math.max(0, loopMillis), nowMillis))
        .setBrokenLinks((int) brokenLinks.with(links, nowMillis))
        .putAllUnreachableMillis(peers.unreachableMillis())
        .addAllHeard(peers.recent().stream().map(HealthReport::getPeer).toList());
  }

  private static long longest(List<Problem> problems, Predicate<Symptom> which) {
    return problems.stream()
        .filter(problem -> which.test(problem.symptom()))
        .mapToLong(Problem::millis)
        .max()
        .orElse(0);
  }

  /** While several nodes are short of CPU, each in turn looks much slower than the others. */
  private long toleranceMillis(long nowMillis) {
    long secondWorstMillis =
        all()
            .map(HealthReport::getLoopDelayMillis)
            .sorted(Comparator.reverseOrder())
            .skip(1)
            .findFirst()
            .orElse(0L);
    long sharedMillis = sharedLoopDelay.with(secondWorstMillis, nowMillis);
    return sharedMillis < HealthLimits.SLOW_MILLIS
        ? 0
        : Math.min(HealthLimits.OVERLOAD_MILLIS, HealthLimits.OVERLOAD_FACTOR * sharedMillis);
  }

  /** Whether a handover may be about to begin, which needs the newest reports. */
  private static boolean isNew(Problem problem) {
    return problem.symptom() != Symptom.SLOW_DISK && isNew(problem.millis());
  }

  private static boolean isNew(long millis) {
    return millis >= HealthLimits.SLOW_MILLIS && millis <= HealthLimits.LONG_STALL_MILLIS;
  }

  /** After a stall that all shared, disks and threads do not resume in the same moment. */
  private void confirm(@Nullable Problem problem, long nowMillis) {
    if (problem == null) {
      exitMillis = nowMillis + HealthLimits.EXIT_NOTICE_MILLIS;
    }
    fatal = nowMillis >= exitMillis ? problem : null;
  }

  /** Why the node must exit now. */
  Optional<Problem> fatal() {
    return Optional.ofNullable(fatal);
  }

  /** Whether no call to or from that peer was failing in the last round; on any thread. */
  boolean canReach(String peer) {
    return !failingPeers.contains(peer);
  }

  /** The nodes that should be given no leadership; this one may be among them. */
  Set<String> unfit() {
    return names(HealthReport::getUnfit);
  }

  Set<String> stalled() {
    return names(HealthReport::getStalled);
  }

  private Set<String> names(Predicate<HealthReport> which) {
    return all().filter(which).map(HealthReport::getPeer).collect(Collectors.toSet());
  }

  private Stream<HealthReport> all() {
    return Stream.concat(Stream.of(report), peers.recent().stream());
  }

  private boolean isAnyDelayed() {
    return all().anyMatch(node -> node.getDelayMillis() >= HealthLimits.SLOW_MILLIS);
  }

  private boolean isSick(String peer) {
    return peers.recent().stream()
        .anyMatch(report -> report.getPeer().equals(peer) && report.getCutOff());
  }

  /** -1 without a replica: a node that was removed learns of no more changes. */
  private static long catalogueIndex(List<RaftProgress.Sample> replicas) {
    return replicas.stream()
        .filter(replica -> replica.partition().isCatalogue())
        .mapToLong(RaftProgress.Sample::appliedIndex)
        .findAny()
        .orElse(-1);
  }

  /** For how long this node has lacked an entry that a running peer has applied. */
  private long lagMillis(long appliedIndex, boolean hasCaughtUp, long nowMillis) {
    long newest =
        peers.recent().stream().mapToLong(HealthReport::getCatalogueIndex).max().orElse(-1);
    if (!hasCaughtUp || appliedIndex >= Math.max(0, Math.min(awaitedIndex, newest))) {
      awaitedIndex = newest;
      awaitedSinceMillis = nowMillis;
    }
    return nowMillis - awaitedSinceMillis;
  }
}
