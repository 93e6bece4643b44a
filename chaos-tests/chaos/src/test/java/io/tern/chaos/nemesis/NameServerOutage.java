package io.tern.chaos.nemesis;

import io.tern.chaos.container.Capability;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.container.NameServer;
import java.util.Random;
import java.util.Set;

/**
 * The name server fails. Leaders then change, which makes nodes look up their peers, and a node is
 * killed, so that the majority needs every remaining connection.
 */
final class NameServerOutage implements Nemesis {
  /** Longer than an election timeout, and than a node caches an address. */
  private static final int PAUSE_MILLIS = 3_000;

  /** The C library gives up on a silent server after ten seconds. */
  private static final int LOOKUP_MILLIS = 11_000;

  private final String name;
  private final NameServer.Mode mode;

  NameServerOutage(String name, NameServer.Mode mode) {
    this.name = name;
    this.mode = mode;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Set<Capability> needs() {
    return Set.of(Capability.ADDRESSES);
  }

  @Override
  public Plane plane() {
    // A node that another fault restarts could not find its peers.
    return Plane.ALONE;
  }

  @Override
  public Fault inject(ContainerCluster cluster, Random chance) {
    cluster.nameServer().switchTo(mode);
    ContainerNode leader = cluster.leader();
    leader.pause();
    Fault.hold(PAUSE_MILLIS);
    leader.unpause();
    Fault.hold(LOOKUP_MILLIS);
    ContainerNode killed = Chance.node(cluster, chance);
    killed.kill();
    return Fault.at(
        killed,
        "killed without DNS, after a pause of the leader " + leader.nodeId(),
        () -> {
          cluster.nameServer().switchTo(NameServer.Mode.ANSWERS);
          killed.start();
        });
  }
}
