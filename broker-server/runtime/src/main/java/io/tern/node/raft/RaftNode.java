package io.tern.node.raft;

import io.tern.disk.MessageReader;
import io.tern.node.config.WallClock;
import io.tern.node.raft.ReplicaStatus.Role;
import io.tern.node.raft.checkpoints.PinnedCheckpoint;
import io.tern.node.raft.disk.DiskProbe;
import io.tern.node.raft.log.GroupFile;
import io.tern.node.raft.log.LogStats;
import io.tern.node.raft.ratis.RaftErrors;
import io.tern.node.raft.ratis.RatisHost;
import io.tern.node.raft.ratis.RatisNames;
import io.tern.node.raft.recovery.Healings;
import io.tern.node.raft.recovery.PartitionVerifier;
import io.tern.node.raft.replica.Proposal;
import io.tern.node.raft.replica.Replica;
import io.tern.node.raft.replica.ReplicaStatuses;
import io.tern.node.raft.transport.RaftIdentity;
import io.tern.node.raft.workarounds.ConfirmedReads;
import io.tern.node.raft.workarounds.DurableVotes;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.RaftServer;

/**
 * Replication of all partitions of this node: one Ratis server, a group for each partition. The
 * node makes one, starts it, puts entries in by {@link #submit} and hears of everything by its
 * {@link TermListener}.
 */
public final class RaftNode implements Replication, AutoCloseable {

