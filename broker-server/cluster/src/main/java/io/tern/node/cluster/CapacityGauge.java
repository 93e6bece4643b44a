package io.tern.node.cluster;

import io.tern.disk.MessageReader;
import io.tern.disk.StoreClosed;
import io.tern.node.config.HeapBudget;
import io.tern.node.config.StreamQuota;
import io.tern.node.config.StreamStorage;
import io.tern.node.raft.NodeMemory;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.disk.DiskReserve;
import io.tern.state.PartitionId;
import io.tern.state.placement.Footprint;
import io.tern.state.placement.NodeCapacity;
import java.io.File;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures this node's room for replicas on a timer, so that an answer never waits for the disk.
 */
public final class CapacityGauge {
  private static final Logger LOG = LoggerFactory.getLogger(CapacityGauge.class);

  private final RaftNode raft;
  private final Path data;
  private final StreamStorage streams;
  private final NodeMemory memory;
  private volatile NodeCapacity last;
  private volatile Cores cores = Cores.UNKNOWN;

  public CapacityGauge(RaftNode raft, Path data, StreamStorage streams, NodeMemory memory) {
    this.raft = raft;
    this.data = data;
    this.streams = streams;
    this.memory = memory;
    this.last = withoutReplicas(data, streams.quota());
  }

  /** The capacity that a node with this process's heap has in that folder before its start. */
  public static NodeCapacity withoutReplicas(Path data, StreamQuota quota) {
    return capacity(data, quota, new NodeMemory(HeapBudget.ofThisNode()), 0, new TreeMap<>());
  }

  public NodeCapacity last() {
    return last;
  }

  public Cores cores() {
    return cores;
  }

  /** Reads the use of the cores, and the sizes of the disk and of the open data replicas. */
  public void measure() {
    cores = Cores.measure();
    SortedMap<PartitionId, Footprint> held = new TreeMap<>();
    long streamBytes = 0;
    for (PartitionId partition : raft.partitions()) {
      try {
        if (!partition.isCatalogue()) {
          MessageReader reader = raft.reader(partition);
          long segmentBytes = reader.segments().bytes();
          long diskBytes = reader.reading().filesBytes() + segmentBytes;
          long memoryBytes = raft.replica(partition).memory.heldBytes();
          held.put(partition, new Footprint(1, diskBytes, segmentBytes, memoryBytes));
          streamBytes += segmentBytes + reader.segments().unusedBytes();
        }
      } catch (StoreClosed | RaftFailure | IllegalArgumentException notOpen) {
        LOG.debug("a closed replica was not measured partition={}", partition.number(), notOpen);
      }
    }
    double pinned = streams.pinnedShare(streamBytes, data.toFile().getTotalSpace());
    held.replaceAll((_, all) ->
        new Footprint(1, all.diskBytes(), (long) (all.streamBytes() * pinned), all.memoryBytes()));
    last = capacity(data, streams.quota(), memory, (long) (streamBytes * pinned), held);
  }

  /** Replicas can use neither the node's reserve nor the blocks that the file system keeps. */
  private static NodeCapacity capacity(
      Path data,
      StreamQuota quota,
      NodeMemory memory,
      long streamBytes,
      SortedMap<PartitionId, Footprint> held) {
    File disk = data.toFile();
    DiskReserve reserve = new DiskReserve(data);
    HeapBudget heap = HeapBudget.ofThisNode();
    long usedBytes = disk.getTotalSpace() - disk.getFreeSpace();
    long freeBytes = Math.max(0, disk.getUsableSpace() - reserve.reserveBytes());
    return new NodeCapacity(
        heap.replicas(),
        usedBytes + freeBytes,
        reserve.queueRoomBytes(),
        quota.bytesOf(disk.getTotalSpace()),
        // The catalogue is one more replica.
        IntStream.rangeClosed(0, heap.replicas())
            .mapToObj(count -> heap.indexBytes(count + 1))
            .toList(),
        memory.isHeapFull(),
        new Footprint(held.size(), usedBytes, streamBytes, memory.heldBytes()),
        held);
  }
}
