package io.tern.node.cluster;

import io.tern.disk.SegmentStore;
import io.tern.disk.StoreClosed;
import io.tern.disk.StoreReading;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.PartitionMeters;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.ReplicaStatus;
import io.tern.state.PartitionId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads where each replica of this node stands: its log, its rows, its leader tasks if it leads.
 */
public final class ReplicaStateReader {
  private final RaftNode raft;
  private final Function<PartitionId, Optional<LeaderTerm>> terms;
  private final PartitionMeters meters;

  public ReplicaStateReader(
      RaftNode raft, Function<PartitionId, Optional<LeaderTerm>> terms, PartitionMeters meters) {
    this.raft = raft;
    this.terms = terms;
    this.meters = meters;
  }

  public void read() {
    List<PartitionMeters.Reading> readings = new ArrayList<>();
    for (ReplicaStatus status : raft.statuses()) {
      Map<MeterName, Double> values = new EnumMap<>(MeterName.class);
      if (isOpen(status)) {
        addLog(status, values);
        addRows(status.partition(), values);
        terms.apply(status.partition()).ifPresent(term -> addDuties(term, values));
      }
      readings.add(new PartitionMeters.Reading(status.partition().number(), values));
    }
    meters.show(readings);
  }

  private static boolean isOpen(ReplicaStatus status) {
    return switch (status.role()) {
      case LEADER, CANDIDATE, FOLLOWER, LISTENER -> true;
      case STOPPED, HEALING -> false;
    };
  }

  private void addLog(ReplicaStatus status, Map<MeterName, Double> values) {
    values.put(MeterName.RAFT_TERM, (double) status.term());
    values.put(MeterName.RAFT_LEADER, status.ready() ? 1.0 : 0.0);
    long checkpoint = Math.max(0, status.checkpointIndex());
    values.put(
        MeterName.RAFT_LOG_ENTRIES, (double) Math.max(0, status.lastLogIndex() - checkpoint));
    values.put(
        MeterName.RAFT_APPLY_LAG,
        (double) Math.max(0, status.commitIndex() - status.appliedIndex()));
    raft.log(status.partition())
        .ifPresent(log -> {
          values.put(MeterName.RAFT_LOG_BYTES, (double) log.bytes());
          values.put(MeterName.RAFT_FLUSH_MEAN, log.flushMeanSeconds());
          values.put(MeterName.RAFT_FLUSH_P99, log.flushP99Seconds());
        });
  }

  private void addRows(PartitionId partition, Map<MeterName, Double> values) {
    try {
      StoreReading rows = raft.reader(partition).reading();
      values.put(MeterName.ROCKSDB_FILES, (double) rows.filesBytes());
      values.put(MeterName.ROCKSDB_MEMTABLES, (double) rows.memtablesBytes());
      values.put(MeterName.ROCKSDB_COMPACTION, (double) rows.pendingCompactionBytes());
      values.put(MeterName.ROCKSDB_STOPPED, rows.writeStopped() ? 1.0 : 0.0);
      SegmentStore segments = raft.reader(partition).segments();
      values.put(MeterName.SEGMENT_BYTES, (double) segments.bytes());
      values.put(MeterName.SEGMENT_FILES, (double) segments.count());
      values.put(MeterName.SEGMENTS_DAMAGED, (double) segments.damaged().size());
    } catch (StoreClosed | RaftFailure replaced) {
      // The next reading finds the store that takes its place.
      return;
    }
  }

  private static void addDuties(LeaderTerm term, Map<MeterName, Double> values) {
    values.put(MeterName.BATCHER_WAITING, (double) term.batcher().waitingCommands());
    values.put(MeterName.COURIER_WAITING, (double) term.relay().waiting());
  }
}
