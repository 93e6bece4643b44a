package io.tern.state.placement;

import io.tern.state.LayoutCommand.MoveQueue;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.PackedPartitions;
import io.tern.state.limits.LoadLimits;
import io.tern.state.limits.QueueMoveLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Plans the moves of standard queues. It relieves saturated partitions first, by their present
 * load. All other moves save CPU or even out the partitions, and are judged by the peak load of the
 * calm period, so that they never cause the next relief. It remembers nothing between plans.
 */
public final class QueuePlanner {

  private static final String NARROWED = "narrowed, because its load had fallen";

  private final SortedMap<PartitionId, PartitionUse> partitions;
  private final List<PartitionId> members;
  private final List<PartitionId> shared;
  private final List<PlannedQueue> queues;
  private final SortedMap<PartitionId, Integer> countsBefore = new TreeMap<>();

  // As they will be after the moves so far.
  private final SortedMap<PartitionId, Integer> counts = new TreeMap<>();
  private final SortedMap<PartitionId, Double> peaks = new TreeMap<>();
  private final SortedMap<QueueId, MoveQueue> moves = new TreeMap<>();

  private QueuePlanner(
      SortedMap<PartitionId, PartitionUse> partitions,
      PackedPartitions packed,
      List<PlannedQueue> queues) {
    this.partitions = partitions;
    this.members = packed.members().stream().filter(this::takesQueues).toList();
    this.shared = packed.usable().stream().filter(this::takesQueues).toList();
    this.queues = queues;
    queues.forEach(queue -> queue.open().forEach(each -> counts.merge(each, 1, Integer::sum)));
    countsBefore.putAll(counts);
    partitions.forEach((partition, use) -> peaks.put(partition, use.peak().busy()));
  }

  /**
   * The next moves, at most one for each queue.
   *
   * @param partitions those that have a leader; a queue in any other stays
   * @param packed the partitions that queues should be in; an avoided one keeps its queues unless
   *     it is crowded
   */
  public static List<MoveQueue> plan(
      SortedMap<PartitionId, PartitionUse> partitions,
      PackedPartitions packed,
      List<PlannedQueue> queues) {
    QueuePlanner planner = new QueuePlanner(partitions, packed, queues);
    List<PartitionId> spare = planner.spare();
    partitions.forEach((partition, use) -> {
      if (use.isSaturated()) {
        planner.relieve(partition, spare);
      }
    });
    if (planner.moves.isEmpty()) {
      planner.movable().forEach(planner::tidy);
    }
    return List.copyOf(planner.moves.values());
  }

  private Stream<PlannedQueue> movable() {
    return queues.stream()
        .filter(queue -> queue.isMovable() && partitions.keySet().containsAll(queue.open()));
  }

  private boolean takesQueues(PartitionId partition) {
    return partitions.containsKey(partition) && !use(partition).isCrowded();
  }

  /** The partitions that could take load now: shared ones first, then the least busy. */
  private List<PartitionId> spare() {
    return new ArrayList<>(
        partitions.keySet().stream()
            .filter(each -> takesQueues(each) && use(each).hasIdleCores())
            .filter(each -> use(each).now().busy() <= QueueMoveLimits.ROOM)
            .sorted(
                Comparator.comparing((PartitionId each) -> !shared.contains(each))
                    .thenComparingDouble(each -> use(each).now().busy()))
            .toList());
  }

  /** A spare partition serves one saturated partition in each plan. */
  private void relieve(PartitionId saturated, List<PartitionId> spare) {
    ApplyLoad load = use(saturated).now();
    List<PlannedQueue> here =
        movable()
            .filter(queue -> queue.open().contains(saturated) && !moves.containsKey(queue.id()))
            .toList();
    PlannedQueue largest =
        here.stream()
            .max(Comparator.comparingDouble(each -> load.ofQueues().getOrDefault(each.id(), 0.0)))
            .orElse(null);
    if (largest == null || isDraining(saturated) || isUneven(largest, saturated)) {
      return;
    }
    PartitionId target =
        spare.stream().filter(each -> !largest.open().contains(each)).findFirst().orElse(null);
    if (target == null) {
      return;
    }
    spare.remove(target);
    double share = load.ofQueues().getOrDefault(largest.id(), 0.0);
    String reason = "partition " + saturated.number() + " was saturated";
    if (share >= QueueMoveLimits.HOT || use(target).now().busy() + share > LoadLimits.SATURATED) {
      List<PartitionId> wider = new ArrayList<>(largest.open());
      wider.add(target);
      move(largest, wider, "widened, because " + reason + " by this queue");
    } else if (share >= load.busy() * LoadLimits.NAMED_SOURCE_PERCENT / 100) {
      move(largest, replaced(largest, saturated, target), reason);
    } else {
      here.stream()
          .filter(queue -> !queue.open().contains(target))
          .limit(Math.ceilDiv(here.size(), 3))
          .forEach(queue -> move(queue, replaced(queue, saturated, target), reason));
    }
  }

