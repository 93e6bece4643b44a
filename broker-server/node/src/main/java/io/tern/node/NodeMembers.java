package io.tern.node;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.cluster.BackupRecord;
import io.tern.node.cluster.CapacityGauge;
import io.tern.node.cluster.CatalogueListeners;
import io.tern.node.cluster.ClusterOperations;
import io.tern.node.cluster.ClusterReport;
import io.tern.node.cluster.ControllerTask;
import io.tern.node.cluster.Divergence;
import io.tern.node.cluster.IdentityRecord;
import io.tern.node.cluster.LeaderTransfer;
import io.tern.node.cluster.LevelRaiser;
import io.tern.node.cluster.NodeReachability;
import io.tern.node.cluster.NodeRefused;
import io.tern.node.cluster.NodeStatus;
import io.tern.node.cluster.PeerAddresses;
import io.tern.node.cluster.PeerOrders;
import io.tern.node.cluster.Registration;
import io.tern.node.cluster.RemoteReplicas;
import io.tern.node.cluster.ReplicaOrders;
import io.tern.node.cluster.ReplicaWork;
import io.tern.node.cluster.SpareRoom;
import io.tern.node.config.Member;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.PeriodicTask;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.edge.HealthPages.Health;
import io.tern.node.health.Watchdog;
import io.tern.node.identity.PeerGate;
import io.tern.node.joining.GreetingService;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.partition.RetryingBarrier;
import io.tern.node.peers.PeerClient;
import io.tern.node.raft.NodeMemory;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.RoundWorker;
import io.tern.node.raft.disk.DiskReserve;
import io.tern.node.raft.disk.SpaceReclaimer;
import io.tern.node.raft.segments.SegmentMaintenance;
import io.tern.node.raft.segments.SegmentQuota;
import io.tern.proto.peer.KnownPeer;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.MembershipCommand.RegisterNode;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.PackedPartitions;
import io.tern.state.catalogue.PeerId;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.DiskLimits;
import io.tern.state.limits.Limits;
import io.tern.state.limits.SegmentLimits;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What a node needs to know others and to take part in moves of replicas; wired here. */
final class NodeMembers {
  private final ExecutorService diskWork =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("replicas").factory());
  private final boolean isAlone;
  private final RaftNode raft;
  private final Supplier<Optional<PartitionId>> notRebuilt;
  private final GreetingService admission;
  private final PeerAddresses introductions;
  private final ReplicaOrders orders;
  private final ReplicaWork work;
  private final NodeReachability reach;
  private final DiskReserve reserve;
  private final SpaceReclaimer reclaimer;
  private final SegmentQuota quota;
  private final CapacityGauge capacity;
  private final SpareRoom spare;
  private final SegmentMaintenance segments;
  private final CatalogueListeners listeners;
  private final LevelRaiser levelRaiser;
  private final Registration registration;
  private final ClusterOperations operations;
  private final NodeLogs logs;
  private final PeerGate gate;
  private final IdentityRecord identity;
  private final Divergence divergence;
  private final Supplier<ControllerTask> controllers;

  /**
   * Makes the parts; nothing runs yet.
   *
   * @param refused told when the cluster does not take this node
   */
  NodeMembers(
      TernConfig config,
      NodeFolder folder,
      String peer,
      RaftNode raft,
      NodeMemory memory,
      CatalogueMirror mirror,
      PeerClient peers,
      PartitionRouter router,
      WallClock clock,
      Consumer<? super NodeRefused> refused) {
    KnownPeer here = known(peer, config.self());
    this.isAlone = config.listen().exposure().isAlone();
    this.raft = raft;
    this.notRebuilt = () -> mirror.cluster().notRebuilt(new PeerId(peer), config.nodeId());
    this.quota = new SegmentQuota(config.streams().quota(), config.dataDirectory(), raft);
    this.segments = new SegmentMaintenance(raft, clock);
    this.introductions =
        new PeerAddresses(
            here, config.nodeId(), folder.disk(), mirror::cluster, this::leaders, peers);
    this.admission = new GreetingService(config, folder, this::knownPeers);
    this.capacity = new CapacityGauge(raft, config.dataDirectory(), config.streams(), memory);
    this.orders =
        new ReplicaOrders(peer, raft, this::status, diskWork, new LeaderTransfer(router, raft)::to);
    PeerOrders everywhere = new PeerOrders(peer, orders, peers);
    RemoteReplicas replicas = new RemoteReplicas(everywhere, mirror::cluster, this::catalogue);
    this.work = replicas;
    this.spare =
        new SpareRoom(mirror::cluster, work, () -> raft.isLeaderReady(PartitionId.CATALOGUE));
    this.reach =
        new NodeReachability(
            peer,
            mirror::cluster,
            work,
            clock,
            quota::statuses,
            (partition, state) ->
                router.term(partition).ifPresent(term -> term.admission().is(state)));
    this.reserve = new DiskReserve(config.dataDirectory());
    this.reclaimer =
        new SpaceReclaimer(
            RaftSettings.of(config), raft, partition -> router.send(partition, new Command.Tick()));
    this.listeners =
        new CatalogueListeners(
            peer, mirror::cluster, raft::status, this::catalogue, everywhere, replicas);
    this.levelRaiser = new LevelRaiser(request(peer, config), () -> mirror.cluster().logic());
    this.registration = new Registration(request(peer, config), router, mirror::cluster, refused);
    this.operations = operations(raft, mirror, router, clock);
    this.gate = peers.gate();
    this.identity = identity(folder, mirror);
    this.divergence = new Divergence(config, mirror::cluster, reach, refused);
    this.logs = NodeLogs.of(raft, mirror, router, clock);
    this.controllers = () -> controller(config, mirror, router, clock);
  }

  private ControllerTask controller(
      TernConfig config, CatalogueMirror mirror, PartitionRouter router, WallClock clock) {
    return new ControllerTask(
        mirror,
        config,
        work,
        router,
        raft.handovers()::unfit,
        () -> CompletableFuture.supplyAsync(raft.progress()::probeDisk, diskWork),
        clock);
  }

  private NodeStatus status() {
    return new NodeStatus(quota.statuses(), capacity.last(), capacity.cores());
  }

  private static RegisterNode request(String peer, TernConfig config) {
    return Registration.of(new PeerId(peer), config.self(), FeatureLevel.newest());
  }

  /** A single node needs no ID before its first backup. */
  private IdentityRecord identity(NodeFolder folder, CatalogueMirror mirror) {
    return new IdentityRecord(
        gate,
        folder,
        operations.backups(),
        () ->
            raft.isLeaderReady(PartitionId.CATALOGUE)
                && mirror.cluster().membership().nodes().size() > 1,
        diskWork);
  }

  private ClusterOperations operations(
      RaftNode raft, CatalogueMirror mirror, PartitionRouter router, WallClock clock) {
    RetryingBarrier caughtUp =
        new RetryingBarrier(() -> raft.barrier(PartitionId.CATALOGUE), clock);
    BackupRecord backups =
        new BackupRecord(
            router, mirror::resource, caughtUp, clock::wallMillis, () -> mirror.cluster().logic());
    return new ClusterOperations(router, mirror::cluster, caughtUp, work, backups);
  }

  private static KnownPeer known(String peer, Member self) {
    return KnownPeer.newBuilder()
        .setPeer(peer)
        .setPeerAddress(self.host() + ":" + self.peerPort())
        .setRaftAddress(self.host() + ":" + self.raftPort())
        .build();
  }

  /** A node without a member list accepts no peer, and would silently leave its cluster. */
  void requireNoOthersIfAlone() throws IOException {
    CatalogueListeners.Group group = catalogue();
    if (isAlone && group.voters().size() + group.listeners().size() > 1) {
      throw new IOException(
          "this node's cluster has other nodes, which cannot reach a single node; list the members with --cluster");
    }
  }

  void start(ScheduledExecutorService timer, NodeMetrics metrics) {
    Map<String, Runnable> round = new LinkedHashMap<>();
    round.put("discovering other nodes", introductions::look);
    round.put("looking after listeners", listeners::look);
    round.put("registering", registration::look);
    round.put("recording the cluster's identity", identity::look);
    round.put("comparing replicas", () -> divergence.look(raft.statuses()));
    PeriodicTask.start(timer, ClusterLimits.LOOK_MILLIS, round);
    reach.show(metrics);
    operations.backups().show(metrics);
    logs.readers().show(metrics);
    PeriodicTask.start(
        timer, "checking which nodes are reachable", Limits.METERS_MILLIS, reach::look);
    Executor measuring = RoundWorker.named("capacity");
    PeriodicTask.start(
        timer,
        "measuring the room for replicas",
        ClusterLimits.LOOK_MILLIS,
        () -> measuring.execute(capacity::measure));
    Executor planning = RoundWorker.named("spare-room");
    PeriodicTask.start(
        timer,
        "checking the room for a lost node",
        ClusterLimits.SPARE_ROOM_MILLIS,
        () -> planning.execute(spare::look));
    metrics.gauge(MeterName.NODES_IRREPLACEABLE, spare::irreplaceable);
    PeriodicTask.start(timer, "watching the disks", DiskLimits.DISK_WATCH_MILLIS, this::watchDisks);
    PeriodicTask.start(
        timer, "freeing disk space", DiskLimits.RECLAIM_ROUND_MILLIS, reclaimer::beginRound);
    PeriodicTask.start(
        timer, "maintaining segments", SegmentLimits.ROUND_MILLIS, segments::beginRound);
    metrics.gauge(MeterName.STREAM_QUOTA, quota::limitBytes);
    metrics.gauge(MeterName.STREAM_QUOTA_USED, quota::usedBytes);
    metrics.gauge(MeterName.STREAM_QUOTA_REACHED, () -> quota.isReached() ? 1 : 0);
    metrics.counter(MeterName.SCRUBBED, segments, SegmentMaintenance::scrubbedBytes);
  }

  /** Nodes fill evenly, and fast senders could use up the reserve between two regular looks. */
  private void watchDisks() {
    if (reserve.isNear() || quota.isNear()) {
      reach.look();
    }
  }

  /** Gives a term its controller or its stamp, before it begins. */
  void join(LeaderTerm term) {
    if (term.partition().isCatalogue()) {
      term.add(controllers.get());
    } else {
      term.add(logs.newStamp());
    }
  }

  LevelRaiser levelRaiser() {
    return levelRaiser;
  }

  PeerGate gate() {
    return gate;
  }

  /**
   * Adds a likely cause to the reason for not being ready. A refusal alone makes no node unready.
   */
  Health explain(Health health) {
    return gate.recentRefusal()
        .filter(_ -> !health.ready())
        .map(why -> new Health(false, health.reason() + "; " + why, health.degraded()))
        .orElse(health);
  }

  NodeLogs logs() {
    return logs;
  }

  /** The peers of the other nodes, without those that have left. */
  Set<String> present() {
    return introductions.present();
  }

  /** What operators change. */
  ClusterOperations operations() {
    return operations;
  }

  private List<KnownPeer> knownPeers() {
    return introductions.known(peer -> reach.replicas(peer).isPresent());
  }

  private Set<String> leaders() {
    return raft.partitions().stream()
        .map(raft::knownLeader)
        .flatMap(Optional::stream)
        .collect(Collectors.toSet());
  }

  private CatalogueListeners.Group catalogue() {
    return new CatalogueListeners.Group(
        raft.changes().voters(PartitionId.CATALOGUE),
        raft.changes().listeners(PartitionId.CATALOGUE));
  }

  NodeReachability reach() {
    return reach;
  }

  ReplicaWork work() {
    return work;
  }

  GreetingService admission() {
    return admission;
  }

  ReplicaOrders orders() {
    return orders;
  }

  /** Where a description of the cluster comes from. */
  ClusterReport.Sources sources(
      CatalogueMirror mirror, Function<PartitionId, Optional<String>> leader, Watchdog watchdog) {
    return new ClusterReport.Sources(
        mirror::cluster,
        work::standing,
        leader,
        mirror::queuesIn,
        () -> PackedPartitions.of(mirror.resource(PackedPartitions.KEY).orElse(null)),
        operations.backups()::status,
        logs.readers()::all,
        watchdog::isStalled);
  }

  CatchUp catchUp(List<Consumer<PartitionId>> passed, ScheduledExecutorService timer) {
    return new CatchUp(raft::partitions, notRebuilt, raft::barrier, passed, timer);
  }
}