  private final ExecutorService endings =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("raft-terms").factory());
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();
  private final AtomicBoolean closing = new AtomicBoolean();
  private final RaftSettings settings;
  private final DiskProbe probe;
  private final Healings healings;
  private final HostedReplicas hosted;
  private final Handovers handovers;
  private final StalledReplicas stalls;
  final RaftMaintenance caretaker;

  /**
   * A node with the replicas that its folder holds. Nothing is opened before {@link #start}.
   *
   * @param selfId which of the peers this node is
   * @param peers the nodes that are known before the logs are read, this one too; the members of
   *     partitions that are founded now
   * @param founding partitions that this node founds together with the peers, or founded before
   */
  public RaftNode(
      RaftSettings settings,
      String selfId,
      List<Peer> peers,
      Collection<PartitionId> founding,
      RaftPorts ports) {
    RaftSettings.check();
    Peer self =
        peers.stream()
            .filter(peer -> peer.id().equals(selfId))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException(selfId + " is not among " + peers));
    List<RaftPeer> founders = peers.stream().map(RatisNames::peer).toList();
    this.settings = settings;
    this.probe = new DiskProbe(settings.data());
    PartitionVerifier exam =
        new PartitionVerifier(
            settings,
            founders,
            (partition, folder) ->
                new Replica(
                    partition,
                    folder,
                    new GroupFile(settings, partition),
                    ports,
                    endings,
                    closing::get));
    this.healings = new Healings(settings, selfId, peers, ports, exam);
    this.hosted =
        new HostedReplicas(
            settings,
            selfId,
            founders,
            exam,
            new RatisHost(
                settings,
                self,
                clientId,
                calls,
                ports.tls(),
                new RaftIdentity(ports.gate(), ports.names())),
            healings,
            founding);
    this.handovers = new Handovers(hosted, clientId, this::nextCall);
    this.stalls = new StalledReplicas(selfId, hosted, ports);
    this.caretaker = new RaftMaintenance(settings, this, ports);
  }

  /**
   * Examines the logs, opens the checkpoints and joins the other nodes; returns before there is a
   * leader, and before damaged replicas are healed. Throws {@code PartitionDamaged} when there are
   * no others to heal one from.
   */
  public void start() {
    DurableVotes.check();
    try {
      Files.createDirectories(settings.data());
      probe.probeAtStart();
      // Orders of the other nodes may come already.
      synchronized (hosted) {
        hosted.start();
      }
    } catch (IOException e) {
      close();
      throw new UncheckedIOException("Cannot start Raft replication", e);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
    caretaker.start();
  }

  /** What makes and ends replicas while the node runs, and changes the members of partitions. */
  public GroupChanges changes() {
    return new GroupChanges(hosted, clientId, this::nextCall, this::takeCheckpoint);
  }

  /** Which partitions this node has a replica of. */
  public Set<PartitionId> partitions() {
    return hosted.partitions();
  }

  /**
   * Puts an entry into the log of a partition that this node leads. Entries submitted one after
   * another by one thread are applied in that order. The future ends with what came of the entry,
   * on the apply thread, or with a {@link RaftFailure}; what depends on it must be short and must
   * not wait for anything.
   */
  @Override
  public CompletableFuture<AppliedEntry> submit(PartitionId partition, EncodedEntry entry) {
    Proposal proposal = new Proposal(entry);
    var _ =
        call(partition, proposal, RaftClientRequest.writeRequestType())
            .handle(RaftErrors::in)
            .whenComplete((failure, _) -> {
              // After success the replica has completed it, unless the leadership changed.
              if (!proposal.outcome().isDone()) {
                proposal.failed(failure);
              }
            });
    return proposal.outcome();
  }

  /**
   * A read point, at the leader and at followers: when the future ends, this node's replica has
   * applied everything that was committed before the call.
   */
  public CompletableFuture<Void> barrier(PartitionId partition) {
    return division(partition)
        .map(ConfirmedReads::beforeRead)
        .orElseGet(() -> CompletableFuture.completedFuture(null))
        .thenCompose(_ ->
            RaftErrors.succeeded(
                call(partition, Message.EMPTY, RaftClientRequest.readRequestType())));
  }

  private CompletableFuture<RaftClientReply> call(
      PartitionId partition, Message message, RaftClientRequest.Type type) {
    RaftServer.Division division = hosted.division(partition);
    if (division == null || closing.get()) {
      return CompletableFuture.failedFuture(
          RaftFailure.unavailable("Partition " + partition.number() + " is not open on this node"));
    }
    try {
      RaftClientRequest request =
          RaftClientRequest.newBuilder()
              .setClientId(clientId)
              .setServerId(division.getId())
              // Not that of getGroup(): Ratis cannot list the members while a vote comes or goes.
              .setGroupId(division.getMemberId().getGroupId())
              .setCallId(nextCall())
              .setMessage(message)
              .setType(type)
              .build();
      // Straight at the division: by way of the server the caller would wait for another thread.
      return ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request);
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private long nextCall() {
    return calls.incrementAndGet();
  }

  /** Who leads; an empty text when the replica here knows nobody, nothing without a sound one. */
  public Optional<String> knownLeader(PartitionId partition) {
    return hosted.leader(partition);
  }

  /** This node leads, and has applied all that earlier leaders committed. */
  public boolean isLeaderReady(PartitionId partition) {
    RaftServer.Division division = hosted.division(partition);
    return division != null && division.getInfo().isLeaderReady();
  }

  @Override
  public ReplicaStatus status(PartitionId partition) {
    ReplicaStatus status = statusInRatis(partition);
    return stalls.stalled().contains(partition) ? status.withRole(Role.HEALING) : status;
  }

  ReplicaStatus statusInRatis(PartitionId partition) {
    Replica replica = hosted.find(partition);
    return replica == null || isHealing(partition)
        ? ReplicaStatus.healing(partition)
        : ReplicaStatuses.of(partition, hosted.division(partition), replica, probe.isLow());
  }

  /** How large the log of this node's replica is, and how fast; empty while it is not open. */
  public Optional<LogStats> log(PartitionId partition) {
    return Optional.ofNullable(hosted.division(partition)).flatMap(LogStats::of);
  }

  /** The longest recent step of a replica's apply thread; 0 without a replica. */
  public double longestPauseSeconds(PartitionId partition) {
    Replica replica = hosted.find(partition);
    return replica == null ? 0 : replica.pauses.longestSeconds();
  }

  /** Where all replicas of this node stand, by partition. */
  public List<ReplicaStatus> statuses() {
    return partitions().stream().map(this::status).toList();
  }

  public RaftProgress progress() {
    return new RaftProgress(hosted, probe);
  }

  public StalledReplicas stalls() {
    return stalls;
  }

  public Handovers handovers() {
    return handovers;
  }

  @Override
  public PinnedCheckpoint pinCheckpoint(PartitionId partition) {
    if (isHealing(partition)) {
      throw RaftFailure.unavailable(
          "Partition " + partition.number() + " is being rebuilt on this node");
    }
    return replica(partition).pinCheckpoint();
  }

  @Override
  public MessageReader reader(PartitionId partition) {
    return replica(partition).reader();
  }

  @Override
  public Bytes members(PartitionId partition) {
    return new GroupFile(settings, partition).bytes();
  }

  /** Writes to disk what waits in memory, so that a checkpoint soon after is quick. */
  public void prepareCheckpoint(PartitionId partition) {
    replica(partition).prepareCheckpoint();
  }

  @Override
  public CompletableFuture<Void> takeCheckpoint(PartitionId partition) {
    return caretaker.takeCheckpoint(partition);
  }

  /**
   * For the caretaker. Ratis never cancels the timeout of a request, which then fails whichever
   * request is pending. So one that times out early is repeated.
   */
  CompletableFuture<Void> askForSnapshot(PartitionId partition, long timeoutMillis) {
    long beganNanos = WallClock.system().monotonicNanos();
    return requestSnapshot(partition, timeoutMillis)
        .exceptionallyComposeAsync(failure -> {
          long tookNanos = WallClock.system().monotonicNanos() - beganNanos;
          long leftMillis = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(tookNanos);
          return leftMillis > 0
                  && RaftFailure.causeOf(failure).getCause() instanceof TimeoutIOException
              ? askForSnapshot(partition, leftMillis)
              : CompletableFuture.failedFuture(failure);
        });
  }

  private CompletableFuture<Void> requestSnapshot(PartitionId partition, long timeoutMillis) {
    RaftServer running = hosted.server();
    if (running == null) {
      return CompletableFuture.failedFuture(RaftFailure.unavailable("not started"));
    }
    return RaftErrors.succeeded(
        running.snapshotManagementAsync(
            SnapshotManagementRequest.newCreate(
                clientId,
                running.getId(),
                RatisNames.group(partition),
                nextCall(),
                timeoutMillis)));
  }

  /** For the caretaker. */
  public Optional<RaftServer.Division> division(PartitionId partition) {
    return Optional.ofNullable(hosted.division(partition));
  }

  /** This node's replica is damaged and not yet brought back. */
  public boolean isHealing(PartitionId partition) {
    return healings.has(partition);
  }

  /** For the caretaker: whether Ratis has the replica, its log too. */
  public boolean isOpen(PartitionId partition) {
    RaftServer.Division division = hosted.division(partition);
    return division != null && RatisNames.isOpen(division.getInfo());
  }

  /** For the caretaker: sees to it that Ratis takes the replica for what it is. */
  void settle(PartitionId partition) throws IOException {
    synchronized (hosted) {
      if (!closing.get()) {
        hosted.settle(partition);
      }
    }
  }

  /** For the caretaker. */
  public Replica replica(PartitionId partition) {
    return hosted.require(partition);
  }

  /** Stops replication; what is committed is applied first. Leaderships are lost, not handed on. */
  @Override
  public void close() {
    if (closing.getAndSet(true)) {
      return;
    }
    hosted.stopHealing();
    caretaker.close();
    try {
      // A replica that is being opened must not lose its database to whoever closes us.
      synchronized (hosted) {
        hosted.close();
      }
    } finally {
      endings.shutdown();
    }
  }
}
