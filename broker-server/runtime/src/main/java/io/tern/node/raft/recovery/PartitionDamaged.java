package io.tern.node.raft.recovery;

import io.tern.state.PartitionId;

/**
 * A replica's files are damaged, and there are no others to heal it from. Thrown by {@code
 * RaftNode.start}; the node then does not start.
 */
public final class PartitionDamaged extends RuntimeException {
  private static final long serialVersionUID = 1;

  public PartitionDamaged(PartitionId partition, String what, RuntimeException cause) {
    super(
        "Partition "
            + partition.number()
            + " is damaged: "
            + what
            + ". Acknowledged entries may be lost, and there is no other replica to rebuild"
            + " from, so this node does not start and keeps all files. Restore the data"
            + " directory from a backup.",
        cause);
  }
}