  /** Whether a queue that has already left causes much of the load, which will end by itself. */
  private boolean isDraining(PartitionId partition) {
    ApplyLoad load = use(partition).now();
    return movable()
        .anyMatch(queue ->
            !queue.open().contains(partition)
                && load.ofQueues().getOrDefault(queue.id(), 0.0) >= load.busy() / 3);
  }

  /**
   * Whether a wide queue's load is mostly here, as while its consumers work off a backlog. A
   * further part would be as idle as the last one.
   */
  private boolean isUneven(PlannedQueue queue, PartitionId partition) {
    double here = use(partition).now().ofQueues().getOrDefault(queue.id(), 0.0);
    return here >= QueueMoveLimits.HOT
        && queue.open().stream().anyMatch(each -> use(each).now().busy() < here / 2);
  }

  private static List<PartitionId> replaced(
      PlannedQueue queue, PartitionId source, PartitionId target) {
    return queue.open().stream().map(each -> each.equals(source) ? target : each).toList();
  }

  private void tidy(PlannedQueue queue) {
    Optional<PartitionId> crowded =
        queue.open().stream().filter(each -> use(each).isCrowded()).findFirst();
    boolean isCalm =
        queue.isSettled() && queue.open().stream().allMatch(each -> use(each).isSettled());
    if (!isCalm && crowded.isEmpty()) {
      return;
    }
    Optional<Map.Entry<PartitionId, String>> best = nearTopic(queue).or(() -> amongShared(queue));
    boolean hasMoved =
        best.isPresent()
            && moveIfRoom(
                queue,
                List.of(best.get().getKey()),
                crowded
                    .filter(each -> !each.equals(best.get().getKey()))
                    .map(each -> "a node of partition " + each.number() + " was short of space")
                    .orElse(queue.open().size() > 1 ? NARROWED : best.get().getValue()));
    if (!hasMoved && isCalm && queue.open().size() > 1) {
      List<PartitionId> narrower = queue.open().subList(0, queue.open().size() - 1);
      var _ = moveIfRoom(queue, narrower, NARROWED);
    }
  }

  /** A publish fills a queue of the topic's own partition without a second log entry. */
  private Optional<Map.Entry<PartitionId, String>> nearTopic(PlannedQueue queue) {
    return queue.topicHomes().stream()
        .filter(this::takesQueues)
        .filter(each ->
            queue.open().contains(each) || count(each) < QueueMoveLimits.QUEUES_PER_PARTITION)
        .min(
            Comparator.comparing((PartitionId each) -> !queue.open().contains(each))
                .thenComparing(Comparator.naturalOrder()))
        .map(home -> Map.entry(home, "gathered in the partition of its topic"));
  }

  /** A queue leaves a shared partition only if that has a quarter more queues than another. */
  private Optional<Map.Entry<PartitionId, String>> amongShared(PlannedQueue queue) {
    Optional<PartitionId> own = queue.open().stream().filter(members::contains).findFirst();
    if (own.isPresent() && !shared.contains(own.get())) {
      return own.map(each -> Map.entry(each, NARROWED));
    }
    return shared.stream()
        .min(Comparator.comparingInt(this::count))
        .map(emptiest ->
            own.isPresent() && count(own.get()) - count(emptiest) > Math.max(1, count(emptiest) / 4)
                ? Map.entry(emptiest, "partition " + emptiest.number() + " had fewer queues")
                : Map.entry(
                    own.orElse(emptiest), "gathered with other queues after a calm period"));
  }

  /** The parts that close give their load to the wanted partitions in equal shares. */
  private boolean moveIfRoom(PlannedQueue queue, List<PartitionId> wanted, String reason) {
    double share =
        queue.open().stream()
                .filter(each -> !wanted.contains(each))
                .mapToDouble(
                    each -> use(each).peak().of(queue.id(), countsBefore.getOrDefault(each, 0)))
                .sum()
            / wanted.size();
    if (wanted.equals(queue.open())
        || wanted.stream()
            .anyMatch(each -> peaks.getOrDefault(each, 0.0) + share > QueueMoveLimits.ROOM)) {
      return false;
    }
    wanted.forEach(each -> peaks.merge(each, share, Double::sum));
    move(queue, wanted, reason);
    return true;
  }

  private void move(PlannedQueue queue, List<PartitionId> wanted, String reason) {
    if (moves.size() < QueueMoveLimits.QUEUE_MOVES) {
      queue.open().forEach(each -> counts.merge(each, -1, Integer::sum));
      wanted.forEach(each -> counts.merge(each, 1, Integer::sum));
      moves.put(
          queue.id(),
          new MoveQueue(queue.id(), List.copyOf(wanted), reason, /* isByOperator= */ false));
    }
  }

  private int count(PartitionId partition) {
    return counts.getOrDefault(partition, 0);
  }

  private PartitionUse use(PartitionId partition) {
    return Objects.requireNonNull(partitions.get(partition));
  }
}
