package io.tern.node.raft.checkpoints;

import io.tern.state.limits.SegmentLimits;

/**
 * After how much log a replica takes a checkpoint. Bytes that went to segments count an eighth:
 * they are cheap to replay, and each checkpoint writes the whole image. Asked by {@code
 * RaftMaintenance}.
 */
public final class CheckpointThreshold {

  /**
   * The threshold for the log's real size. The log is kept back to the checkpoint before the
   * newest, so it takes up to twice as much.
   *
   * @param segmentBytes what was appended to segments since the newest checkpoint
   * @param diskBytes the size of the disk; 0 when it is low
   */
  public static long logBytes(long configuredBytes, long segmentBytes, long diskBytes) {
    long discount = segmentBytes - segmentBytes / SegmentLimits.CHECKPOINT_WEIGHT_DIVISOR;
    long most =
        Math.min(SegmentLimits.EXTRA_LOG_BYTES, diskBytes / SegmentLimits.EXTRA_LOG_DISK_DIVISOR);
    return configuredBytes + Math.min(Math.min(discount, most), Long.MAX_VALUE - configuredBytes);
  }

  private CheckpointThreshold() {}
}
