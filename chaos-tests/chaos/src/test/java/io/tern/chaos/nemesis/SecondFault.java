package io.tern.chaos.nemesis;

import io.tern.chaos.container.Capability;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.container.Links;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * The catalogue's leader is cut off for a moment. Soon afterwards it is cut off again, or another
 * node is killed, so that the majority needs the one that has just returned.
 */
final class SecondFault implements Nemesis {
  private static final int CATALOGUE = 0;

  private final boolean kills;

  SecondFault(boolean kills) {
    this.kills = kills;
  }

  @Override
  public String name() {
    return kills ? "partition-then-kill" : "partition-twice";
  }

  @Override
  public Set<Capability> needs() {
    return Set.of(Capability.LINKS);
  }

  @Override
  public Plane plane() {
    return kills ? Plane.ALONE : Plane.LINKS;
  }

  @Override
  public Fault inject(ContainerCluster cluster, Random chance) {
    Links links = cluster.links();
    ContainerNode node =
        cluster.nodes().stream()
            .filter(each -> each.led().contains(CATALOGUE))
            .findFirst()
            .orElseGet(cluster::leader);
    List<ContainerNode> others = Chance.others(cluster, node);
    // A leader may or may not survive this.
    int cutMillis = chance.nextInt(500, 1_200);
    // TCP needs up to a second to send again.
    int calmMillis = chance.nextInt(1_000, 1_500);
    others.forEach(other -> links.cutBoth(node, other));
    Fault.hold(cutMillis);
    links.heal();
    Fault.hold(calmMillis);
    String when =
        " %d ms after %s was alone for %d ms".formatted(calmMillis, node.nodeId(), cutMillis);
    if (kills) {
      ContainerNode second = Chance.otherTarget(cluster, node, chance);
      second.kill();
      return Fault.at(second, "killed" + when, second::start);
    }
    others.forEach(other -> links.cutBoth(node, other));
    return Fault.at(node, "alone again" + when, links::heal);
  }
}
