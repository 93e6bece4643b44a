package io.tern.node.raft.segments;

import io.tern.disk.SegmentScrub;
import io.tern.disk.SegmentStore;
import io.tern.disk.StorageFailure;
import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.RoundWorker;
import io.tern.node.raft.replica.Replica;
import io.tern.node.raft.workarounds.LogPreallocation;
import io.tern.state.PartitionId;
import io.tern.state.limits.SegmentLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background work on the segments of this node's replicas: syncs them as they grow, adapts the
 * logs' preallocation, and scrubs. The node's timer calls {@link #beginRound}.
 */
public final class SegmentMaintenance {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentMaintenance.class);

  private final RaftNode node;
  private final WallClock clock;
  private final Executor syncer = RoundWorker.named("segment-sync");
  private final Executor scrubber = RoundWorker.named("segment-scrub");
  private final AtomicLong scrubbedBytes = new AtomicLong();

  /** Used by the syncer alone. */
  private final Map<PartitionId, LogPreallocation> preallocations = new HashMap<>();

  public SegmentMaintenance(RaftNode node, WallClock clock) {
    this.node = node;
    this.clock = clock;
  }

  /** Returns at once. */
  public void beginRound() {
    syncer.execute(this::syncRound);
    forEachWithSegments((_, _) -> scrubber.execute(() -> forEachWithSegments(this::scrub)));
  }

  /** How many bytes the scrub has verified since the node started. */
  public long scrubbedBytes() {
    return scrubbedBytes.get();
  }

  void syncRound() {
    preallocations.keySet().retainAll(node.partitions());
    forEachOpen(this::adaptPreallocation);
    forEachWithSegments((partition, segments) -> {
      try {
        // One sync of all that a checkpoint needs would hold up the log's fsyncs for seconds.
        segments.syncIfMoreThan(SegmentLimits.UNSYNCED_BYTES);
      } catch (StorageFailure failure) {
        node.replica(partition).fail(failure);
      }
    });
  }

  private void adaptPreallocation(PartitionId partition) {
    Replica replica = node.replica(partition);
    long bytes =
        preallocations
            .computeIfAbsent(partition, _ -> new LogPreallocation())
            .choose(replica.applied().index().index(), replica.meter.appliedBytes());
    node.division(partition).ifPresent(open -> LogPreallocation.set(open.getRaftLog(), bytes));
  }

  private void scrub(PartitionId partition, SegmentStore segments) {
    long startBytes = scrubbedBytes.get();
    SegmentScrub scrub = new SegmentScrub(segments);
    // Then it is the next partition's turn.
    while (scrubbedBytes.get() - startBytes < SegmentLimits.SCRUB_TURN_BYTES
        && scrub.verifyNext(clock.wallMillis(), this::pace)) {
      LOG.trace("Scrubbed a segment of partition {}", partition.number());
    }
  }

  private void pace(long bytes) {
    scrubbedBytes.addAndGet(bytes);
    // A small file costs a seek all the same.
    long charged = Math.max(bytes, SegmentLimits.BUFFER_BYTES);
    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(charged) / SegmentLimits.SCRUB_BYTES_PER_SECOND);
  }

  private void forEachWithSegments(BiConsumer<PartitionId, SegmentStore> work) {
    forEachOpen(partition -> {
      SegmentStore segments = node.reader(partition).segments();
      if (segments.count() > 0 || segments.appendedBytes() > 0) {
        work.accept(partition, segments);
      }
    });
  }

  private void forEachOpen(Consumer<PartitionId> work) {
    for (PartitionId partition : node.partitions()) {
      try {
        if (!node.isHealing(partition) && node.isOpen(partition)) {
          work.accept(partition);
        }
      } catch (RuntimeException failure) {
        // Mostly a replica that is being closed or replaced. The next round tries again.
        LOG.debug("The segments of partition {} were left out", partition.number(), failure);
      }
    }
  }
}
