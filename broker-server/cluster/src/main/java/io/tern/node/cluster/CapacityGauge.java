package io.tern.node.cluster;

import io.tern.disk.MessageReader;
import io.tern.disk.StoreClosed;
import io.tern.node.config.HeapBudget;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.disk.DiskReserve;
import io.tern.state.PartitionId;
import io.tern.state.placement.NodeCapacity;
import java.io.File;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures this node's room for replicas on a timer, so that an answer never waits for the disk.
 */
public final class CapacityGauge {
  private static final Logger LOG = LoggerFactory.getLogger(CapacityGauge.class);

  private final RaftNode raft;
  private final File disk;
  private final DiskReserve reserve;
  private volatile NodeCapacity last;

  public CapacityGauge(RaftNode raft, Path data) {
    this.raft = raft;
    this.disk = data.toFile();
    this.reserve = new DiskReserve(data);
    this.last = capacity(new TreeMap<>());
  }

  public NodeCapacity last() {
    return last;
  }

  /** Reads the sizes of the disk and of the open replicas of data partitions. */
  public void measure() {
    SortedMap<PartitionId, Long> replicaBytes = new TreeMap<>();
    for (PartitionId partition : raft.partitions()) {
      try {
        if (!partition.isCatalogue()) {
          MessageReader reader = raft.reader(partition);
          replicaBytes.put(partition, reader.reading().filesBytes() + reader.segments().bytes());
        }
      } catch (StoreClosed | RaftFailure | IllegalArgumentException notOpen) {
        LOG.debug("a closed replica was not measured partition={}", partition.number(), notOpen);
      }
    }
    last = capacity(replicaBytes);
  }

  /** Replicas can use neither the node's reserve nor the blocks that the file system keeps. */
  private NodeCapacity capacity(SortedMap<PartitionId, Long> replicaBytes) {
    long usedBytes = disk.getTotalSpace() - disk.getFreeSpace();
    long freeBytes = Math.max(0, disk.getUsableSpace() - reserve.reserveBytes());
    return new NodeCapacity(
        HeapBudget.ofThisNode().replicas(), usedBytes + freeBytes, freeBytes, replicaBytes);
  }
}
