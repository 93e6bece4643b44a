package io.tern.node.raft.transport;

import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Which of a leader's two followers was the first to have the newest entry. With the leader it
 * makes the majority, so nobody waits for the other, the spare one. Shared by the {@link
 * PeerAppender}s of one term; it decides when entries are sent, never when they count as committed.
 */
final class QuickerFollower {
  private volatile long newestIndex = RaftLog.INVALID_LOG_INDEX;
  private volatile @Nullable RaftPeerId quicker;

  /** That follower has the log up to this entry. */
  void has(RaftPeerId follower, long index) {
    if (index > newestIndex) {
      overtakes(follower, index);
    }
  }

  private synchronized void overtakes(RaftPeerId follower, long index) {
    if (index > newestIndex) {
      newestIndex = index;
      quicker = follower;
    }
  }

  boolean isSpare(RaftPeerId follower) {
    RaftPeerId known = quicker;
    return known != null && !known.equals(follower);
  }
}
