package io.tern.node.backup;

import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.Reinstallation;
import io.tern.state.crossing.CausalOrder;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.TopicCrossing;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Replays logs that end at different moments, as those of a single node do, and makes them fit
 * together. It keeps entries rather than cutting all logs back to the shortest. Used by {@link
 * Rescue}.
 */
final class CrossingRepair {
  /** What had to be done to a partition. Each comes with a count. */
  enum Finding {
    /** Crossings that only their source still had, and that were delivered again. */
    DELIVERED,
    /** Messages that were sent to it, and that neither side has any more. */
    LOST,
    /** Crossings that it sent after the end of its log, and that have arrived. */
    SENT_LATER,
    /** Entries that depend on definitions which the catalogue lacks. */
    LEFT_OUT,
    /** Changes of definitions that it has and the catalogue lacks. */
    AHEAD_OF_CATALOGUE
  }

  /** Takes a number in an outbox, and is forgotten at once. */
  private static final Crossing PLACEHOLDER = new Crossing.RemoveQueue(new QueueId(0));

  private final Replay replay;
  private final CausalOrder order;
  private final Map<PartitionId, Long> lastIndexes;
  private final Set<PartitionId> lackDefinitions = new TreeSet<>();
  private final Map<PartitionId, Map<Finding, Long>> findings = new TreeMap<>();

  /**
   * @param lastIndexes where the log ends, for each partition that has one
   */
  CrossingRepair(Replay replay, Map<PartitionId, Long> lastIndexes) {
    this.replay = replay;
    this.order = replay.order();
    this.lastIndexes = lastIndexes;
  }

  Map<Finding, Long> findings(PartitionId partition) {
    return findings.getOrDefault(partition, Map.of());
  }

  void run() {
    do {
      replay.advance();
    } while (resolveOneWait());
    List<PartitionId> partitions = replay.defined();
    for (PartitionId source : partitions) {
      for (PartitionId destination : partitions) {
        give(source, destination, order.taken(source, destination));
        skip(source, destination, settled(source, destination));
      }
    }
    for (PartitionId partition : partitions) {
      if (lackDefinitions.contains(partition) || !lastIndexes.containsKey(partition)) {
        reinstall(partition);
      }
    }
  }

  /** A wait is in vain if the other partition's log has ended. Returns false if none waits. */
  private boolean resolveOneWait() {
    List<PartitionId> waiting =
        replay.ids().stream().filter(id -> order.waitOf(id).isPresent()).toList();
    for (PartitionId id : waiting) {
      CausalOrder.Wait wait = order.waitOf(id).orElseThrow();
      if (!waiting.contains(wait.other())) {
        resolve(id, wait);
        return true;
      }
    }
    // Entries that were never committed may contradict those of other partitions.
    waiting.stream().findFirst().ifPresent(this::leaveOutTheRest);
    return !waiting.isEmpty();
  }

  private void resolve(PartitionId id, CausalOrder.Wait wait) {
    if (wait.kind() == CausalOrder.Kind.TAKEN) {
      skip(id, wait.other(), settled(id, wait.other()));
      if (lastIndexes.containsKey(wait.other())) {
        note(wait.other(), Finding.DELIVERED, deliver(id, wait.other(), wait.number()));
      }
      skip(id, wait.other(), wait.number());
    } else if (wait.other().isCatalogue()) {
      // A partition ignores later versions of a definition whose number it has seen.
      leaveOutTheRest(id);
    } else {
      give(wait.other(), id, wait.number());
    }
  }

  private void leaveOutTheRest(PartitionId id) {
    ReplayedPartition partition = replay.partition(id);
    note(id, Finding.LEFT_OUT, lastIndexes.getOrDefault(id, 0L) - partition.applied().index());
    partition.stop();
  }

