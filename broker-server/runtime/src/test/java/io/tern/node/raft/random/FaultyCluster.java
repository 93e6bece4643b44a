package io.tern.node.raft.random;

import static io.tern.node.raft.TestNode.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.Peer;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A {@link TestCluster} of four nodes, three of them founders, that can crash and lose links. One
 * thread drives it: whenever that thread waits, it sends load and restarts what has crashed.
 */
final class FaultyCluster implements AutoCloseable {

  private static final int LOG_FILE_BYTES = 32_768;

  /** It finds hangs only. A leader helps a stuck follower once a minute. */
  private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("tern.raft.wait", 150));

  private static final Duration TICK = Duration.ofMillis(25);

  /** A thread that is held after a step, or in a transfer. */
  record Hold(CompletableFuture<Void> reached, CompletableFuture<Void> released) {
    Hold() {
      this(new CompletableFuture<>(), new CompletableFuture<>());
    }

    CompletableFuture<Void> reach() {
      reached.complete(null);
      return released;
    }
  }

  final List<Peer> peers;
  final Links links;
  final Clients clients;
  final Coverage coverage;
  final DiskSteps steps;
  private final Path folder;
  private final TestCluster cluster;
  private final Map<String, TestNode> alive = new ConcurrentHashMap<>();
  private final Map<TestNode, DiskImage> crashed = new ConcurrentHashMap<>();
  private final Map<String, AtomicInteger> crashesToCome = new ConcurrentHashMap<>();
  private final Map<List<String>, Hold> holds = new ConcurrentHashMap<>();
  private final Map<List<Object>, CompletableFuture<?>> calls = new HashMap<>();
  private final Set<String> keptDown = new HashSet<>();
  private final Map<Long, Runnable> later = new HashMap<>();
  private final Map<String, Path> folders = new HashMap<>();
  private final ExecutorService closing = Executors.newCachedThreadPool();

  /** The nodes that are down; each future completes when the node's port is free. */
  private final Map<String, CompletableFuture<Void>> ports = new ConcurrentHashMap<>();

  private int copies;
  private long ticksPassed;
  private volatile Hold transfer = new Hold();

  /** Whether clients write. Without writes, no purge can hide a replica that is stuck. */
  boolean isWriting;

  FaultyCluster(Path folder, String prefix, Coverage coverage) {
    this.peers = TestCluster.peers(prefix, 4);
    this.folder = folder;
    this.links = new Links(peers);
    this.clients = new Clients(node -> node.equals(alive.get(node.id)));
    this.coverage = coverage;
    this.cluster =
        new TestCluster(
            folder,
            peers.subList(0, 3),
            usual -> usual.withSnapshotLogBytes(LOG_FILE_BYTES),
            MachineFactory::real);
    cluster.folders = this::data;
    cluster.names = links::names;
    cluster.connected = links::connects;
    cluster.transfer = () -> transfer.reach().copy();
    this.steps = new DiskSteps(prefix, this::stepTaken);
  }

  void found() throws Exception {
    transfer.released().complete(null);
    cluster.startAll().write(TestNode::installQueue);
    cluster.untilEqual();
    cluster.startNewcomer(peers.getLast());
    cluster.nodes().forEach(this::adopt);
  }

  private TestNode adopt(TestNode node) {
    alive.put(node.id, node);
    clients.watch(node);
    return node;
  }

  // Faults.

  private void stepTaken(String id, String step) {
    if (!alive.containsKey(id)) {
      if (step.equals(DiskSteps.PORT_CLOSED)) {
        Optional.ofNullable(ports.get(id)).ifPresent(port -> port.complete(null));
      }
      return;
    }
    if (step.equals(DiskSteps.TRUNCATION) || step.equals(DiskSteps.INSTALLATION)) {
      coverage.reached(step);
    }
    AtomicInteger crashes = crashesToCome.getOrDefault(id, new AtomicInteger());
    String path = "crash after " + step;
    int odds = step.equals(DiskSteps.FLUSH) ? 100 : 12;
    if (crashes.get() > 0
        && (!coverage.has(path) || ThreadLocalRandom.current().nextInt(odds) == 0)) {
      crashes.decrementAndGet();
      coverage.reached(path);
      steps.note("TEST " + id + ": " + path);
      crash(id);
    }
    Hold hold = holds.get(List.of(id, step));
    if (hold != null) {
      hold.reach().join();
    }
  }

  /** The node crashes after some of its next steps; first after those that no seed has tried. */
  void crashAfterSteps(String id, int crashes) {
    crashesToCome.put(id, new AtomicInteger(crashes));
  }

  /** From any thread. The node's threads run on, but reach neither a peer nor the next start. */
  synchronized void crash(String id) {
    TestNode node = alive.get(id);
    // A node that has exited stays, so that the next tick reports it.
    if (node != null && node.fatal.isEmpty()) {
      alive.remove(id);
      links.down(id);
      crashed.put(node, DiskImage.of(node.data));
    }
  }

  /** Crashes the node, and returns when its files may be changed. */
  void keepDown(String id) throws IOException {
    keptDown.add(id);
    crash(id);
    closeCrashed();
  }

  void bringBack(String id) {
    keptDown.remove(id);
  }

  Hold holdAfter(String id, String step) {
    return holds.computeIfAbsent(List.of(id, step), _ -> new Hold());
  }

  /** Transfers wait for its release, and fail if that is cancelled. */
  Hold holdTransfers() {
    transfer.released().complete(null);
    transfer = new Hold();
    return transfer;
  }

  /** Runs the task so many ticks from now, unless the faults end first. */
  void after(int ticks, Runnable task) {
    later.put(ticksPassed + 1 + ticks, task);
  }

  void endFaults() {
    later.clear();
    crashesToCome.clear();
    keptDown.clear();
    links.nameServerFails = false;
    links.release();
    holdTransfers().released().complete(null);
    peers.forEach(peer -> releaseHolds(peer.id()));
  }

  private void releaseHolds(String id) {
    holds.forEach((place, hold) -> {
      if (place.getFirst().equals(id)) {
        holds.remove(place);
        hold.released().complete(null);
      }
    });
  }

  // Waiting.

  void until(String what, Callable<Boolean> condition) {
    await(what)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(TICK)
        .atMost(PATIENCE)
        .until(() -> {
          tick();
          return condition.call();
        });
  }

  /** Returns whether the condition came true within so many ticks. */
  boolean within(int ticks, Callable<Boolean> condition) throws Exception {
    AtomicInteger left = new AtomicInteger(ticks);
    until("ticks", () -> left.decrementAndGet() < 0 || condition.call());
    return left.get() >= 0;
  }

  void pass(int ticks) throws Exception {
    var _ = within(ticks, () -> false);
  }

  /** Repeats a call at whoever leads until it succeeds. It may yield false for a failure. */
  void atLeader(String what, Function<TestNode, CompletableFuture<Boolean>> call) {
    Map<TestNode, CompletableFuture<Boolean>> attempts = new HashMap<>();
    until(
        what,
        () -> {
          attempts.values().removeIf(attempt -> !attempt.getNow(true));
          leader()
              .filter(leader -> !attempts.containsKey(leader))
              .ifPresent(
                  leader -> attempts.put(leader, call.apply(leader).exceptionally(_ -> false)));
          return attempts.values().stream().anyMatch(attempt -> attempt.getNow(false));
        });
  }

  private void tick() throws IOException {
    Optional.ofNullable(later.remove(++ticksPassed)).ifPresent(Runnable::run);
    closeCrashed();
    for (Peer peer : peers) {
      var port = ports.get(peer.id());
      if (port != null && port.isDone() && !keptDown.contains(peer.id())) {
        start(peer);
      }
    }
    calls.values().removeIf(CompletableFuture::isDone);
    for (TestNode node : alive.values()) {
      assertNoExit(node);
      var _ = calls.computeIfAbsent(List.of(node, "barrier"), _ -> clients.barrier(node));
      if (isWriting && node.leads()) {
        var _ = calls.computeIfAbsent(List.of(node, "write"), _ -> clients.write(node, 16));
      }
    }
    clients.assertSafe();
  }

  private void start(Peer peer) {
    steps.note("TEST " + peer.id() + " starts");
    ports.remove(peer.id());
    links.up(peer.id());
    adopt(cluster.newcomer(peer)).start();
  }

  /** Netty takes two more seconds to stop after the port is free, and nobody waits for that. */
  private void closeCrashed() throws IOException {
    for (var crash : Map.copyOf(crashed).entrySet()) {
      TestNode node = crash.getKey();
      Path copy = folder.resolve(Integer.toString(++copies)).resolve(node.id);
      crash.getValue().writeTo(copy);
      folders.put(node.id, copy);
      ports.put(node.id, new CompletableFuture<>());
      releaseHolds(node.id);
      closing.execute(() -> cluster.stop(node));
      calls.keySet().removeIf(call -> call.contains(node));
      crashed.remove(node);
    }
  }

  private void assertNoExit(TestNode node) {
    List<Throwable> fatal = List.copyOf(node.fatal);
    if (node.equals(alive.get(node.id))) {
      assertThat(fatal).as("reasons for %s to exit", node.id).isEmpty();
    }
  }

  // Looking.

  Optional<TestNode> node(String id) {
    return Optional.ofNullable(alive.get(id));
  }

  Optional<ReplicaStatus> status(String id) {
    return node(id)
        .filter(node -> node.raft().partitions().contains(PARTITION))
        .map(node -> node.raft().status(PARTITION));
  }

  /** The other replicas that a node can reach. */
  Map<String, ReplicaStatus> reachedBy(String self) {
    return alive.keySet().stream()
        .filter(id -> !id.equals(self) && links.connects(self, id))
        .flatMap(id -> status(id).map(status -> Map.entry(id, status)).stream())
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** The leader of the highest term. */
  Optional<TestNode> leader() {
    return alive.values().stream()
        .filter(TestNode::leads)
        .max(Comparator.comparingLong(FaultyCluster::term));
  }

  TestNode awaitLeader() {
    Optional<TestNode> leader = leader();
    while (leader.isEmpty()) {
      until("a leader", () -> leader().isPresent());
      leader = leader();
    }
    return leader.get();
  }

  static long term(TestNode node) {
    return node.raft().status(PARTITION).term();
  }

  Path data(String id) {
    return folders.getOrDefault(id, folder.resolve(id));
  }

  @Override
  public void close() throws IOException {
    alive.clear();
    endFaults();
    links.close();
    cluster.close();
    closing.close();
    steps.close();
  }
}
