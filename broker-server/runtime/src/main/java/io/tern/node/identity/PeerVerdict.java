package io.tern.node.identity;

import io.tern.proto.peer.ClusterIdentity;
import io.tern.proto.peer.PeerIdentity;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether two nodes may work together, from what each states. Each method returns the
 * reason for a refusal, worded for the logs of both. What a node does not know yet is never a
 * reason.
 */
public final class PeerVerdict {
  private PeerVerdict() {}

  /** Whether these are certainly two clusters. */
  public static boolean differ(ClusterIdentity one, ClusterIdentity other) {
    return !one.getOrigin().equals(other.getOrigin()) || conflict(one.getId(), other.getId());
  }

  /** Compares clusters and disks. */
  static Optional<String> ofCluster(PeerIdentity self, PeerIdentity other) {
    if (other.getPeer().isEmpty()) {
      return Optional.empty();
    }
    if (differ(self.getCluster(), other.getCluster())) {
      return Optional.of(
          "%s and %s belong to different clusters. ".formatted(text(other), text(self))
              + "Stop the node that is in the wrong one, or empty its data directory");
    }
    if (!self.getCluster().getId().isEmpty() && !other.getCluster().getId().isEmpty()) {
      return Optional.empty();
    }
    // Until both have the ID, only the disks tell two restores of one backup apart.
    return ofDisk(self, other).or(() -> ofDisk(other, self));
  }

  private static Optional<String> ofDisk(PeerIdentity witness, PeerIdentity peer) {
    String known = witness.getKnownDisksOrDefault(peer.getPeer(), "");
    return conflict(known, peer.getDisk())
        ? Optional.of(
            "%s has the disk %s, but %s knows it with the disk %s"
                    .formatted(peer.getPeer(), peer.getDisk(), witness.getPeer(), known)
                + ", so they belong to different clusters. Stop the node that is in the wrong one,"
                + " or empty its data directory")
        : Optional.empty();
  }

  /**
   * Refuses a caller that would not get this node's calls: it has moved, or runs on a copy.
   *
   * @param expected the Raft addresses by which this node knows the caller's name
   */
  static Optional<String> ofAddress(PeerIdentity self, PeerIdentity caller, List<String> expected) {
    return expected.isEmpty() || expected.contains(caller.getRaftAddress())
        ? Optional.empty()
        : Optional.of(
            "%s runs at %s, but %s knows it at %s. "
                    .formatted(
                        caller.getPeer(),
                        caller.getRaftAddress(),
                        self.getPeer(),
                        expected.getFirst())
                + "Stop it if it runs on a copy of the data directory. Otherwise give it its old"
                + " address, or empty its data directory");
  }

  /**
   * Refuses a call that has reached another node than the one it was meant for. The same node with
   * another disk is not refused here, because a member list cannot name its new peer.
   */
  static Optional<String> ofCallee(PeerIdentity caller, String callee, PeerIdentity reached) {
    String peer = reached.getPeer();
    String disk = "-" + reached.getDisk();
    String node = peer.endsWith(disk) ? peer.substring(0, peer.length() - disk.length()) : peer;
    boolean isSameNode =
        callee.equals(node)
            || (callee.startsWith(node + "-") && callee.length() == node.length() + disk.length());
    return caller.getPeer().isEmpty() || callee.isEmpty() || peer.isEmpty() || isSameNode
        ? Optional.empty()
        : Optional.of(
            "%s has called %s, but reached %s at its address. It resolves the name again"
                .formatted(caller.getPeer(), callee, peer));
  }

  private static boolean conflict(String one, String other) {
    return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
  }

  private static String text(PeerIdentity node) {
    ClusterIdentity cluster = node.getCluster();
    return "%s at %s (%s%s)"
        .formatted(
            node.getPeer(),
            node.getRaftAddress(),
            cluster.getId().isEmpty() ? "no cluster ID yet" : "cluster " + cluster.getId(),
            cluster.getOrigin().isEmpty() ? "" : ", restored from " + cluster.getOrigin());
  }
}
