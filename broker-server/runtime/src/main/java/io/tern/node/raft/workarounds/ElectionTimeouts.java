package io.tern.node.raft.workarounds;

import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftSettings;
import io.tern.state.limits.ElectionLimits;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches a node's replicas for delays and failed elections, and gives Ratis the timeouts that
 * {@link ElectionBackoff} derives from them. Heartbeats and the time for which a follower refuses
 * its vote never change, so nodes with different timeouts are safe together.
 */
public final class ElectionTimeouts {
  private static final Logger LOG = LoggerFactory.getLogger(ElectionTimeouts.class);

  /** When a term began that was already under way at the first look. */
  private static final long UNKNOWN = Long.MIN_VALUE;

  /** What the last look saw of one replica; its silence is 0 while it knows no leader. */
  private record Observation(long term, long termBeganMillis, long silenceMillis) {}

  private final RaftSettings settings;
  private final ElectionBackoff backoff;
  private final WallClock clock = WallClock.system();

  /** For how long the replica that has tried longest has been asking for votes. */
  private volatile long candidacyMillis;

  /** The last two times that it took to store a small file, as a vote is stored. */
  private volatile long lastWriteMillis;

  private volatile long earlierWriteMillis;

  // Used by the watching thread alone.
  private Map<RaftGroupId, Observation> observed = Map.of();
  private long lastLookMillis = UNKNOWN;

  public ElectionTimeouts(RaftSettings settings) {
    this.settings = settings;
    this.backoff = new ElectionBackoff(settings.electionTimeoutMillis());
  }

  /** A follower that has not heard its leader for so long may begin an election. */
  int minMillis() {
    return backoff.timeoutMillis();
  }

  /** After so long it does, so that a failover fits into the time for which a request is routed. */
  int dueMillis() {
    return minMillis() + settings.electionMaxMillis() - settings.electionMinMillis();
  }

  /** After so long a leader that no majority has answered steps down. */
  private int maxMillis() {
    return maxMillis(minMillis());
  }

  private int maxMillis(int minMillis) {
    return settings.electionMaxMillis() + 2 * (minMillis - settings.electionMinMillis());
  }

  /** Each round of an election that gets no answer in time is given more time than the last. */
  private int candidateMaxMillis() {
    return Math.clamp(2 * candidacyMillis, maxMillis(), maxMillis(backoff.ceilingMillis()));
  }

  /** Reports how long the disk took to store a small file. */
  public void diskTook(long millis) {
    earlierWriteMillis = lastWriteMillis;
    lastWriteMillis = millis;
  }

  /** Without this, nodes with slow disks begin the next election before the votes are stored. */
  private long voteAllowanceMillis() {
    return ElectionLimits.VOTE_WRITES
        * Math.min(
            Math.min(lastWriteMillis, earlierWriteMillis), ElectionLimits.GROWN_TIMEOUT_MILLIS);
  }

  /** After a longer pause of this process the others have elected new leaders in any case. */
  public TimeDuration longestTolerablePause() {
    return millis(maxMillis(backoff.ceilingMillis()));
  }

  /**
   * Makes a replica ask this class for its timeouts. Ratis keeps them in a final field and has no
   * way to change them, hence the reflection; see docs/design/replication.md.
   */
  public void govern(RaftServer.Division replica) {
    try {
      Field field = replica.getClass().getDeclaredField("divisionProperties");
      field.setAccessible(true);
      field.set(replica, new Current(replica, replica.properties()));
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException(
          "Cannot access the election timeouts in this version of Ratis", changed);
    }
  }

