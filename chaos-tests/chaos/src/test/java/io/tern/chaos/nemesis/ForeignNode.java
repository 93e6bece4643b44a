package io.tern.chaos.nemesis;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.Concurrently;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * A node of an earlier cluster, with the same names, addresses and keys, starts in a member's
 * place. The run fails if it becomes ready or takes part in replication.
 */
final class ForeignNode implements Nemesis {
  private static final String FOREIGN = "foreign";
  private static final String OWN = "own";
  private static final Duration STARTS_WITHIN = Duration.ofMinutes(2);
  private static final Pattern HAS_A_ROLE = Pattern.compile("follower|candidate");
  private static final Pattern KNOWS_A_LEADER = Pattern.compile("\"leader\"\\s*:\\s*\"\\w");

  @Override
  public String name() {
    return "foreign-node";
  }

  @Override
  public Plane plane() {
    return Plane.ALONE;
  }

  /** Keeps the data of the cluster that has just formed, and forms another. */
  @Override
  public void prepare(ContainerCluster cluster) {
    Concurrently.forEach(cluster.nodes(), ContainerNode::kill);
    cluster.nodes().forEach(node -> rename(node.data(), node.data().resolveSibling(FOREIGN)));
    Concurrently.forEach(cluster.nodes(), ContainerNode::start);
    cluster.awaitReady();
    cluster.secrets().createUser(cluster.grpcTargets().values());
  }

  @Override
  public Fault inject(ContainerCluster cluster, Random chance) {
    ContainerNode node = Chance.node(cluster, chance);
    restart(node, OWN, FOREIGN);
    await("the foreign node opens its replicas or exits")
        .atMost(STARTS_WITHIN)
        .pollInterval(Duration.ofMillis(250))
        .until(() ->
            !node.isRunning() || HAS_A_ROLE.matcher(replicas(node)).find() || isAccepted(node));
    return Fault.at(
        node,
        "runs on the data of another cluster",
        () -> {
          boolean accepted = isAccepted(node);
          restart(node, FOREIGN, OWN);
          if (accepted) {
            throw new IllegalStateException(
                "a node of another cluster was accepted as " + node.nodeId());
          }
        });
  }

  private static boolean isAccepted(ContainerNode node) {
    return node.isReady() || KNOWS_A_LEADER.matcher(replicas(node)).find();
  }

  private static String replicas(ContainerNode node) {
    try {
      return node.get("/replicas").body();
    } catch (UncheckedIOException notListening) {
      return "";
    }
  }

  private static void restart(ContainerNode node, String keptAs, String takenFrom) {
    node.kill();
    rename(node.data(), node.data().resolveSibling(keptAs));
    rename(node.data().resolveSibling(takenFrom), node.data());
    node.start();
  }

  private static void rename(Path from, Path to) {
    try {
      Files.move(from, to);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
