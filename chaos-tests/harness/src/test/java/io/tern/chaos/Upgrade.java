package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import io.tern.client.TernClient;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.cluster.DescribeClusterRequest;
import io.tern.setup.Release;
import io.tern.state.FeatureLevel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Switches the nodes of a cluster between a release and the current build. */
public final class Upgrade {
  private final Release release;
  private final ClusterClients clients;
  private final Map<NodeProcess, List<String>> newLines = new HashMap<>();

  public Upgrade(Release release) {
    this(release, ClusterClients.PLAIN);
  }

  private Upgrade(Release release, ClusterClients clients) {
    this.release = release;
    this.clients = clients;
  }

  /** For a cluster that requires authentication, and has the key "test". */
  public static Upgrade ofClosedCluster(Release release) {
    return new Upgrade(release, new ClusterClients(ClusterClients.PLAIN.key(), null));
  }

  /** Starts a new cluster of the release, and waits until it has that release's level. */
  public TernCluster startOld(ClusterSpec spec) {
    TernCluster cluster = TernCluster.startAfter(spec, all -> all.nodes().forEach(this::useOld));
    await("the cluster has the level of its release")
        .atMost(Duration.ofMinutes(2))
        .until(() -> level(cluster) == release.level());
    return cluster;
  }

  /** Stops all nodes, and starts them with the current build and these additional options. */
  public void allAtOnce(TernCluster cluster, String... options) {
    for (NodeProcess node : cluster.nodes()) {
      if (node.isAlive()) {
        var _ = node.stop();
      }
      useNew(node, options);
    }
    cluster.nodes().forEach(NodeProcess::start);
    cluster.nodes().forEach(NodeProcess::awaitReady);
    await("the cluster has the newest level")
        .atMost(Duration.ofMinutes(2))
        .until(() -> level(cluster) == FeatureLevel.newest());
  }

  public void useOld(NodeProcess node) {
    node.reconfigure(line -> release.insteadOfTheBuild(newLines.computeIfAbsent(node, _ -> line)));
  }

  public void useNew(NodeProcess node, String... options) {
    node.reconfigure(line ->
        Stream.concat(newLines.getOrDefault(node, line).stream(), Stream.of(options)).toList());
  }

  public int level(TernCluster cluster) {
    try (TernClient client = clients.tern(cluster.grpcTargets())) {
      return client
          .call(ClusterGrpc.getDescribeClusterMethod(), DescribeClusterRequest.getDefaultInstance())
          .getLogic();
    }
  }

  /** Starts a node that must refuse to run, and returns what it has printed in this start. */
  public static String refusalOf(NodeProcess node) {
    int earlier = printedBy(node).length();
    node.start();
    assertThat(node.awaitEnd()).as("the exit status").isIn(1, 70);
    return printedBy(node).substring(earlier);
  }

  private static String printedBy(NodeProcess node) {
    return contentOf(node.log().toFile(), StandardCharsets.ISO_8859_1);
  }
}
