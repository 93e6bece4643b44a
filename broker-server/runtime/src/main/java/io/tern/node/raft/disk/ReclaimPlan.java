package io.tern.node.raft.disk;

import io.tern.disk.Checkpoints;
import io.tern.state.limits.DiskLimits;
import io.tern.state.limits.SegmentLimits;

/**
 * Decides, round by round, whether one replica's unused disk space is worth a compaction and extra
 * checkpoints. Steady traffic frees its own space, and gets neither. Used by {@link
 * SpaceReclaimer}.
 */
final class ReclaimPlan {
  /** Traffic that has stopped counts this many times less in each round. */
  private static final int TRAFFIC_DECAY = 4;

  private boolean diskIsLow;
  private long trafficBytes;
  private long logTrafficBytes;
  private long toleratedBytes;
  private int checkpointsOwed;
  private int pauseRounds;
  private long segmentsUnusedSince;
  private int segmentsWaitedRounds;
  private long appendedBytes;

  /** Since the last extra checkpoints. At first the log may be of any length. */
  private long loggedBytes = DiskLimits.RECLAIM_LOW_DISK_BYTES;

  /**
   * Begins a round.
   *
   * @param fileBytes the size of the replica's open database
   * @param writtenBytes what it wrote since the last round
   * @param nowAppendedBytes what it has appended to segments since it was opened
   */
  void beginRound(long fileBytes, long writtenBytes, long nowAppendedBytes, boolean diskIsLow) {
    this.diskIsLow = diskIsLow;
    long newLogBytes = writtenBytes + Math.max(0, nowAppendedBytes - appendedBytes);
    appendedBytes = nowAppendedBytes;
    loggedBytes += newLogBytes;
    logTrafficBytes =
        Math.max(newLogBytes * DiskLimits.RECLAIM_LOG_ROUNDS, logTrafficBytes / TRAFFIC_DECAY);
    pauseRounds = Math.max(0, pauseRounds - 1);
    trafficBytes =
        Math.max(writtenBytes * DiskLimits.RECLAIM_TRAFFIC_ROUNDS, trafficBytes / TRAFFIC_DECAY);
    long shareBytes =
        Math.clamp(
            fileBytes / DiskLimits.RECLAIM_SHARE,
            DiskLimits.RECLAIM_LEAST_BYTES,
            DiskLimits.RECLAIM_ALWAYS_BYTES);
    toleratedBytes = diskIsLow ? DiskLimits.RECLAIM_LOW_DISK_BYTES : shareBytes + trafficBytes;
  }

  /** From how many bytes of deleted rows a table is compacted in this round. */
  long compactFromBytes() {
    return Math.min(toleratedBytes, DiskLimits.RECLAIM_ALWAYS_BYTES);
  }

  /**
   * Takes what the round found.
   *
   * @param compactedBytes rows that are gone from the database; the log may still hold them
   * @param heldBytes files that only checkpoints still hold
   * @param excessLogBytes how much larger the log is than what the replica stores. Rows that
   *     RocksDB dropped by itself before any checkpoint held them show only here.
   */
  void found(long compactedBytes, long heldBytes, long excessLogBytes) {
    long logBytes = diskIsLow ? loggedBytes : excessLogBytes - logTrafficBytes;
    long unusedBytes = Math.max(Math.max(compactedBytes, heldBytes), logBytes);
    if (checkpointsOwed == 0 && pauseRounds == 0 && unusedBytes >= toleratedBytes) {
      // Files and log are kept back to the oldest checkpoint, so all have to be replaced.
      checkpointsOwed = Checkpoints.KEPT;
      loggedBytes = 0;
    }
  }

  /**
   * Takes note of a round in which kept checkpoints hold files of deleted segments. However small
   * these are, they go soon: their records were to be deleted.
   *
   * @param sinceIndex the entry that deleted the oldest of them
   */
  void foundUnusedSegments(long sinceIndex) {
    segmentsWaitedRounds = sinceIndex == segmentsUnusedSince ? segmentsWaitedRounds + 1 : 1;
    segmentsUnusedSince = sinceIndex;
    if (checkpointsOwed == 0
        && pauseRounds == 0
        && (diskIsLow || segmentsWaitedRounds >= SegmentLimits.RECLAIM_WAIT_ROUNDS)) {
      checkpointsOwed = Checkpoints.KEPT;
      segmentsWaitedRounds = 0;
    }
  }

  boolean checkpointIsDue() {
    return checkpointsOwed > 0;
  }

  void checkpointTaken() {
    checkpointsOwed--;
    pauseRounds = DiskLimits.RECLAIM_PAUSE_ROUNDS;
  }
}
