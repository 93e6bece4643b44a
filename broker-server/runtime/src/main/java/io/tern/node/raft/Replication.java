package io.tern.node.raft;

import io.tern.disk.MessageReader;
import io.tern.node.raft.checkpoints.PinnedCheckpoint;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import java.util.concurrent.CompletableFuture;

/**
 * All that the runtime of partitions knows of Raft. {@link RaftNode} implements it with Ratis, and
 * {@link TermListener} is the way back.
 */
public interface Replication {

  /** Puts an entry into the log; ends when it is applied here, or with a {@link RaftFailure}. */
  CompletableFuture<AppliedEntry> submit(PartitionId partition, EncodedEntry entry);

  /** The rows of this node's replica; asked anew for each read, as stores are replaced. */
  MessageReader reader(PartitionId partition);

  /** Where this node's replica stands, and who leads. */
  ReplicaStatus status(PartitionId partition);

  /** The partition's members, as a replica keeps them. */
  Bytes members(PartitionId partition);

  /** Has a checkpoint taken now. */
  CompletableFuture<Void> takeCheckpoint(PartitionId partition);

  /** The newest checkpoint, kept from deletion until it is closed. */
  PinnedCheckpoint pinCheckpoint(PartitionId partition);
}
