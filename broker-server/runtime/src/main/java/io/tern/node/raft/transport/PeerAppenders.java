package io.tern.node.raft.transport;

import io.tern.node.raft.workarounds.InstallationReply;
import io.tern.node.raft.workarounds.LeadershipCheck;
import io.tern.node.raft.workarounds.RoleChanges;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;

/** Makes the {@link PeerAppender}s of one server, and keeps what those of one term share. */
public final class PeerAppenders extends GrpcFactory {
  private final Map<RaftGroupId, Term> terms = new ConcurrentHashMap<>();

  private PeerAppenders(Parameters parameters) {
    super(parameters);
  }

  /** Empty unless the replica leads and has a follower. */
  public static Optional<LeadershipCheck> leadershipOf(RaftServer.Division replica) {
    return Optional.ofNullable(of(replica).terms.get(replica.getMemberId().getGroupId()))
        .map(Term::leadership);
  }

  private static PeerAppenders of(RaftServer.Division replica) {
    return (PeerAppenders) replica.getRaftServer().getFactory();
  }

  @Override
  public LogAppender newLogAppender(
      RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
    if (server.getInfo().getLeaderId() == null) {
      // The term is only beginning.
      RoleChanges.prepareLeader(server.getRaftConf());
    }
    Term term =
        terms.compute(
            server.getMemberId().getGroupId(),
            (_, last) ->
                last != null && last.ratis().equals(leader)
                    ? last
                    : new Term(leader, new QuickerFollower(), new LeadershipCheck(server)));
    return new PeerAppender(server, term, follower);
  }

  /** Ratis makes one by its name, from its properties. */
  public static final class Type implements RpcType {
    @Override
    public String name() {
      return Type.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      return new PeerAppenders(parameters);
    }
  }

  /** Wraps Ratis's state of a leader, because only that is shown the answers of followers. */
  record Term(LeaderState ratis, QuickerFollower quicker, LeadershipCheck leadership)
      implements LeaderState {
    void stopped(LogAppender appender) {
      leadership.stopped(appender);
      if (leadership.hasEnded()) {
        of(appender.getServer()).terms.values().remove(this);
      }
    }

    @Override
    public void onAppendEntriesReply(LogAppender appender, AppendEntriesReplyProto reply) {
      leadership.answered(appender, reply);
      if (InstallationReply.isReminder(reply)) {
        ((PeerAppender) appender).askToInstallAgain();
      }
      ratis.onAppendEntriesReply(appender, reply);
    }

    @Override
    public void restart(LogAppender appender) {
      ratis.restart(appender);
    }

    @Override
    public AppendEntriesRequestProto newAppendEntriesRequestProto(
        FollowerInfo follower, List<LogEntryProto> entries, TermIndex previous, long callId) {
      return ratis.newAppendEntriesRequestProto(follower, entries, previous, callId);
    }

    @Override
    public void checkHealth(FollowerInfo follower) {
      ratis.checkHealth(follower);
    }

    @Override
    public boolean onFollowerTerm(FollowerInfo follower, long followerTerm) {
      return ratis.onFollowerTerm(follower, followerTerm);
    }

    @Override
    public void onFollowerCommitIndex(FollowerInfo follower, long commitIndex) {
      ratis.onFollowerCommitIndex(follower, commitIndex);
    }

    @Override
    public void onFollowerSuccessAppendEntries(FollowerInfo follower) {
      ratis.onFollowerSuccessAppendEntries(follower);
    }

    @Override
    public boolean isFollowerBootstrapping(FollowerInfo follower) {
      return ratis.isFollowerBootstrapping(follower);
    }
  }
}
