package io.tern.state.crossing;

import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Applies the logs of all partitions to a copy of a cluster, each entry only after the entries of
 * other partitions that caused it. A copy that begins as a consistent {@link Cut} is one after
 * every entry. The waits follow the order in which things happened, so they never form a cycle.
 */
public final class CausalOrder {
  /**
   * What the order needs to know of a log entry.
   *
   * @param catalogueIndex the newest entry of the catalogue that its leader knew; 0 if unknown
   */
  public record Step(long index, List<Command> commands, long catalogueIndex) {}

  /** The copy of one partition, with the entries that it has yet to apply. */
  public interface Log {
    /** The next entry, until it is applied; null while there is none. */
    @Nullable Step next();

    /** Applies that entry and returns its changes. */
    List<Change> applyNext();
  }

  /** What an entry lacks: that the other partition reaches this number. */
  public record Wait(Kind kind, PartitionId other, long number) {}

  /** The three ways in which an entry depends on another partition. */
  public enum Kind {
    /** It accepts crossings that their source has not given out yet. */
    GIVEN,
    /** It forgets crossings that their destination has not taken yet. */
    TAKEN,
    /** It was made with definitions or keys that the catalogue does not have yet. */
    CATALOGUE
  }

  private static final class Partition {
    final Log log;
    final TreeMap<PartitionId, Long> given = new TreeMap<>();
    final TreeMap<PartitionId, Long> taken = new TreeMap<>();
    long index;

    Partition(Log log) {
      this.log = log;
    }
  }

  private final TreeMap<PartitionId, Partition> partitions = new TreeMap<>();

  /** Adds a partition that has applied its log up to that index. */
  public void add(PartitionId id, Log log, long index, CrossingMarks marks) {
    Partition partition = new Partition(log);
    partition.index = index;
    marks.sent().forEach(sent -> partition.given.put(sent.destination(), sent.last()));
    marks.taken().forEach(taken -> partition.taken.put(taken.source(), taken.number()));
    partitions.put(id, partition);
  }

  /** Applies entries until every log is at its end or has to wait. */
  public void advance() {
    boolean moved = true;
    while (moved) {
      moved = false;
      for (PartitionId id : partitions.keySet()) {
        while (tryNext(id)) {
          moved = true;
        }
      }
    }
  }

  private boolean tryNext(PartitionId id) {
    Partition partition = get(id);
    Step step = partition.log.next();
    if (step == null || waitOf(id, step).isPresent()) {
      return false;
    }
    changed(id, partition.log.applyNext());
    partition.index = step.index();
    return true;
  }

  /** What the partition's next entry waits for; empty if it has none, or may apply it. */
  public Optional<Wait> waitOf(PartitionId id) {
    Step step = get(id).log.next();
    return step == null ? Optional.empty() : waitOf(id, step);
  }

  private Optional<Wait> waitOf(PartitionId id, Step step) {
    for (Command command : step.commands()) {
      if (command instanceof Command.AcceptDeliveries accept && !accept.entries().isEmpty()) {
        long last = accept.entries().getLast().number();
        if (given(accept.source(), id) < last) {
          return Optional.of(new Wait(Kind.GIVEN, accept.source(), last));
        }
      } else if (command instanceof Command.SettleOutbox settle
          && taken(id, settle.destination()) < settle.upTo()) {
        return Optional.of(new Wait(Kind.TAKEN, settle.destination(), settle.upTo()));
      }
    }
    return step.catalogueIndex() > Math.max(0, get(PartitionId.CATALOGUE).index)
        ? Optional.of(new Wait(Kind.CATALOGUE, PartitionId.CATALOGUE, step.catalogueIndex()))
        : Optional.empty();
  }

  /** Notes changes of a partition; others call it for those that came from no log. */
  public void changed(PartitionId id, List<Change> changes) {
    Partition partition = get(id);
    for (Change change : changes) {
      if (change instanceof Change.OutboxAppended appended) {
        partition.given.put(appended.destination(), appended.number());
      } else if (change instanceof Change.MessageParked parked) {
        partition.given.put(parked.destination(), parked.outboxNumber());
      } else if (change instanceof Change.InboxAdvanced advanced) {
        partition.taken.put(advanced.source(), advanced.number());
      }
    }
  }

  /** The newest number that the source has given out for the destination. */
  public long given(PartitionId source, PartitionId destination) {
    Partition partition = partitions.get(source);
    return partition == null ? 0 : partition.given.getOrDefault(destination, 0L);
  }

  /** The highest number that the destination has taken from the source. */
  public long taken(PartitionId source, PartitionId destination) {
    Partition partition = partitions.get(destination);
    return partition == null ? 0 : partition.taken.getOrDefault(source, 0L);
  }

  private Partition get(PartitionId id) {
    return Objects.requireNonNull(partitions.get(id));
  }
}
