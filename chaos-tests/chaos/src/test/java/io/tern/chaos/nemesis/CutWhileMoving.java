package io.tern.chaos.nemesis;

import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.nemesis.ReplicaMoves.Move;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** From the first move on, and for a while, one node does not see the others. */
final class CutWhileMoving implements MoveTrouble {
  /** Long enough for some moves to go on without it, and for others to wait for it. */
  private static final long LASTS_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final ContainerCluster cluster;
  private final Random chance;
  private @Nullable ContainerNode alone;
  private long sinceNanos;
  private boolean over;

  CutWhileMoving(ContainerCluster cluster, Random chance) {
    this.cluster = cluster;
    this.chance = chance;
  }

  @Override
  public void look(Set<Move> moves) {
    if (alone == null && !moves.isEmpty()) {
      ContainerNode node = Chance.node(cluster, chance);
      Chance.others(cluster, node).forEach(other -> cluster.links().cutBoth(node, other));
      alone = node;
      sinceNanos = System.nanoTime();
    } else if (!over && alone != null && System.nanoTime() - sinceNanos > LASTS_NANOS) {
      end();
    }
  }

  @Override
  public void end() {
    cluster.links().heal();
    over = true;
  }

  @Override
  public String told() {
    return alone == null ? "" : alone.nodeId() + " was alone for a while";
  }
}
