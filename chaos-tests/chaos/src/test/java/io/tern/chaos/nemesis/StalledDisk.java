package io.tern.chaos.nemesis;

import io.tern.chaos.container.Capability;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import java.util.Random;
import java.util.Set;

/** The disk of the node that leads most hangs, or takes about two seconds for each fsync. */
final class StalledDisk implements Nemesis {
  /** ext4 flushes twice for an fsync that commits its journal. */
  private static final int SLOW_FLUSH_MILLIS = 1_000;

  private final boolean hangs;

  StalledDisk(boolean hangs) {
    this.hangs = hangs;
  }

  @Override
  public String name() {
    return hangs ? "hung-disk" : "very-slow-disk";
  }

  @Override
  public Set<Capability> needs() {
    return Set.of(Capability.DISKS);
  }

  @Override
  public Plane plane() {
    // No other fault could kill a process that waits for a hung disk.
    return hangs ? Plane.ALONE : Plane.FLUSHES;
  }

  @Override
  public Fault inject(ContainerCluster cluster, Random chance) {
    ContainerNode node = cluster.leader();
    if (!hangs) {
      node.disk().slow(SLOW_FLUSH_MILLIS);
      return Fault.at(node, "each flush " + SLOW_FLUSH_MILLIS + " ms", node.disk()::heal);
    }
    node.disk().hang();
    return Fault.at(
        node,
        "no fsync returns",
        () -> {
          node.disk().heal();
          // A node exits if it stays stuck for long.
          node.start();
        });
  }
}
