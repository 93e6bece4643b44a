package io.tern.node.cluster;

import io.tern.node.catalogue.KnownCluster;
import io.tern.node.peers.PeerClient;
import io.tern.proto.peer.KnownPeer;
import io.tern.state.catalogue.NodeDefinition;
import io.tern.state.catalogue.NodeState;
import io.tern.state.catalogue.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Keeps the addresses of other nodes: from the catalogue, and while that is not there or too old,
 * from the nodes that are known already. The node calls {@link #look} about once a second.
 */
public final class PeerAddresses {
  private final KnownPeer self;
  private final String node;
  private final String disk;
  private final Supplier<KnownCluster> cluster;
  private final Supplier<Set<String>> leaders;
  private final PeerClient peers;

  /**
   * @param node the name of this node
   * @param leaders the peers that lead partitions as far as this node's replicas know
   */
  public PeerAddresses(
      KnownPeer self,
      String node,
      String disk,
      Supplier<KnownCluster> cluster,
      Supplier<Set<String>> leaders,
      PeerClient peers) {
    this.self = self;
    this.node = node;
    this.disk = disk;
    this.cluster = cluster;
    this.leaders = leaders;
    this.peers = peers;
  }

  /** Learns what there is to learn; never waits. */
  public void look() {
    Collection<NodeDefinition> nodes = cluster.get().membership().nodes();
    for (NodeDefinition known : nodes) {
      String peer = known.peer().text();
      // One that was removed is still asked, and led, while it is being emptied.
      if (known.state() == NodeState.LOST) {
        peers.forget(peer);
      } else {
        know(peer, known.addresses().peer());
      }
    }
    if (nodes.isEmpty() || !leaders.get().stream().allMatch(this::isKnown)) {
      List.copyOf(peers.known()).forEach(this::ask);
    }
  }

  /** The other nodes as far as they are known, without those that have left. */
  public Set<String> present() {
    KnownCluster known = cluster.get();
    return peers.known().stream()
        .filter(peer -> !known.hasLeft(new PeerId(peer)))
        .collect(Collectors.toSet());
  }

  private boolean isKnown(String peer) {
    return peer.equals(self.getPeer()) || peers.known().contains(peer);
  }

  private void know(String peer, String address) {
    if (!peer.equals(self.getPeer())) {
      peers.know(peer, address);
    }
  }

  private void ask(String peer) {
    var _ =
        peers
            .greet(peer, node, disk)
            .thenAccept(answer ->
                answer
                    .getPeersList()
                    .forEach(known -> know(known.getPeer(), known.getPeerAddress())))
            // The next look asks again.
            .exceptionally(_ -> null);
  }

  /** What this node tells others: itself, and all that it knows. */
  public List<KnownPeer> known(Predicate<PeerId> answers) {
    List<KnownPeer> all = new ArrayList<>();
    all.add(self);
    for (NodeDefinition known : cluster.get().membership().nodes()) {
      if (known.state() != NodeState.LOST && !known.peer().text().equals(self.getPeer())) {
        all.add(
            KnownPeer.newBuilder()
                .setPeer(known.peer().text())
                .setPeerAddress(known.addresses().peer())
                .setRaftAddress(known.addresses().raft())
                .setAnswers(answers.test(known.peer()))
                .build());
      }
    }
    return all;
  }
}