  /** Does the work of the source's relay, and returns how many crossings arrived. */
  private long deliver(PartitionId source, PartitionId destination, long upTo) {
    long before = order.taken(source, destination);
    for (long number = before + 1; number <= upTo; number++) {
      long previous = number - 1;
      Optional<OutboxEntry> whole =
          replay.partition(source).machine().waiting(destination, previous, 1).stream()
              .findFirst()
              .flatMap(entry -> withContent(source, destination, entry));
      if (whole.isPresent()) {
        Command accept = new Command.AcceptDeliveries(source, previous, List.of(whole.get()));
        order.changed(destination, replay.partition(destination).append(accept));
      }
      if (order.taken(source, destination) < number) {
        break;
      }
    }
    return order.taken(source, destination) - before;
  }

  /** Without the master key a message crosses as it is stored: a redriven one keeps its id. */
  private Optional<OutboxEntry> withContent(
      PartitionId source, PartitionId destination, OutboxEntry entry) {
    var rows = replay.partition(source).rows();
    Optional<Crossing> whole = Optional.of(entry.crossing());
    if (entry.crossing() instanceof Crossing.ParkedMessage parked) {
      whole =
          rows.parked(destination, entry.number())
              .map(row ->
                  new Crossing.MovedMessage(
                      parked, row.sentMillis(), row.group(), row.carriedContent()));
    } else if (entry.crossing() instanceof TopicCrossing.FanOut fanOut) {
      whole =
          rows.fanOutBody(destination, entry.number(), fanOut)
              .map(body -> new TopicCrossing.CarriedFanOut(fanOut, body));
    }
    return whole.map(crossing -> new OutboxEntry(entry.number(), crossing));
  }

  /** Lets the destination's inbox continue after crossings that it will never get. */
  private void skip(PartitionId source, PartitionId destination, long upTo) {
    long lost = upTo - order.taken(source, destination);
    if (lost > 0) {
      append(destination, List.of(new Change.InboxAdvanced(source, upTo)));
      if (source.isCatalogue()) {
        lackDefinitions.add(destination);
      } else {
        note(destination, Finding.LOST, lost);
      }
    }
  }

  /** Lets the source's outbox continue after crossings that the destination already has. */
  private void give(PartitionId source, PartitionId destination, long upTo) {
    long unknown = upTo - order.given(source, destination);
    if (unknown > 0) {
      append(
          source,
          List.of(
              new Change.OutboxAppended(destination, upTo, PLACEHOLDER),
              new Change.OutboxSettled(destination, upTo)));
      if (source.isCatalogue()) {
        note(destination, Finding.AHEAD_OF_CATALOGUE, unknown);
      } else {
        note(source, Finding.SENT_LATER, unknown);
      }
    }
  }

  /** What the partition cannot take yet stays in the outbox, for the new cluster to deliver. */
  private void reinstall(PartitionId partition) {
    long number = order.given(PartitionId.CATALOGUE, partition);
    List<Change> changes = new ArrayList<>();
    for (Crossing crossing : Reinstallation.of(replay.catalogue(), partition)) {
      changes.add(new Change.OutboxAppended(partition, ++number, crossing));
    }
    append(PartitionId.CATALOGUE, changes);
    var _ = deliver(PartitionId.CATALOGUE, partition, number);
  }

  /** The highest number that the source has forgotten. */
  private long settled(PartitionId source, PartitionId destination) {
    List<OutboxEntry> first = replay.partition(source).machine().waiting(destination, 0, 1);
    return first.isEmpty() ? order.given(source, destination) : first.getFirst().number() - 1;
  }

  private void append(PartitionId id, List<Change> changes) {
    List<Change> applied = replay.partition(id).append(changes);
    order.changed(id, applied);
  }

  private void note(PartitionId partition, Finding finding, long count) {
    if (count > 0) {
      findings
          .computeIfAbsent(partition, _ -> new EnumMap<>(Finding.class))
          .merge(finding, count, Long::sum);
    }
  }
}
