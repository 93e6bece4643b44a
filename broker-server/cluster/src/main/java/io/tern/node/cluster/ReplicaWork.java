package io.tern.node.cluster;

import io.tern.node.raft.ReplicaStatus;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.PeerId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What the controller has done to replicas, wherever they are. Each piece of work may be asked for
 * again, by this or another controller, and then ends well if it was done. Futures fail with a
 * {@link io.tern.node.raft.RaftFailure} when a node does not answer or is not up to it; the
 * controller plans anew.
 */
public interface ReplicaWork {

  /** Makes the group of a new partition on all these nodes; ends when each of them has it. */
  CompletableFuture<Void> create(PartitionId partition, List<PeerId> members);

  /**
   * Makes an empty replica on the node and lets it become a member; ends when it has caught up.
   *
   * @param voters the members that there are to be then, the new one too
   */
  CompletableFuture<Void> add(PartitionId partition, PeerId added, List<PeerId> voters);

  /**
   * Ends the membership of a replica; the leader is moved away from it first.
   *
   * @param voters the members that there are to be then
   */
  CompletableFuture<Void> remove(PartitionId partition, PeerId removed, List<PeerId> voters);

  /** Deletes what a former member still holds of the partition. */
  CompletableFuture<Void> clean(PartitionId partition, PeerId former);

  /** The partition's leader hands over to that replica. */
  CompletableFuture<Void> transfer(PartitionId partition, PeerId leader, PeerId successor);

  /** A node's replicas and its room for more; fails when the node does not answer. */
  CompletableFuture<NodeStatus> status(PeerId node);

  /** Only the replicas of {@link #status}. */
  default CompletableFuture<List<ReplicaStatus>> standing(PeerId node) {
    return status(node).thenApply(NodeStatus::replicas);
  }
}
