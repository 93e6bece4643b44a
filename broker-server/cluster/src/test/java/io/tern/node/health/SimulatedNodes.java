package io.tern.node.health;

import static java.util.stream.Collectors.toSet;

import io.tern.node.raft.RaftProgress;
import io.tern.state.PartitionId;
import io.tern.state.limits.HealthLimits;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The health monitors of a cluster, on simulated disks, links and time. */
final class SimulatedNodes {
  static final int PEER_PORT = 0;
  static final int RAFT_PORT = 1;
  static final long FOREVER = Long.MAX_VALUE;

  private static final int STEP_MILLIS = 50;

  private record Link(Node from, Node to, int port) {}

  private final Map<String, Node> nodes = new TreeMap<>();
  private final Set<Link> cut = new HashSet<>();
  private final List<Set<String>> groups;
  private long nowMillis;

  /** A cluster with one partition, in which every node votes. */
  SimulatedNodes(int count, long seed) {
    this(count, List.of(IntStream.range(0, count).mapToObj(n -> "n" + n).collect(toSet())), seed);
  }

  /**
   * The seed chooses when each node starts, so that their rounds and probes are out of step.
   *
   * @param groups the voters of each partition, the catalogue's first
   */
  SimulatedNodes(int count, List<Set<String>> groups, long seed) {
    this.groups = groups;
    Random random = new Random(seed);
    IntStream.range(0, count).forEach(number -> nodes.put("n" + number, new Node("n" + number)));
    for (Node node : all()) {
      node.isRunning = true;
      run(STEP_MILLIS * random.nextLong(100));
    }
    run(10_000);
  }

  List<Node> all() {
    return List.copyOf(nodes.values());
  }

  void cut(Node from, Node to, int port) {
    cut.add(new Link(from, to, port));
  }

  void reconnect(Node from, Node to, int port) {
    cut.remove(new Link(from, to, port));
  }

  void reconnect() {
    cut.clear();
  }

  void run(long millis) {
    for (long end = nowMillis + millis; nowMillis < end; nowMillis += STEP_MILLIS) {
      nodes.values().stream().filter(node -> node.isRunning).forEach(Node::step);
    }
  }

  /** One node: its faults, and what its watchdog has decided so far. */
  final class Node {
    final String name;
    final HealthMonitor monitor;

    boolean isRunning;
    long probeMillis = 10;
    boolean isLoopBlocked;
    boolean isApplying;
    @Nullable Long write;
    long appliedIndex;

    final Set<String> successors = new TreeSet<>();
    final Set<Symptom> exits = new TreeSet<>();
    Optional<Problem> unready = Optional.empty();
    boolean isOutdated;

    private CompletableFuture<Long> probe = new CompletableFuture<>();
    private long probeBeganMillis;
    private long upMillis;
    private final Deque<Runnable> loopTasks = new ArrayDeque<>();

    Node(String name) {
      this.name = name;
      LocalProgress local =
          new LocalProgress(() -> {
            probeBeganMillis = upMillis;
            probe = new CompletableFuture<>();
            return probe;
          });
      local.watch(Symptom.STUCK_LOOP, "a loop", loopTasks::add, () -> {});
      monitor =
          new HealthMonitor(
              name, local, new PeerReports(List.of(port(PEER_PORT), port(RAFT_PORT))));
    }

    private PeerReports.Port port(int number) {
      return (peer, own) -> {
        Node other = Objects.requireNonNull(nodes.get(peer));
        return other.isRunning && !cut.contains(new Link(this, other, number))
            ? CompletableFuture.completedFuture(other.monitor.compare(own))
            : CompletableFuture.failedFuture(new IOException("no connection"));
      };
    }

    /** Every node has a replica of the catalogue, with or without a vote. */
    private List<RaftProgress.Sample> replicas() {
      return IntStream.range(0, groups.size())
          .filter(number -> number == 0 || groups.get(number).contains(name))
          .mapToObj(number ->
              new RaftProgress.Sample(
                  new PartitionId(number),
                  groups.get(number),
                  false,
                  write,
                  appliedIndex,
                  isApplying))
          .toList();
    }

    private void step() {
      upMillis += STEP_MILLIS;
      if (!isLoopBlocked && !loopTasks.isEmpty()) {
        loopTasks.remove().run();
      }
      if (upMillis - probeBeganMillis >= probeMillis) {
        probe.complete(upMillis - probeBeganMillis);
      }
      if (upMillis % HealthLimits.ROUND_MILLIS == 0) {
        Diagnosis diagnosis = monitor.round(replicas(), true, upMillis);
        groups.stream()
            .filter(voters -> voters.contains(name))
            .flatMap(voters -> diagnosis.handover(voters).stream())
            .forEach(each -> successors.addAll(each.successors()));
        monitor.fatal().ifPresent(problem -> exits.add(problem.symptom()));
        unready = diagnosis.unready();
        isOutdated = diagnosis.isOutdated();
      }
    }

    boolean hasGivenWay() {
      return !successors.isEmpty() || !exits.isEmpty();
    }
  }
}
