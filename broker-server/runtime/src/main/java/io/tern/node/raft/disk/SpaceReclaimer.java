package io.tern.node.raft.disk;

import io.tern.disk.Checkpoints;
import io.tern.disk.DiskFault;
import io.tern.disk.SegmentStore;
import io.tern.disk.StorageFailure;
import io.tern.disk.StoreSpace;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.RoundWorker;
import io.tern.node.raft.log.LogRecovery;
import io.tern.node.raft.replica.Replica;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the disk space of deleted messages and segments in all replicas of this node, leaders and
 * followers alike: compacts the rows away, then replaces the checkpoints that still hold their
 * files, which also shortens the log. The node's timer calls {@link #beginRound}.
 */
public final class SpaceReclaimer {
  private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);

  private final RaftSettings settings;
  private final RaftNode node;
  private final DiskReserve reserve;
  private final Function<PartitionId, CompletableFuture<?>> emptyEntry;

  /** A compaction takes long, so it has its own thread; a round is skipped while one runs. */
  private final Executor worker = RoundWorker.named("space-reclaimer");

  /** Used by the worker alone. */
  private final Map<PartitionId, ReclaimPlan> plans = new HashMap<>();

  /**
   * Starts nothing.
   *
   * @param emptyEntry has the partition's leader, on any node, append an entry without effect
   */
  public SpaceReclaimer(
      RaftSettings settings,
      RaftNode node,
      Function<PartitionId, CompletableFuture<?>> emptyEntry) {
    this.settings = settings;
    this.node = node;
    this.reserve = new DiskReserve(settings.data());
    this.emptyEntry = emptyEntry;
  }

  /** Returns at once. */
  public void beginRound() {
    worker.execute(this::round);
  }

  private void round() {
    try {
      reserve.keepBallast();
    } catch (IOException failure) {
      LOG.warn(
          "The ballast file, which reserves disk space, could not be written: {}",
          failure.toString());
    }
    Set<PartitionId> partitions = node.partitions();
    plans.keySet().retainAll(partitions);
    for (PartitionId partition : partitions) {
      try {
        if (!node.isHealing(partition) && node.isOpen(partition)) {
          reclaim(partition, plans.computeIfAbsent(partition, _ -> new ReclaimPlan()));
        }
      } catch (RuntimeException failure) {
        // Mostly a replica that is being closed or replaced. The next round tries again.
        LOG.debug("No space of partition {} was freed", partition.number(), failure);
      }
    }
  }

  private void reclaim(PartitionId partition, ReclaimPlan plan) {
    Replica replica = node.replica(partition);
    StoreSpace space = replica.reader().space();
    Checkpoints checkpoints =
        new Checkpoints(settings.partitionFolder(partition.number()).resolve("checkpoints"));
    SegmentStore segments = replica.reader().segments();
    long fileBytes = space.fileBytes();
    plan.beginRound(
        fileBytes, space.takeWrittenBytes(), segments.appendedBytes(), reserve.isReached());
    long compactedBytes = 0;
    try {
      if (replica.shelf().deleteUnusedSegments(segments)) {
        segments.oldestUnused().ifPresent(plan::foundUnusedSegments);
      }
      compactedBytes = space.compactDeleted(plan.compactFromBytes());
    } catch (StorageFailure failure) {
      if (DiskFault.of(failure).orElse(null) == DiskFault.DAMAGED) {
        replica.fail(failure);
      }
      LOG.warn("Partition {} was not compacted", partition.number(), failure);
    }
    long logBytes = logBytesAfter(partition, replica.shelf().previous().index());
    plan.found(
        compactedBytes, space.bytesOnlyIn(checkpoints), logBytes - fileBytes - segments.bytes());
    if (plan.checkpointIsDue() && hasNewEntry(partition)) {
      node.takeCheckpoint(partition).join();
      plan.checkpointTaken();
    }
    if (plan.checkpointIsDue() && !hasNewEntry(partition)) {
      var _ = emptyEntry.apply(partition);
    }
  }

  /** Of closed files. Earlier ones are retained for others, and no checkpoint frees them. */
  private long logBytesAfter(PartitionId partition, long index) {
    try {
      return LogRecovery.segments(settings.logFolder(partition)).stream()
          .filter(file -> !file.isOpen() && file.lastIndex() > index)
          .mapToLong(file -> file.path().toFile().length())
          .sum();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot list the log of partition " + partition.number(), e);
    }
  }

  /** Ratis takes no second checkpoint of the same entry. */
  private boolean hasNewEntry(PartitionId partition) {
    ReplicaStatus status = node.status(partition);
    return status.appliedIndex() > Math.max(0, status.checkpointIndex());
  }
}
