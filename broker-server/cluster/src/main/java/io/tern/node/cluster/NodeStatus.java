package io.tern.node.cluster;

import io.tern.node.raft.ReplicaStatus;
import io.tern.state.placement.NodeCapacity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's answer to the controller's question about its replicas.
 *
 * @param capacity null from a node of version 0.3.0 or older
 */
public record NodeStatus(
    List<ReplicaStatus> replicas, @Nullable NodeCapacity capacity, Cores cores) {

  public NodeStatus(List<ReplicaStatus> replicas, @Nullable NodeCapacity capacity) {
    this(replicas, capacity, Cores.UNKNOWN);
  }
}
