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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Queues with loads for tests of {@link QueuePlanner}: measures, plans and moves as time passes.
 */
final class LoadedQueues {

  static final class Queue {
    final QueueId id;

    /** In apply threads. Its open parts have equal shares. */
    double load;

    /** What its consumers cause in its first part alone. */
    double backlogLoad;

    List<PartitionId> open;
    List<PartitionId> topicHomes = List.of();
    boolean isMovable = true;
    private long movedMillis = -QueueMoveLimits.CALM_MILLIS;

    private Queue(QueueId id, PartitionId partition, double load) {
      this.id = id;
      this.open = List.of(partition);
      this.load = load;
    }

    private double loadIn(PartitionId partition) {
      return (open.contains(partition) ? load / open.size() : 0)
          + (open.getFirst().equals(partition) ? backlogLoad : 0);
    }
  }

  List<PartitionId> shared;
  List<PartitionId> crowded = List.of();
  boolean hasIdleCores = true;

  private final List<PartitionId> partitions;
  private final List<Queue> queues = new ArrayList<>();
  private final ApplyHistory history = new ApplyHistory();
  private long nowMillis;

  LoadedQueues(int partitions, int shared) {
    this.partitions = IntStream.rangeClosed(1, partitions).mapToObj(PartitionId::new).toList();
    this.shared = this.partitions.subList(0, shared);
  }

  Queue add(int partition, double load) {
    queues.add(new Queue(new QueueId(queues.size()), new PartitionId(partition), load));
    return queues.getLast();
  }

  /** The moves of that time. */
  List<MoveQueue> run(long millis) {
    List<MoveQueue> all = new ArrayList<>();
    for (long end = nowMillis + millis; nowMillis < end; nowMillis += LoadLimits.WINDOW_MILLIS) {
      SortedMap<PartitionId, PartitionUse> uses = new TreeMap<>();
      for (PartitionId partition : partitions) {
        history.measured(partition, load(partition), nowMillis);
        uses.put(partition, history.use(partition, crowded.contains(partition), hasIdleCores));
      }
      if (nowMillis % QueueMoveLimits.PLAN_MILLIS == 0) {
        List<MoveQueue> moves =
            QueuePlanner.plan(uses, packed(), queues.stream().map(this::planned).toList());
        for (MoveQueue move : moves) {
          Queue queue = queues.get((int) move.queue().number());
          queue.open = move.partitions();
          queue.movedMillis = nowMillis;
        }
        all.addAll(moves);
      }
    }
    return all;
  }

  /**
   * As the controller has it: the second partition stands in for a first one that was saturated.
   */
  private PackedPartitions packed() {
    return shared.size() == 1 && history.recentlySaturated(nowMillis).containsAll(shared)
        ? new PackedPartitions(List.of(shared.getFirst(), partitions.get(1)), shared)
        : new PackedPartitions(shared, List.of());
  }

  private PlannedQueue planned(Queue queue) {
    return new PlannedQueue(
        queue.id,
        queue.open,
        queue.topicHomes,
        queue.isMovable,
        nowMillis - queue.movedMillis >= QueueMoveLimits.CALM_MILLIS);
  }

  /** As a leader reports it: at most all of the thread's time, and only the largest sources. */
  private ApplyLoad load(PartitionId partition) {
    double asked = queues.stream().mapToDouble(queue -> queue.loadIn(partition)).sum();
    SortedMap<QueueId, Double> largest = new TreeMap<>();
    queues.stream()
        .filter(queue -> queue.loadIn(partition) > asked / 100)
        .sorted(Comparator.comparingDouble(queue -> -queue.loadIn(partition)))
        .limit(LoadLimits.SHOWN_SOURCES)
        .forEach(queue -> largest.put(queue.id, queue.loadIn(partition) / Math.max(1, asked)));
    return new ApplyLoad(Math.min(1, asked), largest, 0);
  }

  /** The open parts in each partition. */
  List<Integer> counts() {
    return partitions.stream()
        .map(each -> (int) queues.stream().filter(queue -> queue.open.contains(each)).count())
        .toList();
  }
}
