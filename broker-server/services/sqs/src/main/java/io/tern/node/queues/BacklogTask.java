package io.tern.node.queues;

import io.tern.disk.MessageReader;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.partition.LeaderTask;
import io.tern.node.queues.Throttled.Reason;
import io.tern.proto.backlog.Backlog;
import io.tern.proto.backlog.BacklogReport;
import io.tern.proto.backlog.Headroom;
import io.tern.state.AppliedEntry;
import io.tern.state.Command;
import io.tern.state.QueueId;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.TopicCommand;
import io.tern.state.TopicId;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.partition.PartitionMachine;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports a partition's backlogs during a term, and refuses messages for those that are throttled.
 */
final class BacklogTask implements LeaderTask {
  private final PartitionBacklogs backlogs;
  private final CatalogueMirror mirror;
  private final Supplier<Throttles> throttles;
  private final RecentRounds<String, Headroom> replicas = new RecentRounds<>();
  private volatile BacklogReport report = BacklogReport.getDefaultInstance();

  BacklogTask(PartitionBacklogs backlogs, CatalogueMirror mirror, Supplier<Throttles> throttles) {
    this.backlogs = backlogs;
    this.mirror = mirror;
    this.throttles = throttles;
  }

  @Override
  public void begin(ReplicatedMachine machine) {
    backlogs.begin((PartitionMachine) machine);
  }

  @Override
  public void applied(AppliedEntry entry, ReplicatedMachine machine) {
    backlogs.applied(entry.changes(), (PartitionMachine) machine);
  }

  /** Notes what a node has left. The report has no headroom before the term's first round. */
  BacklogReport exchange(Headroom ofNode) {
    if (!ofNode.getNode().isEmpty()) {
      replicas.put(ofNode.getNode(), ofNode);
    }
    return report;
  }

  /** As at the limits themselves, a majority of the disks counts, and the fullest memory. */
  void measure(Headroom own, MessageReader rows, BooleanSupplier hasTime) {
    replicas.put(own.getNode(), own);
    List<Headroom> nodes = replicas.endRound();
    Headroom.Builder headroom = Headroom.newBuilder();
    nodes.stream()
        .filter(Headroom::hasDiskBytes)
        .mapToLong(Headroom::getDiskBytes)
        .sorted()
        .skip((nodes.size() - 1) / 2)
        .findFirst()
        .ifPresent(headroom::setDiskBytes);
    nodes.stream()
        .filter(Headroom::hasMemoryBytes)
        .mapToLong(Headroom::getMemoryBytes)
        .min()
        .ifPresent(headroom::setMemoryBytes);
    report = backlogs.measure(headroom.build(), rows, hasTime);
  }

  @Override
  public boolean needsNoMemory(Command command) {
    return command instanceof Command.SendMessage || command instanceof TopicCommand.Publish;
  }

  @Override
  public @Nullable Reply throttle(Command command, boolean usesReserve) {
    return switch (command) {
      case Command.SendMessage send -> ofQueue(send.queue()).map(Throttled::refusal).orElse(null);
      case TopicCommand.Publish publish -> usesReserve ? null : ofPublish(publish);
      case TopicCommand.AdvanceReplay replay ->
          replay.messages().stream()
              .flatMap(each -> ofQueue(each.target().queue()).stream())
              .findFirst()
              .map(Throttled::refusal)
              .orElse(null);
      case Command _ -> null;
    };
  }

  private @Nullable Reply ofPublish(TopicCommand.Publish publish) {
    Optional<Throttled> found = ofTopic(publish.topic());
    for (int i = 0; found.isEmpty() && i < publish.targets().size(); i++) {
      found = ofQueue(publish.targets().get(i).queue());
    }
    return found
        .map(each ->
            mirror
                    .topic(publish.topic())
                    .filter(topic -> topic.name().account().equals(each.account()))
                    .isPresent()
                ? each.refusal()
                : Throttled.withoutName(each.refusal()))
        .orElse(null);
  }

  private Optional<Throttled> ofTopic(TopicId topic) {
    Throttles known = throttles.get();
    return known.isEmpty()
        ? Optional.empty()
        : known
            .find(topic.number())
            .or(() ->
                mirror
                    .topic(topic)
                    .map(TopicDefinition::name)
                    .flatMap(name -> known.ofAccount(name.account(), "topic " + name.name())));
  }

  /** A queue of this partition is also judged by its size at this moment. */
  private Optional<Throttled> ofQueue(QueueId queue) {
    Throttles known = throttles.get();
    QueueSize size = backlogs.find(queue);
    if (size == null) {
      return known.find(queue.whole().number());
    }
    MaximumSize maximum = size.maximum(mirror);
    if (known.isEmpty() && maximum.equals(MaximumSize.NONE)) {
      return Optional.empty();
    }
    Backlog now = backlogs.describe(size);
    if (MaximumSize.isReached(now)) {
      return Optional.of(Throttled.of(now, Reason.QUEUE_MAXIMUM));
    }
    return known
        .amongLargest(now, report.getHeadroom())
        .or(() -> known.ofAccount(now.getAccount(), now.getName()))
        .or(() ->
            known
                .find(now.getId())
                .filter(found -> maximum.isSpread() || found.reason() != Reason.QUEUE_MAXIMUM));
  }
}
