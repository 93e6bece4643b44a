package io.tern.node.timers;

import io.tern.disk.ServiceRows;
import io.tern.disk.ServiceStorage;
import io.tern.disk.StoreClosed;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.catalogue.RestorePause;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.outbound.CallSlots;
import io.tern.node.outbound.Destination;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.Reserve;
import io.tern.node.peers.PeerClient;
import io.tern.node.queues.QueueRouter;
import io.tern.node.queues.Recorder;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.SharedBarrier;
import io.tern.node.service.AlertRule;
import io.tern.node.service.DefinitionReader;
import io.tern.node.service.MissingTargets;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.node.targets.Targets;
import io.tern.node.timerstore.TimerLimits;
import io.tern.node.timerstore.TimerMachine;
import io.tern.proto.timers.NewDelivery;
import io.tern.proto.timers.OwnerAnswer;
import io.tern.proto.timers.OwnerQuestion;
import io.tern.proto.timers.TimerCommand;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import io.tern.state.limits.DeliveryLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The timer store as a service without an API. Scheduler, EventBridge and alarms are built on it.
 */
public final class Timers implements Service, LeaderComponent {
  private static final Logger LOG = LoggerFactory.getLogger(Timers.class);
  private static final LeaderCall<OwnerQuestion, OwnerAnswer> RESUME =
      LeaderCall.of(
          "timers.resume",
          Codec.of(OwnerQuestion.parser()),
          Codec.of(OwnerAnswer.parser()),
          (term, _, _) -> resumeAt(term.leaderTask(TimerTask.class)));

  private final NodeContext node;
  private final Targets targets;
  private final DeliveryTraces traces;
  private final ClusterClock clock;
  private final SharedBarrier barrier;
  private final TimerMeters meters;
  private final TimerRoutes routes;
  private volatile List<ResourceType<?>> targetTypes = List.of();
  private final CallSlots slots = new CallSlots(DeliveryLimits.EGRESS_EXCHANGES);
  private final List<DefinitionReader<? extends TimerOwner>> directories =
      new CopyOnWriteArrayList<>();
  private volatile Owners owners = new Owners(-1, Map.of());

  private record Owners(long changes, Map<Long, TimerOwner> byId) {}

  public Timers(NodeContext node, QueueRouter queues, Recorder recorder, PeerClient peers) {
    this.node = node;
    this.targets = new Targets(node, queues);
    this.traces = new DeliveryTraces(targets.cipher(), recorder, node.config().testMode());
    this.clock =
        new ClusterClock(node.clock(), () -> ClusterClock.ask(peers, node.mirror().cluster()));
    this.barrier = new SharedBarrier(node::upToDate);
    this.meters = new TimerMeters(this, node);
    this.routes = new TimerRoutes(node.router());
  }

  /** Registers a type of owner, before the node starts. Rows of unknown owners are deleted. */
  public void addOwners(DefinitionReader<? extends TimerOwner> directory) {
    directories.add(directory);
  }

  /** Gives it the handlers with which it sends to topics and streams, and their types. */
  public void sendWith(OperationHandlers handlers, List<ResourceType<?>> types) {
    targetTypes = types;
    targets.sendWith(handlers);
  }

  /**
   * Runs the edit at the leader, and completes when it is committed. It shares its commit with
   * others, so it returns a refusal instead of throwing it.
   */
  public static <T> CompletableFuture<T> edit(LeaderTerm term, Function<TimerBatch, T> edit) {
    return term.leaderTask(TimerTask.class).submit(edit);
  }

  /** The same for the rows of one owner, which may have a reserve. */
  public static <T> CompletableFuture<T> edit(
      LeaderTerm term, TimerOwner owner, Function<TimerBatch, T> edit) {
    return term.leaderTask(TimerTask.class).submit(edit, owner.reserve());
  }

  /** Whether the owner may add deliveries at this leader. A few fit whatever others hold. */
  public static boolean hasRoom(LeaderTerm term, TimerOwner owner) {
    return term.leaderTask(TimerTask.class)
        .read(now ->
            now.usage(owner.id()).getPending() < TimerLimits.LANE_ROWS || now.hasRoom(owner.id()));
  }

  /** Reads rows at the leader, with every edit that was acknowledged before. */
  public <T> CompletableFuture<T> readRows(LeaderTerm term, Function<ServiceRows, T> reader) {
    return node.partitionBarrier()
        .apply(term.partition())
        .thenCompose(
            _ -> node.scans().read(() -> reader.apply(TimerMachine.STORAGE.rows(term.rows()))));
  }

  /**
   * Stores deliveries in a partition: that of their queue, if they have one. The result is false,
   * and none is stored, if an owner has no room.
   */
  public CompletableFuture<Boolean> append(
      PartitionId partition, List<NewDelivery> deliveries, boolean isForAlarm) {
    return (isForAlarm ? Reserve.NOTIFICATIONS.through(node.router()) : node.router())
        .send(
            partition,
            TimerMachine.STORAGE.command(
                TimerCommand.newBuilder().addAllDeliveries(deliveries).build()))
        .thenApply(reply -> TimerMachine.STORAGE.reply(reply, Replies::unexpected).getApplied());
  }

