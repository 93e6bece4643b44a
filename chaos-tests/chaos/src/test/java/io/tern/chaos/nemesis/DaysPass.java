package io.tern.chaos.nemesis;

import io.tern.chaos.Concurrently;
import io.tern.chaos.container.Capability;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * All wall clocks are ahead by more than any workload's retention, after an outage or without one.
 */
public final class DaysPass implements Nemesis {
  /** A node rightly rejects the clients' signatures during these faults. */
  public static final List<String> NAMES = List.of("long-outage", "long-clock-jump");

  private static final Duration AHEAD = Duration.ofDays(15);
  private final boolean isOutage;

  DaysPass(boolean isOutage) {
    this.isOutage = isOutage;
  }

  @Override
  public String name() {
    return NAMES.get(isOutage ? 0 : 1);
  }

  @Override
  public Set<Capability> needs() {
    return Set.of(Capability.CLOCKS);
  }

  @Override
  public Plane plane() {
    return isOutage ? Plane.ALONE : Plane.CLOCKS;
  }

  @Override
  public Fault inject(ContainerCluster cluster, Random chance) {
    List<ContainerNode> nodes = cluster.nodes();
    if (isOutage) {
      Concurrently.forEach(nodes, ContainerNode::kill);
    }
    nodes.forEach(node -> node.clock().jump(AHEAD));
    if (isOutage) {
      Concurrently.forEach(nodes, ContainerNode::start);
      cluster.awaitReady();
    }
    return Fault.at(
        nodes, AHEAD.toDays() + " days ahead", () -> nodes.forEach(node -> node.clock().heal()));
  }
}
