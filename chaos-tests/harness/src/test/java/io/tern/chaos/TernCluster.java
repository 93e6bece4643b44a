package io.tern.chaos;

import static org.awaitility.Awaitility.await;

import io.tern.proto.messaging.LocateResult;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tern servers on loopback, spread over three zones; more may join later. Every suite starts its
 * servers here. Logs stay under target/clusters; data is removed when the cluster closes.
 */
public final class TernCluster implements AutoCloseable {
  private static final int PORTS_PER_NODE = 5;

  private static final int ZONES = 3;

  private static final Duration LED_WITHIN = Duration.ofSeconds(90);

  private final List<NodeProcess> nodes;
  private final Path folder;
  private final ClusterSpec spec;

  private TernCluster(List<NodeProcess> nodes, Path folder, ClusterSpec spec) {
    this.nodes = new CopyOnWriteArrayList<>(nodes);
    this.folder = folder;
    this.spec = spec;
  }

  /** Starts all nodes and waits until each is ready. */
  public static TernCluster start(ClusterSpec spec) {
    return start(spec, (_, _) -> {});
  }

  /** Fills the data folder of a node before its first start. */
  @FunctionalInterface
  public interface FirstData {
    void fill(String nodeId, Path data);
  }

  /** The same, with data that comes from elsewhere. */
  public static TernCluster start(ClusterSpec spec, FirstData first) {
    return startAfter(
        spec,
        cluster ->
            cluster.nodes.forEach(
                node -> first.fill(node.address().nodeId(), cluster.dataOf(node))));
  }

  /** The same, after something was done with nodes that have not run yet. */
  public static TernCluster startAfter(ClusterSpec spec, Consumer<TernCluster> preparation) {
    TernCluster cluster = prepare(spec);
    preparation.accept(cluster);
    try {
      cluster.startAll();
    } catch (RuntimeException e) {
      cluster.endAll();
      throw e;
    }
    return cluster;
  }

  /**
   * One cluster at a time, whichever process tests it: a start takes all processors, and who gets
   * none elects nobody.
   */
  private void startAll() {
    synchronized (TernCluster.class) {
      try (Turn _ = Turn.await(folder.resolveSibling("start.lock"))) {
        nodes.forEach(NodeProcess::start);
        nodes.forEach(NodeProcess::awaitReady);
      }
    }
  }

  public List<NodeProcess> nodes() {
    return nodes;
  }

  public NodeProcess node(int index) {
    return nodes.get(index);
  }

  public List<URI> endpoints() {
    return nodes.stream().map(node -> node.address().endpoint()).toList();
  }

  /** Where the nodes serve clients over gRPC. */
  public List<String> grpcTargets() {
    return nodes.stream().map(node -> node.address().grpc()).toList();
  }

  /** Asks where a queue is, until the answer names its leader. */
  public NodeProcess leader(Supplier<LocateResult> locate) {
    String leader =
        await().atMost(LED_WITHIN).until(() -> locate.get().getNodeId(), id -> !id.isEmpty());
    return nodes.stream()
        .filter(node -> node.address().nodeId().equals(leader))
        .findFirst()
        .orElseThrow();
  }

  /** Starts one more node, which knows the first ones; returns before it is ready. */
  public NodeProcess join() {
    return join(members(nodes.size() + 1, 1).getFirst());
  }

  /** The same in that zone. */
  public NodeProcess join(String zone) {
    return join(members(nodes.size() + 1, 1).getFirst().in(zone));
  }

  private NodeProcess join(NodeAddress newcomer) {
    List<NodeAddress> known = new ArrayList<>();
    for (NodeProcess node : nodes.subList(0, spec.nodeCount())) {
      known.add(node.address());
    }
    known.add(newcomer);
    NodeProcess node = process(newcomer, known, folder, spec);
    nodes.add(node);
    node.start();
    return node;
  }

  /** Drops a node that has never become a member, with its data. */
  public void forget(NodeProcess node) {
    node.end();
    nodes.remove(node);
    FileTrees.delete(dataOf(node));
  }

  /** Where a node keeps its data. */
  public Path dataOf(NodeProcess node) {
    return dataIn(folder, node.address());
  }

  @Override
  public void close() {
    endAll();
    for (NodeProcess node : nodes) {
      FileTrees.delete(dataOf(node));
    }
  }

  /** Nodes that have not run yet. */
  public static TernCluster prepare(ClusterSpec spec) {
    List<NodeAddress> members = members(1, spec.nodeCount());
    Path folder = newFolder(spec.name());
    TernCluster cluster =
        new TernCluster(
            members.stream().map(member -> process(member, members, folder, spec)).toList(),
            folder,
            spec);
    // A test run that is interrupted must not leave servers behind.
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::endAll));
    return cluster;
  }

  private static NodeProcess process(
      NodeAddress address, List<NodeAddress> members, Path folder, ClusterSpec spec) {
    HttpClient http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2))
            .build();
    List<String> flags = new ArrayList<>(spec.extraFlags());
    if (!spec.generatesSigningKey()) {
      flags.addAll(SigningFiles.options());
    }
    List<String> line =
        ServerCommand.fromBuild().line(address, members, dataIn(folder, address), flags);
    return new NodeProcess(address, line, folder.resolve(address.nodeId() + ".log"), http);
  }

  private static List<NodeAddress> members(int firstNumber, int count) {
    List<Integer> ports = FreePorts.find(count * PORTS_PER_NODE);
    List<NodeAddress> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int first = i * PORTS_PER_NODE;
      int number = firstNumber + i;
      members.add(
          new NodeAddress(
              "n" + number,
              "zone-" + (char) ('a' + (number - 1) % ZONES),
              "127.0.0.1",
              ports.get(first),
              ports.get(first + 1),
              ports.get(first + 2),
              ports.get(first + 3),
              ports.get(first + 4)));
    }
    return members;
  }

  private static Path dataIn(Path folder, NodeAddress address) {
    return folder.resolve(address.nodeId()).resolve("data");
  }

  private static Path newFolder(String name) {
    try {
      Path clusters = Files.createDirectories(Checkout.tests("target", "clusters"));
      return Files.createTempDirectory(clusters, name + "-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void endAll() {
    nodes.parallelStream().forEach(NodeProcess::end);
  }
}
