package io.tern.node.raft.replica;

import io.tern.node.raft.log.GroupFile;
import io.tern.node.raft.recovery.PartitionMarks;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/** The members of a partition as of the last configuration entry that a {@link Replica} applied. */
final class AppliedMembers {
  private final GroupFile group;
  private final PartitionMarks marks;
  private volatile @Nullable RaftConfigurationProto members;

  AppliedMembers(GroupFile group, PartitionMarks marks) {
    this.group = group;
    this.marks = marks;
  }

  /** Stores them if they have changed. Called by the apply thread. */
  void apply(long term, long index, RaftConfigurationProto configuration) throws IOException {
    if (!configuration.equals(members)) {
      group.write(term, index, configuration);
      marks.clear(PartitionMarks.Mark.JOINING);
      marks.clear(PartitionMarks.Mark.FOUNDED);
      members = configuration;
    }
  }

  /** Ratis closes a replica without a vote when it misses the leader, and the node reopens it. */
  boolean hasVote(RaftPeerId peer) {
    RaftConfigurationProto known = members;
    return known == null
        || known.getPeersList().stream()
            .anyMatch(voter -> RaftPeerId.valueOf(voter.getId()).equals(peer));
  }
}
