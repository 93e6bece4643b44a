package io.tern.node.queues;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.metrics.Connector;
import io.tern.node.metrics.ConnectorMeters;
import io.tern.node.metrics.ConnectorMeters.State;
import io.tern.node.metrics.GroupsReading;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.metrics.QueueFlow;
import io.tern.node.metrics.QueueMeters;
import io.tern.node.metrics.QueueReading;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.queue.QueueGauge;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads all queues that this node leads, from what their leaders publish anyway: the apply threads
 * are asked only where that is out of date or groups may be noisy. Used by one thread.
 */
final class QueueReadings {
  private final CatalogueMirror mirror;
  private final Function<PartitionId, Optional<QueueLeaderTask>> leaderTasks;
  private final QueueTraffic traffic;
  private final OldestMessages oldest;
  private final GroupReadings groups = new GroupReadings();
  private final QueueMeters meters;
  private final ConnectorMeters connectors;

  private final QueueObserver observer;

  QueueReadings(
      CatalogueMirror mirror,
      Function<PartitionId, Optional<QueueLeaderTask>> leaderTasks,
      QueueTraffic traffic,
      OldestMessages oldest,
      NodeMetrics metrics,
      QueueObserver observer) {
    this.observer = observer;
    this.mirror = mirror;
    this.leaderTasks = leaderTasks;
    this.traffic = traffic;
    this.oldest = oldest;
    this.meters = metrics.queues();
    this.connectors = metrics.connectors();
  }

  /** What one reading gathers. */
  private static final class Round {
    private final List<QueueReading> readings = new ArrayList<>();
    private final Map<QueueReading.Name, List<QueuePart>> filled = new HashMap<>();
    private final Set<QueueId> parts = new HashSet<>();

    /** For each partition one queue of which its leader does not know how it is by now. */
    private final Map<PartitionId, QueueId> stale = new HashMap<>();
  }

  void read() {
    Round round = new Round();
    observer.begin();
    for (QueueDefinition queue : mirror.allQueues()) {
      read(queue, round);
    }
    meters.show(
        round.readings,
        name ->
            round.filled.getOrDefault(name, List.of()).stream()
                .mapToDouble(part -> ageSeconds(part, name.isFifo()))
                .max()
                .orElse(0));
    observer.sawAll();
    traffic.retain(round.parts::contains);
    oldest.retain(round.parts);
    groups.retain(round.parts);
    // One tick brings all gauges of a partition up to date, for the next reading.
    round.stale.forEach((partition, queue) ->
        leaderTasks
            .apply(partition)
            .ifPresent(leaderTask -> {
              var _ = leaderTask.inspect(queue);
            }));
  }

  private double ageSeconds(QueuePart part, boolean fifo) {
    return leaderTasks
        .apply(part.partition())
        .map(leaderTask -> oldest.ageSeconds(part, fifo, leaderTask.queueMillis()))
        .orElse(0.0);
  }

  private void read(QueueDefinition queue, Round round) {
    QueueReading.Name name = new QueueReading.Name(queue.name().account(), queue.name().name());
    QueueReading sum = null;
    for (QueuePart part : queue.activeParts()) {
      Optional<QueueLeaderTask> leaderTask = leaderTasks.apply(part.partition());
      QueueFlow flow = traffic.take(part.queue());
      if (leaderTask.isPresent()) {
        QueueGauge gauge = leaderTask.get().gauge(part.queue()).orElse(null);
        if (gauge == null || gauge.nextVisibleAtMillis() <= leaderTask.get().queueMillis()) {
          round.stale.putIfAbsent(part.partition(), part.queue());
        }
        QueueReading reading = read(name, gauge, leaderTask.get(), flow);
        observer.saw(queue, part, gauge, flow);
        sum = sum == null ? reading : sum.plus(reading);
        round.parts.add(part.queue());
        if (reading.messages() > 0) {
          round.filled.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(part);
        }
      } else {
        observer.saw(queue, part, null, flow);
        if (!flow.equals(QueueFlow.NONE)) {
          // The last seconds of a term that is over.
          QueueReading last = QueueReading.ofFlow(name, flow);
          sum = sum == null ? last : sum.plus(last);
        }
      }
    }
    if (sum != null) {
      round.readings.add(sum);
      for (Connector connector : connectors.consumersOf(queue.name())) {
        show(connector, queue, sum, round.filled.getOrDefault(name, List.of()));
      }
    }
  }

  /** What happens in a connector's source queue without the connector noticing. */
  private void show(
      Connector connector, QueueDefinition queue, QueueReading reading, List<QueuePart> filled) {
    connectors.add(connector, State.WAITING, reading.messages());
    connectors.add(connector, State.FAILED, reading.flow().deadLetters());
    connectors.add(connector, State.DISCARDED, reading.flow().expired());
    if (reading.flow().expired() > 0) {
      connector.logDiscarded(reading.flow().expired(), queue.name().name(), "expired");
    }
    long seconds =
        QueueAttributes.number(queue.attributes(), QueueAttributes.MESSAGE_RETENTION_PERIOD);
    filled.forEach(
        part -> connectors.retentionRatio(connector, retainedMillis(part) / 1e3 / seconds));
  }

  private long retainedMillis(QueuePart part) {
    return leaderTasks
        .apply(part.partition())
        .flatMap(
            task -> task.gauge(part.queue()).map(gauge -> gauge.retainedMillis(task.queueMillis())))
        .orElse(0L);
  }

  private QueueReading read(
      QueueReading.Name name,
      @Nullable QueueGauge gauge,
      QueueLeaderTask leaderTask,
      QueueFlow flow) {
    if (gauge == null) {
      return QueueReading.ofFlow(name, flow);
    }
    GroupsReading ofGroups = groups.read(gauge, name.isFifo(), leaderTask::inspectQuiet);
    return new QueueReading(
        name, gauge.visible(), gauge.inFlight(), gauge.delayed(), ofGroups, flow);
  }
}
