package io.tern.chaos.nemesis;

import io.tern.chaos.container.Capability;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.container.Links;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * A firewall drops connections to some ports, into or out of the node that leads most. Unlike a
 * one-way cut of all packets, which stalls every TCP connection, it leaves the others working.
 */
final class PortCut implements Nemesis {
  private enum Direction {
    INCOMING,
    OUTGOING,
    BOTH
  }

  private final String name;
  private final List<Integer> ports;

  PortCut(String name, List<Integer> ports) {
    this.name = name;
    this.ports = ports;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Set<Capability> needs() {
    return Set.of(Capability.LINKS);
  }

  @Override
  public Plane plane() {
    return Plane.LINKS;
  }

  @Override
  public Fault inject(ContainerCluster cluster, Random chance) {
    Links links = cluster.links();
    ContainerNode node = cluster.leader();
    String led = "; it led partitions " + node.led();
    // Both ports in both directions would be an ordinary partition.
    Direction direction =
        Chance.of(
            ports.size() == 1
                ? List.of(Direction.values())
                : List.of(Direction.INCOMING, Direction.OUTGOING),
            chance);
    for (ContainerNode other : Chance.others(cluster, node)) {
      for (int port : ports) {
        if (direction != Direction.OUTGOING) {
          links.cutPort(other, node, port);
        }
        if (direction != Direction.INCOMING) {
          links.cutPort(node, other, port);
        }
      }
    }
    return Fault.at(node, "ports " + ports + ", direction " + direction + led, links::heal);
  }
}
