package io.tern.node.cluster;

import io.tern.node.peers.PeerClient;
import io.tern.proto.peer.ReplicaOrder;
import io.tern.state.catalogue.PeerId;
import java.util.concurrent.CompletableFuture;

/** Brings orders about replicas to the node that they concern, be it this one. */
public final class PeerOrders {
  private final String self;
  private final ReplicaOrders here;
  private final PeerClient peers;

  public PeerOrders(String self, ReplicaOrders here, PeerClient peers) {
    this.self = self;
    this.here = here;
    this.peers = peers;
  }

  /** Ends when the order is carried out there, or with a {@code RaftFailure}. */
  public CompletableFuture<Void> send(PeerId peer, ReplicaOrder order) {
    return peer.text().equals(self)
        ? here.carryOut(order)
        : peers.order(peer.text(), order).thenApply(_ -> null);
  }

  /** Where the replicas of that node stand. */
  public CompletableFuture<NodeStatus> status(PeerId peer) {
    return peer.text().equals(self)
        ? CompletableFuture.completedFuture(here.status())
        : peers.replicas(peer.text()).thenApply(ReplicaOrders::status);
  }
}
