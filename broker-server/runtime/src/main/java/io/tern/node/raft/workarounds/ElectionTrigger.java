package io.tern.node.raft.workarounds;

import io.tern.node.config.PeriodicTask;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.ratis.RatisNames;
import io.tern.state.limits.ClusterLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins an election when it is due. Ratis looks only after each random sleep, which can be twice
 * the longest timeout after a leader's end, and only the follower with more of the log can win.
 * Here a follower stands half a second after its timeout, or after the shortest timeout if the
 * leader's connection broke. The former grows with {@link ElectionTimeouts}; the latter does not,
 * since a broken connection is no sign of a slow machine.
 *
 * <p>The conditions are those of Ratis: neither follower has heard of the leader for the shortest
 * timeout, and the other has promised its vote. Groups that have not three voters are left to
 * Ratis.
 */
public final class ElectionTrigger implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ElectionTrigger.class);

  /** The first follower asks a little late, so that the other misses the leader too. */
  private static final long FIRST_MILLIS = 20;

  /** The second asks later, so that they do not split their votes. */
  private static final long SECOND_MILLIS = 150;

  private final RaftSettings settings;
  private final ElectionTimeouts timeouts;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("raft-leaders").factory());

  /** Groups that are about to ask, or do; each has one thread for it. */
  private final Set<RaftGroupId> asking = ConcurrentHashMap.newKeySet();

  public ElectionTrigger(RaftSettings settings, ElectionTimeouts timeouts) {
    this.timeouts = timeouts;
    this.settings = settings;
  }

  /** From now on the replicas of that server are watched. */
  public void watch(RaftServer server) {
    PeriodicTask.start(
        timer, "watching leaders", settings.electionMinMillis(), () -> lookAtAll(server));
  }

  /** A stream of appends to this replica has ended, as when the process of its leader does. */
  public void streamEnded(RaftServer.Division replica) {
    standIn(settings.electionMinMillis(), settings.electionMinMillis(), replica);
  }

  private void lookAtAll(RaftServer server) {
    List<RaftServer.Division> replicas = new ArrayList<>();
    for (RaftGroupId group : server.getGroupIds()) {
      RaftServer.Division replica = RatisNames.withLog(server, group);
      if (replica != null && RatisNames.isOpen(replica.getInfo())) {
        replicas.add(replica);
      }
    }
    timeouts.look(replicas, server.getProperties());
    // Only what is due before the next look: a replica that waits ignores a broken connection.
    int dueMillis = timeouts.dueMillis() - settings.electionMinMillis();
    for (RaftServer.Division replica : replicas) {
      if (missesLeader(replica, dueMillis)) {
        long waitMillis = Math.max(0, timeouts.dueMillis() - silenceMillis(replica));
        standIn(waitMillis, timeouts.minMillis(), replica);
      }
    }
  }

  /** Stands after so many milliseconds, if the leader has then been silent for the timeout. */
  private void standIn(long millis, long timeoutMillis, RaftServer.Division replica) {
    RaftGroupId group = replica.getMemberId().getGroupId();
    RaftPeerId leader = replica.getInfo().getLeaderId();
    RaftPeerId other = leader == null ? null : otherFollower(replica, leader);
    if (leader == null || other == null || timer.isShutdown() || !asking.add(group)) {
      return;
    }
    // By the partition, so that the two share what the lost node led.
    boolean isEven = RatisNames.partition(group).number() % 2 == 0;
    boolean isFirst = isEven == (replica.getId().toString().compareTo(other.toString()) < 0);
    long turnMillis = isFirst ? FIRST_MILLIS : SECOND_MILLIS;
    Thread.ofPlatform()
        .daemon()
        .name("raft-election")
        .start(() -> {
          try {
            Thread.sleep(millis + turnMillis);
            for (int tries = 1;
                asksInVain(replica, leader, other, timeoutMillis)
                    && tries < ClusterLimits.ELECTION_TRIES;
                tries++) {
              Thread.sleep(settings.electionMinMillis() + turnMillis);
            }
          } catch (IOException | InterruptedException | RuntimeException failure) {
            LOG.debug("the election is left to Ratis", failure);
          } finally {
            asking.remove(group);
          }
        });
  }

  /** Stands if that is due and promises to succeed; true when it was due and did not. */
  private boolean asksInVain(
      RaftServer.Division replica, RaftPeerId leader, RaftPeerId other, long timeoutMillis)
      throws IOException {
    TermIndex last = replica.getRaftLog().getLastEntryTermIndex();
    if (last == null
        || !missesLeader(replica, timeoutMillis)
        || !other.equals(otherFollower(replica, leader))) {
      return false;
    }
    long term = replica.getInfo().getCurrentTerm();
    RaftServer server = replica.getRaftServer();
    RequestVoteReplyProto promise =
        server
            .getServerRpc()
            .requestVote(
                RequestVoteRequestProto.newBuilder()
                    .setServerRequest(RatisNames.head(replica, replica.getId(), other))
                    .setPreVote(true)
                    .setCandidateTerm(term)
                    .setCandidateLastEntry(last.toProto())
                    .build());
    if (promise.getServerReply().getSuccess()
        && promise.getTerm() == term
        && missesLeader(replica, timeoutMillis)) {
      LOG.info(
          "leader lost partition={} leader={} term={}",
          RatisNames.partition(replica.getMemberId().getGroupId()).number(),
          leader,
          term);
      // Ratis stands at once only for a leader that hands over, and refuses if it has another by
      // now.
      server.startLeaderElection(
          StartLeaderElectionRequestProto.newBuilder()
              .setServerRequest(RatisNames.head(replica, leader, replica.getId()))
              .setLeaderLastEntry(last.toProto())
              .build());
      return false;
    }
    return true;
  }

  private boolean missesLeader(RaftServer.Division replica, long timeoutMillis) {
    return RatisNames.isOpen(replica.getInfo())
        && replica.getInfo().isFollower()
        && silenceMillis(replica) >= timeoutMillis;
  }

  /** 0 while it still writes what it was sent. */
  private static long silenceMillis(RaftServer.Division replica) {
    var follower = replica.getInfo().getRoleInfoProto().getFollowerInfo();
    return follower.getOutstandingOp() > 0 ? 0 : follower.getLeaderInfo().getLastRpcElapsedTimeMs();
  }

  /** The third voter, if the leader and this replica are two of three that do not change. */
  private static @Nullable RaftPeerId otherFollower(
      RaftServer.Division replica, RaftPeerId leader) {
    List<RaftPeerId> voters = new ArrayList<>(RatisNames.steadyVoters(replica.getRaftConf()));
    return voters.remove(leader) && voters.remove(replica.getId()) && voters.size() == 1
        ? voters.getFirst()
        : null;
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
