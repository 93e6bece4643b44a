package io.tern.node.raft.replica;

import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.ReplicaStatus.Role;
import io.tern.node.raft.ratis.RatisNames;
import io.tern.state.PartitionId;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/** Combines what Ratis and a {@link Replica} know into a {@link ReplicaStatus}. */
public final class ReplicaStatuses {

  private ReplicaStatuses() {}

  public static ReplicaStatus of(
      PartitionId partition,
      RaftServer.@Nullable Division division,
      Replica replica,
      boolean diskIsLow) {
    long checkpoint = replica.newestCheckpoint().index();
    AppliedState applied = replica.applied();
    if (division == null || !RatisNames.isOpen(division.getInfo())) {
      return new ReplicaStatus(
          partition,
          Role.STOPPED,
          false,
          0,
          null,
          RaftLog.INVALID_LOG_INDEX,
          RaftLog.INVALID_LOG_INDEX,
          applied.index().index(),
          applied.hash(),
          checkpoint,
          List.of(),
          diskIsLow,
          replica.memory.isLow());
    }
    DivisionInfo info = division.getInfo();
    RaftPeerId leader = info.getLeaderId();
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    return new ReplicaStatus(
        partition,
        role(info.getCurrentRole()),
        info.isLeaderReady(),
        info.getCurrentTerm(),
        leader == null ? null : leader.toString(),
        last == null ? checkpoint : last.getIndex(),
        division.getRaftLog().getLastCommittedIndex(),
        applied.index().index(),
        applied.hash(),
        checkpoint,
        division.getRaftConf().getCurrentPeers().stream()
            .map(voter -> voter.getId().toString())
            .toList(),
        diskIsLow,
        replica.memory.isLow(),
        false,
        replica.meter.traffic());
  }

  private static Role role(RaftPeerRole role) {
    return switch (role) {
      case LEADER -> Role.LEADER;
      case CANDIDATE -> Role.CANDIDATE;
      case FOLLOWER -> Role.FOLLOWER;
      case LISTENER -> Role.LISTENER;
      case UNRECOGNIZED -> Role.STOPPED;
    };
  }
}
