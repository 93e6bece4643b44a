package io.tern.node.raft.transport;

import io.tern.state.limits.ClusterLimits;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * How often one follower of a busy partition is disturbed. An append costs much the same for one
 * entry as for ten, so what no caller waits for is gathered: the entries of the spare follower, and
 * the news of what is committed. Each {@link PeerAppender} of a data partition has one.
 */
final class AppendThrottle {
  private static final long GATHER_NANOS =
      TimeUnit.MILLISECONDS.toNanos(ClusterLimits.SPARE_FOLLOWER_MILLIS);

  private final RaftPeerId follower;
  private final QuickerFollower quicker;

  /** Whether the follower is one of three voters; with more of them one answer is no majority. */
  private volatile boolean isOneOfThree;

  /** While it is set, the appender wakes by itself when its rest is over. */
  private volatile boolean resting;

  // Used by the thread of the appender alone.
  private long entriesDueNanos;
  private long commitDueNanos;
  private long toldCommit = RaftLog.INVALID_LOG_INDEX;

  AppendThrottle(RaftPeerId follower, QuickerFollower quicker, long nowNanos) {
    this.follower = follower;
    this.quicker = quicker;
    this.entriesDueNanos = nowNanos;
    this.commitDueNanos = nowNanos;
  }

  /** Who has a vote; nobody while that changes. */
  void votersAre(List<RaftPeerId> voters) {
    isOneOfThree = voters.size() == 3 && voters.contains(follower);
  }

  /** From any thread: the follower has the log up to this entry. */
  void acknowledged(long index) {
    if (isOneOfThree) {
      quicker.has(follower, index);
    }
  }

  /** Entries are sent now. Returns how far they are to call the log committed; less is safe. */
  long send(long committed, long nowNanos) {
    entriesDueNanos = nowNanos + GATHER_NANOS;
    if (nowNanos - commitDueNanos >= 0) {
      commitDueNanos = entriesDueNanos;
      toldCommit = committed;
    }
    return Math.min(toldCommit, committed);
  }

  /** Asked before each sleep: how long entries gather from now on; 0 when they go at once. */
  long rest(long nowNanos) {
    long leftNanos = isSpare() ? Math.max(0, entriesDueNanos - nowNanos) : 0;
    resting = leftNanos > 0;
    return Math.ceilDiv(leftNanos, TimeUnit.MILLISECONDS.toNanos(1));
  }

  /** From any thread: whether a new entry may let the appender sleep. */
  boolean letsSleep() {
    return resting && isSpare();
  }

  private boolean isSpare() {
    return isOneOfThree && quicker.isSpare(follower);
  }
}
