package io.tern.node.raft.replica;

import io.tern.disk.AppliedIndex;
import io.tern.disk.CommandCodec;
import io.tern.disk.DiskFault;
import io.tern.disk.MessageReader;
import io.tern.node.raft.NodeMemory;
import io.tern.node.raft.RaftPorts;
import io.tern.node.raft.checkpoints.PinnedCheckpoint;
import io.tern.node.raft.checkpoints.ReplicaFolders;
import io.tern.node.raft.log.GroupFile;
import io.tern.node.raft.log.LogRecovery;
import io.tern.node.raft.ratis.RatisNames;
import io.tern.node.raft.recovery.PartitionMarks;
import io.tern.node.raft.workarounds.Installation;
import io.tern.node.raft.workarounds.TermIndexCache;
import io.tern.state.AppliedEntry;
import io.tern.state.Entry;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's copy of a partition as Ratis sees it: log entries in, machine, one batch of rows out.
 * {@code RaftNode} makes one for each partition; Ratis calls the rest.
 *
 * <p>Whatever goes wrong in here ends the process: Ratis would only close the partition and leave
 * the node looking well.
 */
public final class Replica extends BaseStateMachine {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);
  private static final CompletableFuture<Message> EMPTY =
      CompletableFuture.completedFuture(Message.EMPTY);

  private final PartitionId partition;
  private final RaftPorts ports;
  private final BooleanSupplier nodeIsClosing;
  private final ReplicaFolders shelf;
  private final Installation installation = new Installation();
  private final PartitionMarks marks;
  private final AppliedMembers members;
  private final TermEvents events;

  private volatile LivePartition live;
  private volatile @Nullable Path logFolder;
  private volatile AppliedState applied = AppliedState.NONE;

  private final ReplicaEnd end;
  public final NodeMemory.Part memory;
  public final TrafficMeter meter;
  public final PauseMeter pauses;

  /** Ratis closes the partition here when its membership ends, and that is as it should be. */
  private volatile boolean leaving;

  /** The term of the newest configuration entry; every leader begins with one. */
  private long configurationTerm;

  public Replica(
      PartitionId partition,
      Path folder,
      GroupFile group,
      RaftPorts ports,
      Executor endings,
      BooleanSupplier nodeIsClosing) {
    this.partition = partition;
    this.ports = ports;
    this.nodeIsClosing = nodeIsClosing;
    this.shelf = new ReplicaFolders(partition, folder, ports);
    shelf.forgetPins();
    this.events = new TermEvents(partition, ports.listener(), endings);
    this.marks = new PartitionMarks(folder);
    this.members = new AppliedMembers(group, marks);
    this.leaving = marks.find(PartitionMarks.Mark.LEAVING).isPresent();
    this.end = new ReplicaEnd(partition, ports.clock());
    this.memory = ports.memory().open();
    this.meter = new TrafficMeter(ports.clock());
    this.pauses = new PauseMeter(ports.clock()::monotonicNanos);
    boolean suspect = marks.find(PartitionMarks.Mark.SUSPECT).isPresent();
    this.live = suspect ? shelf.open(ports, Long.MAX_VALUE) : shelf.open(ports);
    shelf.restored(live.restored());
  }

  // Opening and closing.

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    logFolder = storage.getStorageDir().getCurrentDir().toPath();
    getLifeCycle().startAndTransition(this::standAtCheckpoint);
  }

  /** Only says so: the apply thread may be in the middle of an entry. */
  @Override
  public void pause() {
    installation.end();
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /** On the apply thread, after a checkpoint was fetched: begins again from that one. */
  @Override
  public void reinitialize() {
    orEndNode(() -> {
      live.close();
      live = shelf.open(ports);
      shelf.installed(live.restored());
      getLifeCycle().startAndTransition(this::standAtCheckpoint);
      return null;
    });
  }

  private void standAtCheckpoint() {
    AppliedIndex restored = live.restored();
    setLastAppliedTermIndex(TermIndex.valueOf(restored.term(), restored.index()));
    memory.holds(live.machine());
    events.machineOpened(restored, live.machine());
    applied = new AppliedState(restored, live.hash());
  }

  @Override
  public void close() {
    endedBy("Ratis closed the partition");
    closeStore();
  }

  public void closeStore() {
    shelf.stopFetching();
    live.close();
    memory.end();
  }

  @Override
  public void notifyServerShutdown(RoleInfoProto role, boolean allServers) {
    endedBy("Ratis shut the partition down");
  }

  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
    fail(new IllegalStateException("The log failed", cause));
  }

  /** Ratis closes a partition when it cannot read its log, and does not say so. */
  private void endedBy(String what) {
    boolean unexpected = !nodeIsClosing.getAsBoolean() && !leaving && members.hasVote(getId());
    if (unexpected) {
      checkLog();
      if (events.isLeading()) {
        fail(new IllegalStateException(what + " while it leads"));
      }
    }
    end.ended(unexpected ? what : null);
  }

  /** From now on its end is no surprise, or is one again. */
  public void leaves(boolean leaving) {
    this.leaving = leaving;
  }

  public ReplicaEnd end() {
    return end;
  }

  /** Ends the node if a closed segment of the log is damaged; may be called from any thread. */
  public void checkLog() {
    Path current = logFolder;
    if (current != null) {
      LogRecovery.damageOfClosed(current).ifPresent(this::fail);
    }
  }

  /** From any thread: this replica must not go on. The next start verifies what it opens. */
  public void fail(Throwable failure) {
    DiskFault fault = ReplicaFailure.faultOf(failure).orElse(null);
    if (fault == DiskFault.DAMAGED || fault == DiskFault.FAILED) {
      try {
        marks.set(PartitionMarks.Mark.SUSPECT, String.valueOf(failure.getMessage()));
      } catch (IOException e) {
        failure.addSuppressed(e);
      }
    }
    ports.fatal().accept(new ReplicaFailure(partition, failure));
  }

  // Entries.

  /** Takes proposals of this process only: the log is nobody else's to write. */
  @Override
  public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
    TransactionContext transaction = super.startTransaction(request);
    if (Proposal.in(request) == null) {
      transaction.setException(new IOException("Only the node itself may write to its log"));
    }
    return transaction;
  }

  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction) {
    Proposal proposal = Proposal.in(transaction);
    if (proposal != null) {
      proposal.enterLog();
    }
    return transaction;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    return orEndNode(() -> {
      LogEntryProto logged = transaction.getLogEntry();
      AppliedIndex index = new AppliedIndex(logged.getTerm(), logged.getIndex());
      Proposal proposal = Proposal.in(transaction);
      var data = logged.getStateMachineLogEntry().getLogData();
      Entry entry =
          proposal == null ? CommandCodec.decodeEntry(SharedBytes.of(data)) : proposal.entry();
      long beganNanos = meter.nowNanos();
      AppliedEntry applied = live.apply(index, entry, data.size());
      meter.applied(entry, data.size(), applied, beganNanos);
      events.entryApplied(index, entry.time(), applied, live.machine());
      updateLastAppliedTermIndex(index.term(), index.index());
      this.applied = new AppliedState(index, live.hash());
      memory.holds(live.machine());
      if (proposal != null) {
        proposal.applied(applied);
      }
      return EMPTY;
    });
  }

  /** On the apply thread: an entry of Ratis' own, which changes nothing of ours. */
  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    super.notifyTermIndexUpdated(term, index);
    applied = new AppliedState(new AppliedIndex(term, index), applied.hash());
  }

  /** From any thread: how far the replica got, and what came of it. */
  public AppliedState applied() {
    return applied;
  }

  /** Ratis removes entries that conflict with the leader's. */
  @Override
  public CompletableFuture<Void> truncate(long index) {
    LOG.info("Partition {} truncates its log from entry {}", partition.number(), index);
    return CompletableFuture.completedFuture(null);
  }

  /** A read point: by the time Ratis asks, everything committed before is applied. */
  @Override
  public CompletableFuture<Message> query(Message request) {
    return EMPTY;
  }

  // Checkpoints.

  /** Names exactly what the replica was restored from or wrote: replay begins behind it. */
  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    AppliedIndex newest = shelf.newest();
    return newest.isNone()
        ? null
        : new CheckpointInfo(TermIndex.valueOf(newest.term(), newest.index()));
  }

  /** On the apply thread. Returns no index, so that purging is left to {@code LogRetention}. */
  @Override
  public long takeSnapshot() {
    return orEndNode(() -> {
      TermIndex last = getLastAppliedTermIndex();
      AppliedIndex index = new AppliedIndex(last.getTerm(), last.getIndex());
      if (index.index() > shelf.newest().index() && mayBeStored()) {
        live.beginCheckpoint(shelf.place(index), index);
      }
      return RaftLog.INVALID_LOG_INDEX;
    });
  }

  /** An earlier release would misread a checkpoint of its own level that has the present format. */
  private boolean mayBeStored() {
    return partition.isCatalogue() || live.machine().logic() >= FeatureLevel.OLDEST_SERVED;
  }

  /** From the timer: is it time, or did the log grow by that much? */
  public boolean checkpointIsDue(long logBytes, boolean intervalOver) {
    long sinceCheckpoint = live.logBytesSinceCheckpoint();
    return sinceCheckpoint >= logBytes || (sinceCheckpoint > 0 && intervalOver);
  }

  /** From the timer, a moment before Ratis is asked to have the checkpoint taken. */
  public void prepareCheckpoint() {
    live.prepareCheckpoint();
  }

  /** From the timer, after {@link #takeSnapshot}: only then is the checkpoint durable. */
  public void finishCheckpoint() throws IOException {
    live.finishCheckpoint(shelf);
  }

  public ReplicaFolders shelf() {
    return shelf;
  }

  public AppliedIndex newestCheckpoint() {
    return shelf.newest();
  }

  public PinnedCheckpoint pinCheckpoint() {
    return shelf.pin(live.reader().segments(), members::stored);
  }

  /** Fetches the leader's checkpoint; Ratis then pauses and reinitializes this replica. */
  @Override
  @SuppressWarnings("NullAway") // To Ratis, null means that nothing was installed.
  public CompletableFuture<@Nullable TermIndex> notifyInstallSnapshotFromLeader(
      RoleInfoProto role, TermIndex firstInLeadersLog) {
    String leader = role.getFollowerInfo().getLeaderInfo().getId().getId().toStringUtf8();
    return installation.begin(
        firstInLeadersLog,
        RatisNames.division(getServer().join(), partition),
        truncate ->
            shelf.fetch(leader, firstInLeadersLog.getIndex() - 1, members.storingAfter(truncate)));
  }

  public Installation installation() {
    return installation;
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
    TermIndexCache.clear();
    if (self.getPeerId().equals(leader)) {
      events.elected();
    }
    if (leader != null) {
      events.knows(leader.toString());
    }
  }

  @Override
  public void notifyConfigurationChanged(
      long term, long index, RaftConfigurationProto configuration) {
    configurationTerm = term;
    orEndNode(() -> {
      members.apply(term, index, configuration);
      return null;
    });
  }

  @Override
  public void notifyLeaderReady() {
    orEndNode(() -> {
      events.ready(configurationTerm, live.lastTime(), live.machine());
      return null;
    });
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    events.deposed();
  }

  /** For reads of bodies, from any thread; of the store that is open now. */
  public MessageReader reader() {
    return live.reader().telling(this::fail);
  }

  private <T extends @Nullable Object> T orEndNode(PauseMeter.Step<T> step) {
    try {
      return pauses.time(step);
    } catch (Throwable failure) {
      fail(failure);
      throw new IllegalStateException("The replica stopped: " + partition, failure);
    }
  }
}
