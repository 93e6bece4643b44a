package io.tern.node.cluster;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.KnownCluster;
import io.tern.node.catalogue.SubscriptionMirror;
import io.tern.node.config.ScaledLimits;
import io.tern.proto.cluster.PartitionTraffic;
import io.tern.proto.cluster.TrafficSource;
import io.tern.state.FeatureLevel;
import io.tern.state.LayoutCommand.MoveQueue;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.PackedPartitions;
import io.tern.state.catalogue.PartitionChoice;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.QueueMoveLimits;
import io.tern.state.placement.ApplyHistory;
import io.tern.state.placement.ApplyLoad;
import io.tern.state.placement.ClusterView;
import io.tern.state.placement.Packing;
import io.tern.state.placement.PartitionUse;
import io.tern.state.placement.PlannedQueue;
import io.tern.state.placement.QueuePlanner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the partitions that queues share, and carries out the plans of {@link QueuePlanner}. It
 * is a part of the {@link Controller}'s round.
 */
final class QueueBalancer {

  private static final Logger LOG = LoggerFactory.getLogger(QueueBalancer.class);

  private final Controller.Ports ports;
  private final CatalogueMirror mirror;
  private final ApplyHistory history = new ApplyHistory();
  private CompletableFuture<?> recording = CompletableFuture.completedFuture(null);
  private CompletableFuture<?> moving = CompletableFuture.completedFuture(null);
  private long nextPlanMillis;

  QueueBalancer(Controller.Ports ports) {
    this.ports = ports;
    this.mirror = ports.mirror();
    this.nextPlanMillis = nowMillis() + QueueMoveLimits.PLAN_MILLIS;
  }

  /**
   * Never waits. After a failure, a later round finds the same work.
   *
   * @param areReplicasPlaced whether no replica is about to move, so that it is known which
   *     partitions are on new nodes
   */
  void round(
      KnownCluster known,
      ClusterView view,
      List<PartitionId> crowded,
      NodeMonitor nodes,
      boolean areReplicasPlaced) {
    if (!FeatureLevel.MOVING_QUEUES.in(known.logic())
        || view.settings().partitions() == PartitionChoice.UNDECIDED) {
      return;
    }
    long now = nowMillis();
    SortedMap<PartitionId, PartitionUse> uses = new TreeMap<>();
    Map<PartitionId, PeerId> leaders = nodes.leaders();
    List<PartitionId> existing = known.existing();
    nodes
        .traffic()
        .forEach((partition, traffic) -> {
          boolean hasIdleCores =
              nodes.cores(leaders.get(partition)).idle() >= QueueMoveLimits.IDLE_CORES;
          history.measured(partition, load(traffic, hasIdleCores), now);
          uses.put(partition, history.use(partition, crowded.contains(partition), hasIdleCores));
        });
    uses.keySet().retainAll(existing);
    boolean packs = view.settings().partitions() == PartitionChoice.AUTOMATIC;
    List<PartitionId> avoided =
        Stream.concat(crowded.stream(), history.recentlySaturated(now).stream()).toList();
    PackedPartitions shared =
        packs
            ? pack(view, existing, avoided, nodes.fewestCores(), areReplicasPlaced)
            : new PackedPartitions(existing, List.of());
    if (!moving.isDone()) {
      nextPlanMillis = now + QueueMoveLimits.PLAN_MILLIS;
    } else if (now >= nextPlanMillis) {
      nextPlanMillis = now + QueueMoveLimits.PLAN_MILLIS;
      // A plan goes through all queues, which would hold up the controller's heartbeat.
      moving =
          CompletableFuture.supplyAsync(
                  () -> QueuePlanner.plan(uses, shared, queues(packs)), Thread::startVirtualThread)
              .thenCompose(moves ->
                  CompletableFuture.allOf(
                      moves.stream().map(this::move).toArray(CompletableFuture<?>[]::new)))
              .exceptionally(fault -> {
                LOG.error("planning the moves of queues failed", fault);
                return null;
              });
    }
  }

