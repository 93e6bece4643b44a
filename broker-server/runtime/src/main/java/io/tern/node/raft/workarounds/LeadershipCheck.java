package io.tern.node.raft.workarounds;

import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.SharedBarrier;
import io.tern.node.raft.transport.StreamSteps;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that the leader of one term still leads: a majority answers a request that was sent
 * after the check began (Raft dissertation, 6.4). It replaces Ratis's check, which reuses old
 * answers, and Ratis's lease, which even a rejection extends.
 */
public final class LeadershipCheck {
  private final RaftServer.Division replica;
  private final long term;
  private final Set<LogAppender> appenders = ConcurrentHashMap.newKeySet();
  private final SharedBarrier rounds = new SharedBarrier(this::beginRound);
  private volatile @Nullable Round round;

  /** One round of heartbeats. Only answers from each appender's first call on count. */
  private record Round(
      Map<LogAppender, Long> firstCalls, Set<RaftPeerId> answered, CompletableFuture<Void> done) {
    long firstCall(LogAppender appender) {
      return firstCalls.computeIfAbsent(appender, LogAppender::getCallId);
    }
  }

  public LeadershipCheck(RaftServer.Division replica) {
    this.replica = replica;
    this.term = replica.getInfo().getCurrentTerm();
  }

  /** Completes when a majority has answered a heartbeat that was sent after this call. */
  CompletableFuture<Void> confirm() {
    return rounds.pass().copy();
  }

  private CompletableFuture<Void> beginRound() {
    Round begun =
        new Round(
            new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet(), new CompletableFuture<>());
    begun.answered().add(replica.getId());
    appenders.forEach(begun::firstCall);
    round = begun;
    appenders.forEach(LogAppender::triggerHeartbeat);
    settle(begun);
    return begun
        .done()
        .orTimeout(RaftSettings.REQUEST_MILLIS, TimeUnit.MILLISECONDS)
        .handleAsync(
            (_, failure) -> {
              if (failure != null) {
                throw RaftFailure.notLeader(null);
              }
              return null;
            },
            StreamSteps.POOL);
  }

  public void started(LogAppender appender) {
    appenders.add(appender);
  }

  public void stopped(LogAppender appender) {
    appenders.remove(appender);
    Optional.ofNullable(round).ifPresent(this::settle);
  }

  /** Called for every answer of a follower, mostly on an event loop. */
  public void answered(LogAppender appender, AppendEntriesReplyProto reply) {
    Round running = round;
    // A follower that only lacks entries still accepts this leader.
    if (running == null
        || running.done().isDone()
        || reply.getResult() == AppendEntriesReplyProto.AppendResult.NOT_LEADER) {
      return;
    }
    long firstCall = running.firstCall(appender);
    if (reply.getServerReply().getCallId() >= firstCall) {
      running.answered().add(appender.getFollowerId());
      settle(running);
    } else if (appender.getCallId() == firstCall) {
      // Ratis forgets a trigger that comes while it is sending.
      appender.triggerHeartbeat();
    }
  }

  public boolean hasEnded() {
    DivisionInfo info = replica.getInfo();
    return !info.isAlive() || !info.isLeader() || info.getCurrentTerm() != term;
  }

  private void settle(Round running) {
    if (hasEnded()) {
      running.done().cancel(false);
    } else if (isMajority(replica.getRaftConf(), running.answered())) {
      running.done().complete(null);
    }
  }

  /** While the members change, both the old and the new voters must agree. */
  static boolean isMajority(RaftConfiguration members, Set<RaftPeerId> answered) {
    return agree(members.getCurrentPeers(), answered)
        && agree(members.getPreviousPeers(), answered);
  }

  static boolean agree(Collection<RaftPeer> voters, Set<RaftPeerId> answered) {
    int count = 0;
    for (RaftPeer voter : voters) {
      count += answered.contains(voter.getId()) ? 1 : 0;
    }
    return voters.isEmpty() || 2 * count > voters.size();
  }
}
