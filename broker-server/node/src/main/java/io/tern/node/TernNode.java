package io.tern.node;

import io.tern.definitions.DefinitionsFile;
import io.tern.disk.MessageReader;
import io.tern.disk.RocksSettings;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolvers;
import io.tern.node.catalogue.CatalogueComponent;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.cluster.ClusterReport;
import io.tern.node.cluster.Departures;
import io.tern.node.cluster.PeerDepartures;
import io.tern.node.config.EventLoops;
import io.tern.node.config.HeapBudget;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.NodeFolder.Enrolment;
import io.tern.node.config.PeriodicTask;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.connections.Connections;
import io.tern.node.edge.AwsEndpoint;
import io.tern.node.edge.HealthPages;
import io.tern.node.edge.WaitingPort;
import io.tern.node.encryption.KeyringUpdater;
import io.tern.node.encryption.NodeKeys;
import io.tern.node.grpc.BackupCalls;
import io.tern.node.grpc.GrpcEndpoint;
import io.tern.node.identity.PeerGate;
import io.tern.node.joining.Discovery;
import io.tern.node.joining.Joining;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.CheckpointPreparer;
import io.tern.node.partition.LeaderCache;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderComponents;
import io.tern.node.partition.LeaderPorts;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.partition.PeerCheckpoints;
import io.tern.node.partition.RetryingBarrier;
import io.tern.node.peers.PeerClient;
import io.tern.node.queues.MirrorRoutes;
import io.tern.node.queues.OldestMessages;
import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.NodeMemory;
import io.tern.node.raft.Peer;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.RaftPorts;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.recovery.StoredLevel;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Service;
import io.tern.node.sns.SnsService;
import io.tern.state.Bytes;
import io.tern.state.EntryTime;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.SigningKey;
import io.tern.state.limits.Limits;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node, wired by hand: disk and replication, then partitions and components, then ports. */
public final class TernNode {
  private static final Logger LOG = LoggerFactory.getLogger(TernNode.class);

  private final TernConfig config;
  private final WallClock clock;
  private final NodeFolder folder;
  private final Enrolment enrolment;
  private final NodeThreads threads = new NodeThreads();
  private final ScheduledThreadPoolExecutor timer = threads.timer();
  private final Connections connections = Connections.ofProcess();
  private final Vertx vertx;
  private final NodeMetrics metrics;
  private final LeaderComponents components;
  private final NodeStats readings;
  private final CatalogueMirror mirror = new CatalogueMirror(SnsService::subscriptionIds);
  private final KeyringUpdater keeper;
  private final NodeAccess access;
  private final QueueDirectory directory;
  private final Services services;
  private final PeerClient peers;
  private final LeaderCache leaders;
  private final PartitionRouter router;
  private final NodeTestMode testMode;
  private final LeaderTaskRunner leaderTasks;
  private final RocksSettings rocks;
  private final NodeMemory memory = new NodeMemory(HeapBudget.ofThisNode());
  private final RaftNode raft;
  private final NodeMembers members;
  private final NodePeerPort peerPort;
  private final NodeHealth nodeHealth;
  private final NodePorts ports;
  private final NodeStop stop;
  private final CatchUp catchUp;
  private final PeerDepartures departures;
  private final Departure departure;

