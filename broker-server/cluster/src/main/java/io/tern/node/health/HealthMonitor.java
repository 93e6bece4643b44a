package io.tern.node.health;

import io.tern.node.raft.RaftProgress;
import io.tern.proto.peer.HealthReport;
import io.tern.state.limits.HealthLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Combines what a node measures and hears into a {@link Diagnosis} and its own report. It has no
 * thread and no clock: the {@link Watchdog} calls it in each round.
 */
final class HealthMonitor {
  private record Round(long atMillis, long delayMillis, int brokenLinks) {}

  private final String self;
  private final LocalProgress local;
  private final PeerReports peers;

  /** Reports have the worst of these, because nodes notice a shared problem at different times. */
  private final Deque<Round> rounds = new ArrayDeque<>();

  private volatile HealthReport report = HealthReport.getDefaultInstance();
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
   * @param hasCaughtUp whether the node has caught up since its start; until then it may lag
   */
  Diagnosis round(List<RaftProgress.Sample> replicas, boolean hasCaughtUp, long nowMillis) {
    List<Set<String>> groups = replicas.stream().map(RaftProgress.Sample::voters).toList();
    peers.collect(
        groups.stream()
            .flatMap(Set::stream)
            .filter(peer -> !peer.equals(self))
            .collect(Collectors.toSet()),
        nowMillis);
    List<Problem> problems = new ArrayList<>(local.look(replicas, isAnyTroubled(), nowMillis));
    Map<String, Long> broken = peers.brokenMillis(self);
    rounds.removeIf(round -> nowMillis - round.atMillis() > HealthLimits.REPORT_MILLIS);
    rounds.add(
        new Round(
            nowMillis,
            problems.stream()
                .mapToLong(Problem::millis)
                .reduce(local.lastDiskProbeMillis(), Math::max),
            broken.size()));
    problems.addAll(ofLinks(broken));
    long catalogueIndex = catalogueIndex(replicas);
    if (hasCaughtUp) {
      problems.add(
          new Problem(Symptom.OUTDATED, "the catalogue", lagMillis(catalogueIndex, nowMillis)));
    }
    problems.sort(Comparator.comparing(Problem::symptom));
    HealthReport.Builder own =
        HealthReport.newBuilder()
            .setPeer(self)
            .setDelayMillis(rounds.stream().mapToLong(Round::delayMillis).max().orElseThrow())
            .setBrokenLinks(rounds.stream().mapToInt(Round::brokenLinks).max().orElseThrow())
            .putAllUnreachableMillis(peers.unreachableMillis())
            .addAllHeard(peers.recent().stream().map(HealthReport::getPeer).toList())
            .setCatalogueIndex(catalogueIndex);
    Diagnosis diagnosis = new Diagnosis(problems, own.build(), peers.recent(), groups);
    if (diagnosis.unfit().isPresent()) {
      unfitUntilMillis = nowMillis + HealthLimits.UNFIT_MILLIS;
    }
    confirm(diagnosis.fatal().orElse(null), nowMillis);
    report = own.setUnfit(nowMillis < unfitUntilMillis).build();
    peers.send(report, isTroubled(report), nowMillis);
    return diagnosis;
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

  /** The nodes that should be given no leadership; this one may be among them. */
  Set<String> unfit() {
    return all()
        .filter(HealthReport::getUnfit)
        .map(HealthReport::getPeer)
        .collect(Collectors.toSet());
  }

  private Stream<HealthReport> all() {
    return Stream.concat(Stream.of(report), peers.recent().stream());
  }

  private boolean isAnyTroubled() {
    return all().anyMatch(HealthMonitor::isTroubled);
  }

  private static boolean isTroubled(HealthReport node) {
    return node.getDelayMillis() >= HealthLimits.SLOW_MILLIS || node.getBrokenLinks() > 0;
  }

  private static List<Problem> ofLinks(Map<String, Long> broken) {
    String subject = String.join(", ", broken.keySet());
    List<Long> longest = broken.values().stream().sorted(Comparator.reverseOrder()).toList();
    return switch (longest.size()) {
      case 0 -> List.of();
      case 1 -> List.of(new Problem(Symptom.BROKEN_LINK, subject, longest.getFirst()));
      default -> List.of(new Problem(Symptom.UNREACHABLE, subject, longest.get(1)));
    };
  }

  private long catalogueIndex(List<RaftProgress.Sample> replicas) {
    return replicas.stream()
        .filter(replica -> replica.partition().isCatalogue())
        .mapToLong(RaftProgress.Sample::appliedIndex)
        .findAny()
        .orElse(report.getCatalogueIndex());
  }

  /** For how long this node has lacked an entry that a running peer has applied. */
  private long lagMillis(long appliedIndex, long nowMillis) {
    long newest =
        peers.recent().stream().mapToLong(HealthReport::getCatalogueIndex).max().orElse(-1);
    if (appliedIndex >= Math.min(awaitedIndex, newest)) {
      awaitedIndex = newest;
      awaitedSinceMillis = nowMillis;
    }
    return nowMillis - awaitedSinceMillis;
  }
}
