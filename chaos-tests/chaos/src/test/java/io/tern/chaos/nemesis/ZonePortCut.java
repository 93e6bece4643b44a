package io.tern.chaos.nemesis;

import io.tern.chaos.container.Capability;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.container.Links;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * A firewall closes the peer port of a leader's zone to the other zones. The nodes in it still
 * reach each other, and can still call everyone.
 */
final class ZonePortCut implements Nemesis {
  @Override
  public String name() {
    return "zone-port-cut";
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
    String zone = cluster.leader().zone();
    List<ContainerNode> closed =
        cluster.nodes().stream().filter(node -> node.zone().equals(zone)).toList();
    for (ContainerNode caller : cluster.nodes()) {
      if (!closed.contains(caller)) {
        closed.forEach(node -> links.cutPort(caller, node, Links.PEER_PORT));
      }
    }
    return Fault.at(closed, "the peer port of " + zone + " cannot be called", links::heal);
  }
}