  /**
   * Opens the data folder and builds the parts; nothing runs yet.
   *
   * @param signingKey what notifications are to be signed with; null for one that the cluster makes
   * @param additional services beside those that Tern has
   * @throws IOException with one clear line when the folder is not this node's to use
   */
  public TernNode(
      TernConfig options,
      @Nullable SigningKey signingKey,
      List<Service.Factory> additional,
      StopTimes stopTimes,
      NodeMetrics metrics,
      WallClock clock)
      throws IOException {
    Limits.check();
    this.metrics = metrics;
    this.clock = clock;
    NodeKeys keys = new NodeKeys(options, mirror, clock);
    this.folder = NodeFolder.open(options);
    NodeAccess.requireProtection(options, folder);
    AccountRecord.require(options, folder);
    this.vertx = NodePorts.vertx(options, connections, EventLoops.count());
    try (WaitingPort waiting = new WaitingPort(vertx, options, metrics.requests(), clock)) {
      this.config = Discovery.complete(options, folder, waiting::tell, clock);
      this.enrolment = Joining.of(config, folder, keys::adopt, waiting::tell, clock);
    }
    this.rocks = NodeDatabases.settings(config, connections, metrics);
    String self = enrolment.peer();
    this.peers =
        PeerClient.of(config, PeerGate.of(config, folder, clock), clock, AwsEndpoint::afterTurn);
    this.leaders = new LeaderCache(self, this::leader, mirror::placement, peers);
    this.router = new PartitionRouter(self, leaders, peers, timer, clock);
    this.testMode = new NodeTestMode(config, clock, router, mirror);
    this.access = new NodeAccess(config, folder, mirror, this::caughtUp, metrics, clock);
    this.readings =
        new NodeStats(config, metrics, mirror, router, peers, this::health, testMode.clock());
    this.directory =
        new QueueDirectory(mirror, this::caughtUp, config.identity(), config.relaxed());
    this.services = services(signingKey, additional);
    this.leaderTasks = new LeaderTaskRunner(mirror, router, this::beginTerm);
    this.raft =
        new RaftNode(
            RaftSettings.of(config), self, Peer.members(config, self), List.of(), raftPorts());
    mirror.recipients().onFailure(cause -> raft.replica(PartitionId.CATALOGUE).fail(cause));
    this.members =
        new NodeMembers(
            config, folder, self, raft, memory, mirror, peers, router, clock, this::fail);
    this.components = components(keys);
    this.keeper = keeper(keys);
    this.stop = new NodeStop(stopTimes, clock);
    this.catchUp = members.catchUp(List.of(access::caughtUp, readings::caughtUp), timer);
    this.nodeHealth = new NodeHealth(self, raft, router, peers, catchUp, clock, this::fail);
    this.departures = new PeerDepartures(peers, mirror::cluster);
    this.departure = departure(stopTimes);
    this.peerPort = peerPort();
    this.ports =
        new NodePorts(
            vertx,
            config,
            access.pages(),
            metrics,
            memory,
            timer,
            clock,
            this::health,
            raft::statuses);
  }

  private NodePeerPort peerPort() {
    return new NodePeerPort(
        config,
        raft,
        router,
        components,
        threads,
        members,
        readings,
        departure,
        nodeHealth.watchdog());
  }

  private Services services(@Nullable SigningKey signingKey, List<Service.Factory> additional)
      throws IOException {
    return new Services(
        new NodeContext(
            config,
            router,
            directory,
            this::caughtUp,
            partition -> raft.barrier(partition),
            metrics,
            memory,
            timer,
            threads.scans(),
            partition -> Optional.of(partition).filter(this::hosts).map(this::rows),
            vertx,
            access.connectors(directory),
            testMode.clock()),
        new Services.Parts(
            access,
            new MirrorRoutes(mirror, this::catalogueBarrier),
            new OldestMessages(this::rows, testMode.clock()),
            readings.queues(),
            signingKey,
            peers,
            threads.diskReads()),
        additional);
  }

  private KeyringUpdater keeper(NodeKeys keys) {
    return new KeyringUpdater(
        keys, new KeyringUpdater.Ports(folder, mirror, router, this::caughtUp, this::fail, clock));
  }

  private RaftPorts raftPorts() {
    return new RaftPorts(
        rocks,
        MachineFactory.withServices(services.storages()),
        LeaderTaskRunner::ruleFailed,
        leaderTasks,
        new PeerCheckpoints(peers),
        clock,
        this::fail,
        memory,
        config.security().tls(),
        peers.gate(),
        peers.names());
  }

  private Departure departure(StopTimes times) {
    return new Departure(
        () -> members.present(),
        times,
        new Departure.Ports(router, raft, departures, clock),
        () -> health().ready(),
        this::stop);
  }

  /** Starts everything; returns when the definitions exist and the ports of clients answer. */
  public void start(@Nullable DefinitionsFile file) throws IOException, InterruptedException {
    ports.openAdmin(connections);
    if (!config.listen().exposure().isAlone()) {
      peers.gate().older().hasOldData(StoredLevel.isBelowServed(RaftSettings.of(config)));
    }
    peerPort.open();
    raft.start();
    members.requireNoOthersIfAlone();
    nodeHealth.watch(threads, metrics, members.reach(), members.work());
    PeriodicTask.start(timer, "ending overdue calls", 1_000, peers::endOverdue);
    HeapMonitor.start(memory, timer, metrics, clock);

    members.start(timer, metrics);
    new ServedLevel(mirror, peers.gate().older(), this::caughtUp).await();
    keeper.start(metrics);
    CompletableFuture<Void> isProtected = access.bootstrap(timer, router, this::fail);
    Bytes sealingKey = NodePorts.await(mirror.sealingKey());
    NodePorts.await(isProtected);
    AccountRecord account = new AccountRecord(config, folder, mirror, router, this::fail);
    account.look();
    PeriodicTask.start(timer, "recording the cluster's account", 1_000, account::look);
    catchUp.whenDone(account::caughtUp);
    access.tellUses(timer, router);
    GrpcEndpoint.Apis apis = apis(sealingKey);
    apis.operations().and(NodeConsole.operations(services, members, readings, apis));
    readings.start(raft, components, services);
    nodeHealth.joined();
    NodeDefinitions definitions = new NodeDefinitions(file, apis, this::caughtUp, mirror, clock);
    definitions.applyAtStart();
    ports.openAws(services, apis, testMode.control(services, apis, definitions::apply));
    ports.openGrpc(EventLoops.count(), connections.grpc(), apis);
    ports.openConsole(apis, access.signIns(sealingKey));
    catchUp.begin();
    nodeHealth.serving(ports, mirror::cluster, timer);
    services.started();
    ports.tellHealth();
    LOG.info(
        "serving node={} zone={} port={} grpc={} data={}",
        config.nodeId(),
        config.self().zone(),
        config.listen().port(),
        config.listen().grpcPort(),
        config.dataDirectory());
    // Until then the node may enforce a stricter access mode than the cluster has.
    catchUp.whenDone(() -> Welcome.tell(config, access.directory().mode()));
    testMode.awaitReady(this::health);
  }

