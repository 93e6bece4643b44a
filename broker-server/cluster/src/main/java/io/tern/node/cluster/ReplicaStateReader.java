package io.tern.node.cluster;

import io.tern.disk.SegmentStore;
import io.tern.disk.StoreClosed;
import io.tern.disk.StoreReading;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.metrics.ResourceMeters;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.metrics.ResourceMeters.Value;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.ReplicaStatus;
import io.tern.state.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads where each replica of this node stands: its log, its rows, its leader tasks if it leads.
 */
public final class ReplicaStateReader {
  private final RaftNode raft;
  private final Function<PartitionId, Optional<LeaderTerm>> terms;
  private final ResourceMeters meters;

  public ReplicaStateReader(
      RaftNode raft, Function<PartitionId, Optional<LeaderTerm>> terms, NodeMetrics metrics) {
    this.raft = raft;
    this.terms = terms;
    this.meters = metrics.resources(List.of("partition"), Integer.MAX_VALUE);
  }

  public void read() {
    List<Reading> readings = new ArrayList<>();
    for (ReplicaStatus status : raft.statuses()) {
      List<Value> values = new ArrayList<>();
      if (isOpen(status)) {
        addLog(status, values);
        addRows(status.partition(), values);
        terms.apply(status.partition()).ifPresent(term -> addDuties(term, values));
      }
      readings.add(new Reading(List.of(Integer.toString(status.partition().number())), 0, values));
    }
    meters.show(readings);
  }

  private static boolean isOpen(ReplicaStatus status) {
    return switch (status.role()) {
      case LEADER, CANDIDATE, FOLLOWER, LISTENER -> true;
      case STOPPED, HEALING -> false;
    };
  }

  private void addLog(ReplicaStatus status, List<Value> values) {
    values.add(MeterName.RAFT_TERM.sum(status.term()));
    values.add(MeterName.RAFT_LEADER.max(status.ready() ? 1.0 : 0.0));
    long checkpoint = Math.max(0, status.checkpointIndex());
    values.add(MeterName.RAFT_LOG_ENTRIES.sum(Math.max(0, status.lastLogIndex() - checkpoint)));
    values.add(
        MeterName.RAFT_APPLY_LAG.sum(Math.max(0, status.commitIndex() - status.appliedIndex())));
    values.add(MeterName.RAFT_APPLY_PAUSE.max(raft.longestPauseSeconds(status.partition())));
    raft.log(status.partition())
        .ifPresent(log -> {
          values.add(MeterName.RAFT_LOG_BYTES.sum(log.bytes()));
          values.add(MeterName.RAFT_FLUSH_MEAN.max(log.flushMeanSeconds()));
          values.add(MeterName.RAFT_FLUSH_P99.max(log.flushP99Seconds()));
        });
  }

  private void addRows(PartitionId partition, List<Value> values) {
    try {
      StoreReading rows = raft.reader(partition).reading();
      values.add(MeterName.ROCKSDB_FILES.sum(rows.filesBytes()));
      values.add(MeterName.ROCKSDB_MEMTABLES.sum(rows.memtablesBytes()));
      values.add(MeterName.ROCKSDB_COMPACTION.sum(rows.pendingCompactionBytes()));
      values.add(MeterName.ROCKSDB_STOPPED.max(rows.writeStopped() ? 1.0 : 0.0));
      SegmentStore segments = raft.reader(partition).segments();
      values.add(MeterName.SEGMENT_BYTES.sum(segments.bytes()));
      values.add(MeterName.SEGMENT_FILES.sum(segments.count()));
      values.add(MeterName.SEGMENTS_DAMAGED.sum(segments.damaged().size()));
    } catch (StoreClosed | RaftFailure replaced) {
      // The next reading finds the store that takes its place.
      return;
    }
  }

  private static void addDuties(LeaderTerm term, List<Value> values) {
    values.add(MeterName.BATCHER_WAITING.sum(term.batcher().waitingCommands()));
    values.add(MeterName.COURIER_WAITING.sum(term.relay().waiting()));
  }
}
