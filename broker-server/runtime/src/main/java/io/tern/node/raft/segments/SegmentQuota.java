package io.tern.node.raft.segments;

import io.tern.disk.SegmentStore;
import io.tern.node.config.StreamQuota;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.disk.DiskReserve;
import io.tern.state.PartitionId;
import io.tern.state.limits.DiskLimits;
import java.io.File;
import java.nio.file.Path;
import java.util.List;

/**
 * Whether this node has room for more segment data. Its replicas report that to their leaders,
 * which refuse to append while any replica has none. Safe for any thread; it reads no file.
 */
public final class SegmentQuota {
  private final StreamQuota quota;
  private final File disk;
  private final DiskReserve reserve;
  private final RaftNode node;

  public SegmentQuota(StreamQuota quota, Path data, RaftNode node) {
    this.quota = quota;
    this.disk = data.toFile();
    this.reserve = new DiskReserve(data);
    this.node = node;
  }

  public long limitBytes() {
    return quota.bytesOf(disk.getTotalSpace());
  }

  /** The size of the segment files of all open replicas, including those to be deleted. */
  public long usedBytes() {
    return node.partitions().stream().mapToLong(this::usedBytes).sum();
  }

  private long usedBytes(PartitionId partition) {
    try {
      SegmentStore segments = node.reader(partition).segments();
      return segments.bytes() + segments.unusedBytes();
    } catch (IllegalArgumentException notOpen) {
      // It is being healed, or has just left this node.
      return 0;
    }
  }

  /** Also true below the quota, if other files have nearly filled the disk. */
  public boolean isReached() {
    return usedBytes() >= limitBytes() || reserve.leavesNoRoomForSegments();
  }

  /** Whether fast writers could reach the quota within seconds, or have. */
  public boolean isNear() {
    long usedBytes = usedBytes();
    return usedBytes > 0 && limitBytes() - usedBytes < DiskLimits.DISK_WATCH_BYTES;
  }

  /** Where the node's replicas stand, including whether they have room for segments. */
  public List<ReplicaStatus> statuses() {
    List<ReplicaStatus> statuses = node.statuses();
    return isReached() ? statuses.stream().map(ReplicaStatus::withFullSegments).toList() : statuses;
  }
}
