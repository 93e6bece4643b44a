package io.tern.node.queues;

import io.tern.disk.MessageReader;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.proto.backlog.Backlog;
import io.tern.proto.backlog.BacklogReport;
import io.tern.proto.backlog.Headroom;
import io.tern.state.Change;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.TopicChange;
import io.tern.state.TopicId;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.queue.QueueGauge;
import io.tern.state.queue.QueueView;
import io.tern.state.topic.TopicView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The sizes of a led partition's queues and topics. The apply thread keeps them current, and {@link
 * BacklogMonitor} has them measured on its own thread.
 */
final class PartitionBacklogs implements QueueListener {

  private final PartitionId partition;
  private final CatalogueMirror mirror;
  private final Map<QueueId, QueueSize> queues = new ConcurrentHashMap<>();

  /** The number of the first body of each topic that has any. */
  private final Map<TopicId, Long> firstBodies = new ConcurrentHashMap<>();

  private final List<QueueId> changed = new ArrayList<>();

  PartitionBacklogs(PartitionId partition, CatalogueMirror mirror) {
    this.partition = partition;
    this.mirror = mirror;
  }

  @Nullable QueueSize find(QueueId queue) {
    return queues.get(queue);
  }

  @Override
  public void gaugeChanged(QueueGauge gauge) {
    changed.add(gauge.queue());
  }

  @Override
  public void queueRemoved(QueueId queue) {
    queues.remove(queue);
  }

  /** The queues follow with the first entry, after which all gauges count as changed. */
  void begin(PartitionMachine machine) {
    machine.topicsWithBodies().forEach(topic -> update(topic.topic(), machine));
  }

  void applied(List<Change> changes, PartitionMachine machine) {
    for (Change change : changes) {
      switch (change) {
        case TopicChange.BodyStored c -> update(c.topic(), machine);
        case Change.MessageParked c ->
            Optional.ofNullable(find(c.queue())).ifPresent(QueueSize::movedOut);
        case TopicChange.BodiesForgotten c -> update(c.topic(), machine);
        case TopicChange.TopicRemoved c -> update(c.topic(), machine);
        case Change _ -> {}
      }
    }
    for (QueueId queue : changed) {
      QueueView view = machine.queue(queue);
      if (view != null) {
        sizeOf(view).update(view, machine.bytes(queue));
      }
    }
    changed.clear();
  }

  private QueueSize sizeOf(QueueView view) {
    return queues.computeIfAbsent(view.queue(), _ -> new QueueSize(view));
  }

  private void update(TopicId topic, PartitionMachine machine) {
    TopicView view = machine.topic(topic);
    if (view == null || view.firstBody() == view.nextBody()) {
      firstBodies.remove(topic);
    } else {
      firstBodies.put(topic, view.firstBody());
    }
  }

  /** A delivery queue goes by the name and account of its topic. */
  Backlog describe(QueueSize size) {
    MaximumSize maximum = size.maximum(mirror);
    Backlog.Builder backlog =
        size.backlog().setMaxMessages(maximum.messages()).setMaxBytes(maximum.bytes());
    mirror
        .subscriptions()
        .ofDeliveryQueue(partition, size.queue())
        .flatMap(subscription -> mirror.topic(subscription.topic()))
        .ifPresent(topic ->
            backlog
                .setAccount(topic.name().account())
                .setName("delivery backlog of the topic " + topic.name().name()));
    return backlog.build();
  }

  /** One round. It reads the disk, and samples the longest queues first while there is time. */
  BacklogReport measure(Headroom headroom, MessageReader rows, BooleanSupplier hasTime) {
    queues.values().stream()
        .filter(size -> size.unsampled() > 0)
        .map(size -> Map.entry(-size.unsampled(), size))
        .sorted(Map.Entry.comparingByKey())
        .takeWhile(_ -> hasTime.getAsBoolean())
        .forEach(each -> each.getValue().sample(rows));
    BacklogSummary summary =
        new BacklogSummary(headroom, account -> MaximumSize.bytesOfAccount(mirror, account));
    for (QueueSize size : queues.values()) {
      if (!size.isEmpty()) {
        summary.add(describe(size));
        size.roundPassed();
      }
    }
    firstBodies.forEach((id, firstBody) ->
        mirror
            .topic(id)
            .ifPresent(topic ->
                summary.add(
                    Backlog.newBuilder()
                        .setId(id.number())
                        .setAccount(topic.name().account())
                        .setName("topic " + topic.name().name())
                        .setDiskBytes(
                            headroom.hasDiskBytes() ? rows.space().bodyBytes(id, firstBody) : 0)
                        .build())));
    return summary.report();
  }
}