  /**
   * Leaves so that no client loses a request: others lead what this node led, clients see that it
   * goes, running requests end, then the rest. Called a second time it waits for the first.
   */
  public void stop() {
    if (!stop.begin()) {
      return;
    }
    LOG.info("stopping node={}", config.nodeId());
    try {
      nodeHealth.stopping();
      ports.beginLeaving();
      departure.run();
      nodeHealth.watchdog().close();
      ports.beginStop();
      router.shortenWaits(0);
      services.stopping();
      ports.closeClients(stop.patienceMillis());
      LOG.info("closed the ports of clients node={}", config.nodeId());
      var _ = services.usage().flush().join();
      readings.close();
      keeper.close();
      raft.close();
      services.close();
      peerPort.close();
      peers.close();
      ports.closeAdmin();
      NodePorts.await(vertx.close().toCompletionStage().toCompletableFuture());
      threads.close();
      metrics.close();
      rocks.close();
      folder.close();
      LOG.info("stopped node={}", config.nodeId());
    } catch (IOException | InterruptedException | RuntimeException failure) {
      LOG.warn("stop incomplete node={}", config.nodeId(), failure);
    } finally {
      stop.end();
    }
  }

  /** Returns when the node has stopped. */
  public void awaitStop() throws InterruptedException {
    stop.awaitEnd();
  }

  private LeaderTerm beginTerm(PartitionId partition, EntryTime last) {
    return components.newTerm(partition, last);
  }

  /** All that lives in partitions. */
  private LeaderComponents components(NodeKeys keys) {
    List<LeaderComponent> all = new ArrayList<>();
    all.add(members.levelRaiser());
    all.add(services.gate());
    all.add(
        new CatalogueComponent(
            () -> keys.founding(enrolment.dataPartitions()),
            config.lifecycle().choosesPartitions()));
    all.add(members::join);
    all.add(access::join);
    all.addAll(services.components());
    return new LeaderComponents(
        raft,
        new LeaderPorts(router, threads.diskReads(), timer, testMode.clock(), memory, this::fail),
        all);
  }

  private boolean hosts(PartitionId partition) {
    return raft.partitions().contains(partition);
  }

  private MessageReader rows(PartitionId partition) {
    return raft.reader(partition);
  }

  private HealthPages.Health health() {
    return members.explain(nodeHealth.now(members.reach()));
  }

  private CompletableFuture<Void> catalogueBarrier() {
    return raft.barrier(PartitionId.CATALOGUE);
  }

  private GrpcEndpoint.Apis apis(Bytes sealingKey) {
    ResourceResolvers resolvers = services.resolvers();
    RequestAuthorizer authorizer = access.authorizer(directory, resolvers);
    OperationHandlers operations = services.operations(authorizer, sealingKey);
    return new GrpcEndpoint.Apis(
        services.grpcTables(),
        operations,
        directory,
        services.sqs().api(),
        new ClusterReport(
            config, enrolment.peer(), members.sources(mirror, leaders::ask, nodeHealth.watchdog())),
        members.operations(),
        keeper,
        new Departures(config.nodeId(), departure, departures),
        new BackupCalls(
            router::term, raft::prepareCheckpoint, preparer(), raft::pinCheckpoint, clock),
        members.logs().feeds(),
        access.authenticator(),
        authorizer,
        access.api(this::caughtUp, router, services.tables(), resolvers));
  }

  /** Ends when the mirror has all that was acknowledged before on any node. */
  private CompletableFuture<Void> caughtUp() {
    return new RetryingBarrier(this::catalogueBarrier, clock).get();
  }

  private Optional<String> leader(PartitionId partition) {
    return raft.knownLeader(partition);
  }

  private void fail(Throwable reason) {
    FatalErrors.halt(reason, config.dataDirectory());
  }

  private CheckpointPreparer preparer() {
    return new CheckpointPreparer(router, raft);
  }
}
