package io.tern.node.raft.transport;

import io.tern.node.config.WallClock;
import io.tern.node.raft.ratis.RatisNames;
import io.tern.node.raft.workarounds.NextIndex;
import io.tern.node.raft.workarounds.WakeSignal;
import io.tern.state.limits.CatchUpLimits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Sends a leader's entries to one follower as Ratis does, but for four cases. One is a listener
 * that joined late, see {@link #asMember}. One is a follower that is stopping or starting, see
 * {@link #getWaitTimeMs}. Two are of a follower that was given a checkpoint. One whose checkpoint
 * ends right before the leader's first entry can go on from there. Ratis, which has no entry before
 * that one to name, asks it to get a checkpoint, hears that it has one, and asks again, until the
 * leader changes. The other is {@link NextIndex}.
 *
 * <p>It also repeats the request to install a checkpoint, see {@link #askToInstallAgain}.
 *
 * <p>It is woken only when there is something to send, and no more often than its {@link
 * AppendThrottle} says. Followers of the catalogue have none: callers wait for their mirrors.
 */
final class PeerAppender extends GrpcLogAppender {
  private static final long SAME_MOMENT_MILLIS = 10;

  private final NextIndex nextIndex = new NextIndex();
  private final WakeSignal signal = new WakeSignal();
  private final WallClock clock = WallClock.system();
  private final @Nullable AppendThrottle pace;
  private final HeartbeatTicks ticks;
  private final PeerAppenders.Term term;
  private final AtomicBoolean checkpointWaits = new AtomicBoolean();

  /** Used by the thread of the appender alone. */
  private boolean asked;

  private volatile long nextProgressReportNanos = clock.monotonicNanos();

  /** The newest commit for which a follower of the catalogue got a heartbeat of its own. */
  private volatile long announcedCommit;

  /** Those that the pace was last told of; used by the thread of the appender alone. */
  private @Nullable RaftConfiguration members;

  PeerAppender(RaftServer.Division server, PeerAppenders.Term term, FollowerInfo follower) {
    super(server, term, follower);
    this.term = term;
    this.ticks = new HeartbeatTicks(server.properties().minRpcTimeoutMs() / 2);
    this.pace =
        RatisNames.partition(server.getMemberId().getGroupId()).isCatalogue()
            ? null
            : new AppendThrottle(follower.getId(), term.quicker(), clock.monotonicNanos());
  }

  /**
   * A leader that is elected during a removal completes it, but keeps its appender for the former
   * member. Adding that member again would then block all changes for the rest of the term.
   */
  @Override
  public void start() {
    boolean isMember =
        getServer()
                .getRaftConf()
                .getPeer(getFollowerId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
            != null;
    if (isMember || getLeaderState().isFollowerBootstrapping(getFollower())) {
      term.leadership().started(this);
      super.start();
    } else {
      // Removes this appender, and makes another only for a member.
      getLeaderState().restart(this);
    }
  }

  @Override
  public CompletableFuture<LifeCycle.State> stopAsync() {
    term.stopped(this);
    return super.stopAsync();
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return signal;
  }

  /** Ratis calls it for each new entry, each answer and each commit. */
  @Override
  public void notifyLogAppender() {
    if (pace != null) {
      pace.acknowledged(getFollower().getMatchIndex());
      if (pace.letsSleep()) {
        return;
      }
    }
    if (!isRunning() || shouldSendAppendEntries() || owes(getRaftLog().getLastCommittedIndex())) {
      signal.signal();
    }
  }

  /**
   * After the follower was asked, it is sent entries once, and is asked again if that was of no
   * use. A checkpoint is of committed entries, so that the entry before need not be compared.
   */
  @Override
  public boolean shouldInstallSnapshot(boolean hasSnapshot) {
    boolean should = super.shouldInstallSnapshot(hasSnapshot);
    asked = checkpointWaits.getAndSet(false) || (should && !(asked && goesOnFromItsCheckpoint()));
    return asked;
  }

  /** The follower has fetched a checkpoint, and opens it at the next request to install one. */
  void askToInstallAgain() {
    checkpointWaits.set(true);
  }

  private boolean goesOnFromItsCheckpoint() {
    long next = getFollower().getNextIndex();
    return next == getFollower().getSnapshotIndex() + 1 && next == getRaftLog().getStartIndex();
  }

  /**
   * A listener that joined a running group stays a beginner in Ratis until the leader changes, and
   * answers no reads. Once the members name it, it is told that it is one.
   */
  private @Nullable AppendEntriesRequestProto asMember(
      @Nullable AppendEntriesRequestProto request) {
    return request != null
            && request.getInitializing()
            && getServer().getRaftConf().getPeer(getFollowerId(), RaftPeerRole.LISTENER) != null
        ? request.toBuilder().setInitializing(false).build()
        : request;
  }

  /**
   * How long to rest. After its stream ended Ratis wants to send something at once, to open the
   * next one; with nothing to send before the next heartbeat it would look for it without a pause,
   * and take a whole core for as long as the follower stops or starts.
   */
  @Override
  public long getWaitTimeMs() {
    long rest = pace == null ? 0 : pace.rest(clock.monotonicNanos());
    if (rest > 0) {
      return rest;
    }
    if (hasAppendEntries()) {
      return super.getWaitTimeMs();
    }
    long committed = getRaftLog().getLastCommittedIndex();
    if (owes(committed)) {
      announcedCommit = committed;
      triggerHeartbeat();
    }
    long untilTick = ticks.waitMillis(clock.monotonicNanos());
    if (untilTick == 0 && !hasJustHadHeartbeat()) {
      triggerHeartbeat();
    }
    return Math.clamp(getHeartbeatWaitTimeMs(), 0, untilTick);
  }

  /**
   * Ratis tells of a commit with its next heartbeat only. Whoever changes the catalogue at a
   * follower would wait a quarter of a second for the mirror there.
   */
  private boolean owes(long committed) {
    return pace == null
        && committed > announcedCommit
        && getFollower().getMatchIndex() >= committed
        && !hasPendingDataRequests();
  }

  /** Woken a little late for a tick, Ratis finds one due by itself. */
  private boolean hasJustHadHeartbeat() {
    return getFollower().getLastHeartbeatSendTime().elapsedTimeMs() < SAME_MOMENT_MILLIS;
  }

  /** Asked whether a heartbeat is due, which goes before entries. */
  @Override
  public long getHeartbeatWaitTimeMs() {
    long wait = super.getHeartbeatWaitTimeMs();
    return nextIndex.areEntriesDue() && hasAppendEntries() ? Math.max(1, wait) : wait;
  }

  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    AppendEntriesRequestProto request = asMember(super.newAppendEntriesRequest(callId, heartbeat));
    if (request == null) {
      return null;
    }
    AppendEntriesRequestProto.Builder lean = request.toBuilder();
    if (!progressReportIsDue()) {
      lean.clearCommitInfos();
    }
    if (request.getEntriesCount() > 0) {
      nextIndex.entriesSent();
      ticks.entriesSent();
      if (pace != null) {
        tellVoters(pace);
        lean.setLeaderCommit(pace.send(request.getLeaderCommit(), clock.monotonicNanos()));
      }
    }
    return lean.build();
  }

  /** Followers need to know how far each member has committed only for {@code LogRetention}. */
  private boolean progressReportIsDue() {
    long nowNanos = clock.monotonicNanos();
    if (nowNanos - nextProgressReportNanos < 0) {
      return false;
    }
    nextProgressReportNanos =
        nowNanos + TimeUnit.MILLISECONDS.toNanos(CatchUpLimits.PROGRESS_REPORT_MILLIS);
    return true;
  }

  private void tellVoters(AppendThrottle told) {
    RaftConfiguration now = getServer().getRaftConf();
    if (!now.equals(members)) {
      members = now;
      told.votersAre(RatisNames.steadyVoters(now));
    }
  }

  /** Called by the threads of both streams of answers. */
  @Override
  protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
    if (!isRunning()) {
      return replyNextIndex; // The log may be closed.
    }
    // During an installation a follower names the end of its own log, which may be beyond ours.
    long next = Math.min(replyNextIndex, getRaftLog().getNextIndex());
    return nextIndex.afterInconsistency(
        requestFirstIndex, next, super.getNextIndexForInconsistency(requestFirstIndex, next));
  }
}