  /** Until its first election has ended, a replica reads its timeouts from these properties. */
  public void applyToFirstElections(RaftProperties properties) {
    if (settings.firstElectionMinMillis() < settings.electionMinMillis()) {
      // A node that starts alone waits for nobody.
      return;
    }
    long addedToMax = candidateMaxMillis() + voteAllowanceMillis() - settings.electionMaxMillis();
    int addedToMin = minMillis() - settings.electionMinMillis();
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
        properties, millis(settings.firstElectionMaxMillis() + addedToMax));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
        properties, millis(settings.firstElectionMinMillis() + addedToMin));
  }

  /** Called by one thread, which pauses for {@code electionMinMillis} between two calls. */
  void look(List<RaftServer.Division> replicas, RaftProperties properties) {
    long now = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    int before = minMillis();
    long stallMillis =
        lastLookMillis == UNKNOWN ? 0 : now - lastLookMillis - settings.electionMinMillis();
    lastLookMillis = now;
    backoff.delayed(stallMillis, now);
    String cause = minMillis() > before ? "this node is short of CPU or was paused" : "";
    Map<RaftGroupId, Observation> seen = new HashMap<>();
    long candidacy = 0;
    for (RaftServer.Division replica : replicas) {
      RoleInfoProto role = replica.getInfo().getRoleInfoProto();
      seen.put(replica.getMemberId().getGroupId(), observe(replica, role, now));
      candidacy = Math.max(candidacy, role.hasCandidateInfo() ? role.getRoleElapsedTimeMs() : 0);
    }
    observed = seen;
    candidacyMillis = candidacy;
    backoff.advance(now);
    applyToFirstElections(properties);
    if (minMillis() > before) {
      LOG.info(
          "election timeout raised millis={} cause={}",
          minMillis(),
          cause.isEmpty() ? "elections fail or other nodes answer late" : cause);
    } else if (minMillis() < before) {
      LOG.info("election timeout lowered millis={}", minMillis());
    }
  }

  private Observation observe(RaftServer.Division replica, RoleInfoProto role, long now) {
    long term = replica.getInfo().getCurrentTerm();
    boolean hasLeader = replica.getInfo().getLeaderId() != null;
    long silence = hasLeader ? silenceMillis(role) : 0;
    Observation last = observed.get(replica.getMemberId().getGroupId());
    if (last == null) {
      return new Observation(term, UNKNOWN, silence);
    }
    if (term != last.term()) {
      if (last.termBeganMillis() != UNKNOWN) {
        backoff.termEnded(now - last.termBeganMillis(), now);
      }
      return new Observation(term, now, silence);
    }
    if (hasLeader && silence < last.silenceMillis()) {
      backoff.delayed(last.silenceMillis(), now);
    }
    return new Observation(term, last.termBeganMillis(), silence);
  }

  /** Since a follower heard its leader, or a leader any of its followers. */
  private static long silenceMillis(RoleInfoProto role) {
    return role.hasFollowerInfo()
        ? role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()
        : role.getLeaderInfo().getFollowerInfoList().stream()
            .mapToLong(ServerRpcProto::getLastRpcElapsedTimeMs)
            .min()
            .orElse(0);
  }

  private static TimeDuration millis(long millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }

  /** The timeouts of one replica at the moment in which Ratis asks. */
  private final class Current implements DivisionProperties {
    private final RaftServer.Division replica;
    private final DivisionProperties fixed;

    Current(RaftServer.Division replica, DivisionProperties fixed) {
      this.replica = replica;
      this.fixed = fixed;
    }

    /** Ratis asks in this form for how long a follower refuses its vote. */
    @Override
    public TimeDuration minRpcTimeout() {
      return fixed.minRpcTimeout();
    }

    /** And in this form for election timeouts; a leader derives its heartbeats from it. */
    @Override
    public int minRpcTimeoutMs() {
      return replica.getInfo().isLeader() ? fixed.minRpcTimeoutMs() : minMillis();
    }

    @Override
    public TimeDuration maxRpcTimeout() {
      int usualMillis = replica.getInfo().isCandidate() ? candidateMaxMillis() : maxMillis();
      return millis(
          usualMillis + (replica.getInfo().getLeaderId() == null ? voteAllowanceMillis() : 0));
    }

    @Override
    public TimeDuration rpcSleepTime() {
      return fixed.rpcSleepTime();
    }

    @Override
    public TimeDuration rpcSlownessTimeout() {
      return fixed.rpcSlownessTimeout();
    }
  }
}