  /** Time that the apply thread spends without CPU counts only while there is CPU to be had. */
  private static ApplyLoad load(PartitionTraffic traffic, boolean hasIdleCores) {
    double busy =
        Math.max(traffic.getBusyPercent(), hasIdleCores ? traffic.getActivePercent() : 0) / 100.0;
    SortedMap<QueueId, Double> ofQueues = new TreeMap<>();
    double ofOthers = 0;
    for (TrafficSource source : traffic.getSourcesList()) {
      double share = busy * source.getPercent() / 100;
      switch (source.getKind()) {
        case "queue" -> ofQueues.put(new QueueId(Long.parseLong(source.getId())), share);
        // Storing a notification is work of the queue's partition.
        case "topic", "deliveries" -> {}
        default -> ofOthers += share;
      }
    }
    return new ApplyLoad(busy, ofQueues, ofOthers);
  }

  private PackedPartitions pack(
      ClusterView view,
      List<PartitionId> existing,
      List<PartitionId> avoided,
      int cores,
      boolean mayResize) {
    Optional<ResourceDefinition> record = mirror.resource(PackedPartitions.KEY);
    PackedPartitions before = PackedPartitions.of(record.orElse(null));
    int had = before.usable().size();
    int wanted = mayResize ? Packing.partitions(view, cores, mirror.queues(), had) : had;
    PackedPartitions next = Packing.next(before, view, existing, avoided, wanted);
    if (!next.equals(before) && recording.isDone()) {
      long revision = record.map(ResourceDefinition::revision).orElse(0L);
      recording =
          ports
              .sender()
              .send(
                  PartitionId.CATALOGUE,
                  new PutResource(PackedPartitions.KEY, revision, next.attributes()))
              .thenAccept(reply -> {
                if (reply instanceof Reply.Done) {
                  LOG.info("the partitions for queues changed partitions={}", text(next.usable()));
                }
              });
    }
    return next;
  }

  private List<PlannedQueue> queues(boolean gathersNearTopics) {
    long wallMillis = ports.clock().wallMillis();
    return mirror.allQueues().stream()
        .map(queue ->
            PlannedQueue.of(
                queue,
                takesDeadLetters(queue),
                gathersNearTopics ? topicHomes(queue) : List.of(),
                ScaledLimits.ofPlannerTime(wallMillis - queue.layout().movedMillis())))
        .toList();
  }

  private boolean takesDeadLetters(QueueDefinition queue) {
    return mirror.isDeadLetterQueue(queue.name())
        || mirror
            .subscriptions()
            .feeding(queue.name())
            .flatMap(SubscriptionMirror::deadLetterQueues)
            .anyMatch(queue.name()::equals);
  }

  private List<PartitionId> topicHomes(QueueDefinition queue) {
    return mirror
        .subscriptions()
        .feeding(queue.name())
        .filter(each -> each.state() == SubscriptionState.CONFIRMED)
        .flatMap(each -> mirror.topic(each.topic()).stream())
        .map(TopicDefinition::partition)
        .distinct()
        .toList();
  }

  private CompletableFuture<?> move(MoveQueue command) {
    return new QueueMover(ports.sender())
        .move(command)
        .handle((reply, failure) -> {
          if (reply instanceof Reply.Done) {
            LOG.info(
                "a queue moved queue={} partitions={} reason={}",
                command.queue().number(),
                text(command.partitions()),
                command.reason());
          } else {
            LOG.debug(
                "a queue did not move queue={} reply={}", command.queue().number(), reply, failure);
          }
          return null;
        });
  }

  private static String text(List<PartitionId> partitions) {
    return String.join(",", partitions.stream().map(each -> "" + each.number()).toList());
  }

  private long nowMillis() {
    return ScaledLimits.ofPlannerTime(
        TimeUnit.NANOSECONDS.toMillis(ports.clock().monotonicNanos()));
  }
}