  /** Logs a failure of background work, as a warning unless a failover explains it. */
  public static void logFailure(String work, RuntimeException failure) {
    switch (RaftFailure.causeOf(failure)) {
      case RaftFailure _, TernException _, StoreClosed _, TimeoutException _ ->
          LOG.debug("{} failed and will be repeated", work, failure);
      default -> LOG.warn("{} failed and will be repeated", work, failure);
    }
  }

  /** Whether no timer may fire and no pending row may be sent; see {@link RestorePause}. */
  boolean isPaused() {
    return node.mirror().resources().isPaused();
  }

  /** Takes the present time as correct, and ends the pause of a restore by 0.4.0 or earlier. */
  public CompletableFuture<Void> resume() {
    if (isPaused()) {
      throw Replies.invalid(RestorePause.REASON);
    }
    return CompletableFuture.allOf(
        partitions().stream()
            .map(each -> node.router().ask(each, RESUME, OwnerQuestion.getDefaultInstance()))
            .toArray(CompletableFuture<?>[]::new));
  }

  private static CompletableFuture<OwnerAnswer> resumeAt(TimerTask task) {
    if (task.read(TimerMachine::revision) == 0) {
      return CompletableFuture.completedFuture(OwnerAnswer.getDefaultInstance());
    }
    return task.submit(batch -> {
      task.resume(batch);
      return OwnerAnswer.getDefaultInstance();
    });
  }

  /** As {@link NodeContext#upToDate}, but concurrent callers share the cost. */
  public CompletableFuture<Void> upToDate() {
    return barrier.pass();
  }

  /** The data partitions that exist. */
  public List<PartitionId> partitions() {
    return node.mirror().cluster().existing();
  }

  public Targets targets() {
    return targets;
  }

  public DeliveryTraces traces() {
    return traces;
  }

  public TimerRoutes routes() {
    return routes;
  }

  public static RecentFailures failures(LeaderTerm term) {
    return term.leaderTask(TimerTask.class).recentFailures;
  }

  MissingTargets missingTargets() {
    return new MissingTargets(targetTypes, node.mirror());
  }

  /** A batch waits for all its calls, so its size is no measure of what the target copes with. */
  static Destination destination(Object target) {
    return Destination.fixed(target, DeliveryLimits.EGRESS_EXCHANGES);
  }

  CallSlots slots() {
    return slots;
  }

  TimerMeters meters() {
    return meters;
  }

  /** The time by which timers fire. */
  public long nowMillis() {
    return clock.millis();
  }

  NodeContext node() {
    return node;
  }

  public TargetCounts counts() {
    return meters.counts;
  }

  /** Whether the node knows its policies and the time of the cluster. */
  public boolean isReady() {
    if (!targets.isReady()) {
      return false;
    }
    if (!clock.isSet()) {
      clock.compare();
    }
    return clock.isSet();
  }

  /** Another number after any definition has changed. */
  public long changes() {
    return node.mirror().resources().serviceChanges();
  }

  /** By their ids. */
  public Map<Long, TimerOwner> owners() {
    Owners known = owners;
    long changes = changes();
    if (known.changes() != changes) {
      Map<Long, TimerOwner> byId = new HashMap<>();
      directories.forEach(directory -> directory.all().forEach(each -> byId.put(each.id(), each)));
      known = new Owners(changes, byId);
      owners = known;
    }
    return known.byId();
  }

  /** Empty only if the owner is certain to be gone. It may block. */
  Optional<TimerOwner> requireOwner(long id) {
    if (!owners().containsKey(id)) {
      upToDate().join();
    }
    return Optional.ofNullable(owners().get(id));
  }

  Stream<TimerTask> tasks() {
    return node.router().leading().stream()
        .filter(term -> !term.partition().isCatalogue())
        .map(term -> term.leaderTask(TimerTask.class));
  }

  @Override
  public Optional<ServiceStorage<?, ?, ?, ?>> storage() {
    return Optional.of(TimerMachine.STORAGE);
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(this);
  }

  @Override
  public void join(LeaderTerm term) {
    if (!term.partition().isCatalogue()) {
      term.add(new TimerTask(this, term));
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(meters.call, RESUME, TimerRoutes.CALL, Redrives.SUCCEEDED);
  }

  @Override
  public void read() {
    if (targets.isReady() && (clock.isSet() || !owners().isEmpty())) {
      clock.compare();
    }
    tasks().forEach(TimerTask::checkOwners);
    meters.read();
  }

  @Override
  public List<AlertRule> alerts() {
    return TimerMeters.ALERTS;
  }

  @Override
  public void registerMetrics(NodeMetrics metrics) {
    meters.register(metrics);
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    return new OperationHandlers(OperationTable.TERN);
  }

  @Override
  public void close() {
    targets.close();
  }
}
