package io.tern.node.cluster;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.KnownCluster;
import io.tern.node.config.Member;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.partition.CommandSender;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.NodeDefinition;
import io.tern.state.catalogue.NodeState;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.Placement;
import io.tern.state.catalogue.ReplicaMove;
import io.tern.state.placement.ClusterView;
import io.tern.state.placement.PlacementLimits;
import io.tern.state.placement.PlacementPlanner;
import io.tern.state.placement.PlacementStep;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Makes the cluster as it should be, one small step after another, while this node leads the
 * catalogue: {@link ControllerTask} calls it about once a second, on one thread.
 *
 * <p>It keeps nothing that matters: what is to be done is planned anew in each round from what the
 * catalogue says and the nodes answer, and everything may be done again. Another controller goes on
 * where this one stopped.
 */
final class Controller {
  private final Supplier<KnownCluster> cluster;
  private final NodeMonitor watch;
  private final FirstMembers firstMembers;
  private final FeatureLevels levels;
  private final MemberRepairs repairs;
  private final RemovedNodeCleanup leftovers;
  private final MoveSteps steps;
  private final LeaderBalancer leaders;
  private final LoadMonitor loads;
  private final PartitionGrowth growth;
  private final QueueBalancer queues;

  /**
   * What a controller works with.
   *
   * @param mirror the catalogue as this node knows it
   * @param configured the members of the first start
   * @param sender the way to the partitions, the catalogue too
   * @param unfit the peers that should be given no leadership
   * @param probeDisk completes with the milliseconds that a small write to this node's disk took
   */
  record Ports(
      CatalogueMirror mirror,
      List<Member> configured,
      ReplicaWork work,
      CommandSender sender,
      WallClock clock,
      TernConfig.Lifecycle lifecycle,
      Supplier<Set<String>> unfit,
      Supplier<CompletableFuture<Long>> probeDisk) {}

  /**
   * A controller at the begin of its term.
   *
   * @param again asks for another round soon; called on any thread
   */
  Controller(Ports ports, Runnable again) {
    this.cluster = ports.mirror()::cluster;
    this.loads = new LoadMonitor(ports);
    this.growth = new PartitionGrowth(ports);
    this.queues = new QueueBalancer(ports);
    this.watch = new NodeMonitor(ports.work(), ports.clock());
    this.firstMembers = new FirstMembers(ports.configured(), ports.sender());
    this.levels = new FeatureLevels(ports.sender(), ports.lifecycle().manualFinalize());
    this.repairs = new MemberRepairs(ports.work(), ports.clock(), again);
    this.leftovers = new RemovedNodeCleanup(ports.work(), ports.clock());
    this.steps = new MoveSteps(ports.work(), ports.sender(), ports.clock(), again);
    this.leaders = new LeaderBalancer(ports, again);
  }

  /** Looks at the cluster and begins what is next. Never waits. */
  void round() {
    KnownCluster known = cluster.get();
    if (known.firstPartitions() == 0) {
      return;
    }
    watch.look(watched(known));
    firstMembers.round(known, watch);
    FirstMembers.voters(known, watch).ifPresent(voters -> levels.round(known, voters));
    if (!FirstMembers.areRecorded(known) || !watch.hasWholeView()) {
      return;
    }
    List<Placement> placements =
        known.partitions().stream().map(known.membership()::placement).toList();
    ClusterView view =
        new ClusterView(
            List.copyOf(known.membership().nodes()),
            placements,
            known.membership().settings(),
            watch.health(placements),
            loads.weights(watch.loads()),
            watch.capacities());
    List<PartitionId> crowded = PlacementPlanner.crowded(view, PlacementLimits.DEFAULT);
    loads.record(crowded);
    growth.round(known, view);
    List<PlacementStep> plan = PlacementPlanner.plan(view, PlacementLimits.DEFAULT);
    queues.round(known, view, crowded, watch, plan.isEmpty());
    repairs.round(placements, watch, steps::concern);
    leftovers.round(known, watch);
    steps.carryOut(
        plan.stream()
            .filter(step -> !repairs.concern(step.before().partition()))
            .map(step -> needsNoWork(known, step) ? recorded(step) : step)
            .toList());
    leaders.round(view, watch.leaders(), watch.awayOrRestarting());
  }

  /**
   * A new partition that is led was created, even if one of its nodes never comes. And a node that
   * loses its vote in the catalogue follows it on without one, unless it is gone.
   */
  private boolean needsNoWork(KnownCluster known, PlacementStep step) {
    PartitionId partition = step.before().partition();
    ReplicaMove move = step.before().move();
    return switch (step.work()) {
      case RECORD, ADD, REMOVE -> false;
      case CREATE -> watch.leaders().containsKey(partition);
      case CLEAN -> {
        PeerId former = move == null ? null : move.removing();
        NodeDefinition node = former == null ? null : known.membership().node(former);
        yield partition.isCatalogue() && node != null && !node.state().isGone();
      }
    };
  }

  private static PlacementStep recorded(PlacementStep step) {
    return new PlacementStep(PlacementStep.Work.RECORD, step.before(), step.after());
  }

  void close() {
    steps.close();
  }

  /** Whoever may have a replica. A lost peer's process is another peer by now. */
  private SortedSet<PeerId> watched(KnownCluster known) {
    TreeSet<PeerId> watched = new TreeSet<>();
    if (!FirstMembers.areRecorded(known)) {
      watched.addAll(firstMembers.configured());
    }
    for (NodeDefinition node : known.membership().nodes()) {
      boolean counts = !node.state().isGone() || known.membership().isPlaced(node.peer());
      if (counts && node.state() != NodeState.LOST) {
        watched.add(node.peer());
      } else {
        watched.remove(node.peer());
      }
    }
    return watched;
  }
}
