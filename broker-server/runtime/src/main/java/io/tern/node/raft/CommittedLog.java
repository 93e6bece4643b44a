package io.tern.node.raft;

import com.google.protobuf.UnsafeByteOperations;
import io.tern.proto.cluster.LogBatch;
import io.tern.proto.cluster.LogSlot;
import io.tern.state.PartitionId;
import io.tern.state.limits.LogFeedLimits;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * The committed entries of this node's replicas, for readers outside the cluster. Reading blocks,
 * and takes no lock that an append or the apply thread waits for longer than for a lookup.
 */
public final class CommittedLog {
  /** More than an entry takes in a batch besides its data. */
  private static final int SLOT_BYTES = 24;

  private final RaftNode node;

  /**
   * @param readers gives the next index that each reader needs of a partition; the logs are
   *     retained from there as for a replica that is catching up
   */
  public CommittedLog(RaftNode node, Function<PartitionId, List<Long>> readers) {
    this.node = node;
    node.caretaker.retention.retainFor(readers);
  }

  /** Where the replica stands. Throws {@link RaftFailure} if this node has no sound one. */
  public ReplicaStatus status(PartitionId partition) {
    if (node.isHealing(partition) || !node.isOpen(partition)) {
      throw notOpen(partition);
    }
    return node.status(partition);
  }

  /** Ends when the replica knows of all entries that were committed before the call. */
  public CompletableFuture<Void> barrier(PartitionId partition) {
    return node.barrier(partition);
  }

  /**
   * The first batch of a range of applied entries. Empty if the log no longer has the first one.
   */
  public Optional<LogBatch.Builder> read(PartitionId partition, long first, long last)
      throws IOException {
    RaftLog log = node.division(partition).orElseThrow(() -> notOpen(partition)).getRaftLog();
    LogBatch.Builder batch =
        LogBatch.newBuilder().setPartition(partition.number()).setFirstIndex(first);
    long bytes = 0;
    for (long index = first; index <= last; index++) {
      LogEntryProto entry = log.get(index);
      if (entry == null) {
        return index == first ? Optional.empty() : Optional.of(batch);
      }
      bytes += SLOT_BYTES + entry.getStateMachineLogEntry().getLogData().size();
      if (bytes > LogFeedLimits.BATCH_BYTES && index > first) {
        break;
      }
      batch.addEntries(slot(entry));
    }
    return Optional.of(batch);
  }

  /** Raft's own entries have no data. */
  public static LogSlot slot(LogEntryProto entry) {
    byte[] data = entry.getStateMachineLogEntry().getLogData().toByteArray();
    return LogSlot.newBuilder()
        .setTerm(entry.getTerm())
        .setData(UnsafeByteOperations.unsafeWrap(data))
        .build();
  }

  private static RaftFailure notOpen(PartitionId partition) {
    return RaftFailure.unavailable("Partition " + partition.number() + " is not open on this node");
  }
}
