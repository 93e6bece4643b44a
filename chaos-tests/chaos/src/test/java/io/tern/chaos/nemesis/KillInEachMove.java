package io.tern.chaos.nemesis;

import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.nemesis.ReplicaMoves.Move;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * In each move of a replica, kill -9 of the node that gets it or of the one that loses it. The node
 * is started again at once; the next one dies only when all are ready, for two of three are no
 * majority.
 */
final class KillInEachMove implements MoveTrouble {
  private final ContainerCluster cluster;
  private final Random chance;
  private final Set<Move> hit = new HashSet<>();

  KillInEachMove(ContainerCluster cluster, Random chance) {
    this.cluster = cluster;
    this.chance = chance;
  }

  @Override
  public void look(Set<Move> moves) {
    for (Move move : moves) {
      List<ContainerNode> takePart =
          cluster.nodes().stream().filter(node -> move.concerns(node.nodeId())).toList();
      if (!hit.contains(move)
          && !takePart.isEmpty()
          && cluster.nodes().stream().allMatch(ContainerNode::isReady)) {
        hit.add(move);
        ContainerNode node = Chance.of(takePart, chance);
        node.kill();
        node.start();
        return;
      }
    }
  }

  @Override
  public String told() {
    return "kill -9 in " + hit.size() + " of them";
  }
}
