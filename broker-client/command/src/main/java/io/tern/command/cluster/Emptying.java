package io.tern.command.cluster;

import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.command.values.CommandLimits;
import io.tern.proto.cluster.DescribeClusterRequest;
import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.proto.cluster.Node;
import io.tern.proto.cluster.Partition;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import io.tern.support.rpc.RpcLimits;
import io.tern.support.rpc.Session;

/**
 * Waits until a node holds no replicas any more, and shows how far it is. For {@link RemoveNode}.
 */
final class Emptying {
  private final Session session;
  private final String node;

  /** Questions since replicas were last seen to move. */
  private int still;

  Emptying(Session session, String node) {
    this.session = session;
    this.node = node;
  }

  void await(Console console) {
    ProgressBar progress = ProgressBar.on(console);
    try {
      int total = 0;
      while (true) {
        DescribeClusterResult cluster =
            session.cluster().describeCluster(DescribeClusterRequest.getDefaultInstance());
        int left = left(cluster);
        total = Math.max(total, left);
        progress.show("replicas moved:", total - left, total);
        if (left == 0) {
          return;
        }
        requireMoves(cluster, left);
        pause("removal");
      }
    } finally {
      progress.end();
    }
  }

  /** Replicas that are there, and one for each that is being taken away. */
  private int left(DescribeClusterResult cluster) {
    int held =
        cluster.getNodesList().stream()
            .filter(each -> each.getId().equals(node))
            .mapToInt(Node::getReplicas)
            .sum();
    long ending =
        cluster.getPartitionsList().stream()
            .filter(partition -> partition.getMove().getRemoving().equals(node))
            .filter(partition ->
                partition.getReplicasList().stream()
                    .noneMatch(replica -> replica.getNodeId().equals(node)))
            .count();
    return held + (int) ending;
  }

  private void requireMoves(DescribeClusterResult cluster, int left) {
    boolean moving = cluster.getPartitionsList().stream().anyMatch(Partition::hasMove);
    still = moving ? 0 : still + 1;
    if (still >= CommandLimits.STILL_QUESTIONS) {
      throw CommandFailure.refused(
          "no progress: %d replicas stay on \"%s\" until another node can accept them"
              .formatted(left, node));
    }
  }

  /** Between two questions about that work of the cluster. */
  static void pause(String work) {
    try {
      Thread.sleep(RpcLimits.PROGRESS_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(
          Exit.FAILED, "interrupted; the " + work + " continues in the cluster", e);
    }
  }
}
