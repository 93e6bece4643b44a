package io.tern.node.backup;

import io.tern.disk.RocksSettings;
import io.tern.node.raft.MachineFactory;
import io.tern.state.CatalogueImage;
import io.tern.state.PartitionId;
import io.tern.state.crossing.CausalOrder;
import io.tern.state.crossing.CrossingMarks;
import io.tern.state.crossing.Cut;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All partitions of a cluster in one process, applying their logs in {@link CausalOrder}. It ends
 * with checkpoints that fit together. Used by {@link PointInTime} and {@link Rescue}.
 */
final class Replay implements AutoCloseable {
  /**
   * Which entries are applied.
   *
   * @param untilMillis each log ends before its first entry with a later time
   * @param waitsForCatalogue whether an entry waits for all that its leader knew of the catalogue
   */
  record Scope(long untilMillis, boolean waitsForCatalogue) {}

  private final Scope scope;
  private final RocksSettings rocks;
  private final MachineFactory machines;
  private final Function<PartitionId, Path> folders;
  private final Predicate<PartitionId> isKept;
  private final CausalOrder order = new CausalOrder();
  private final TreeMap<PartitionId, ReplayedPartition> partitions = new TreeMap<>();

  /**
   * @param folders gives the folder that a partition works in
   * @param isKept whether a partition ends with a checkpoint; the others only decide the order
   */
  Replay(
      Scope scope,
      RocksSettings rocks,
      MachineFactory machines,
      Function<PartitionId, Path> folders,
      Predicate<PartitionId> isKept) {
    this.scope = scope;
    this.rocks = rocks;
    this.machines = machines;
    this.folders = folders;
    this.isKept = isKept;
  }

  /** Adds a partition; without a checkpoint it begins with nothing. */
  void add(PartitionId id, @Nullable Path checkpoint, ReplayedPartition.Batches log) {
    ReplayedPartition partition =
        new ReplayedPartition(
            id, folders.apply(id), checkpoint, isKept.test(id), log, scope, rocks, machines);
    partitions.put(id, partition);
    order.add(id, partition, partition.applied().index(), partition.marks());
  }

  /** Those that were added. */
  List<PartitionId> ids() {
    return List.copyOf(partitions.keySet());
  }

  /** One that was not added is empty, and has no log. */
  ReplayedPartition partition(PartitionId id) {
    if (!partitions.containsKey(id)) {
      add(id, null, () -> null);
    }
    return Objects.requireNonNull(partitions.get(id));
  }

  CausalOrder order() {
    return order;
  }

  /** Applies all that can be applied now. */
  void advance() {
    order.advance();
    partitions.values().forEach(ReplayedPartition::deleteUnusedSegments);
  }

  CatalogueImage catalogue() {
    return (CatalogueImage) partition(PartitionId.CATALOGUE).machine().image();
  }

  /** The partitions that the catalogue has now, itself first. */
  List<PartitionId> defined() {
    CatalogueImage catalogue = catalogue();
    List<PartitionId> defined = new ArrayList<>();
    int last = catalogue.dataPartitions() + catalogue.membership().addedPartitions();
    for (int number = 0; number <= last; number++) {
      defined.add(new PartitionId(number));
    }
    return defined;
  }

  /** Writes a checkpoint of each defined partition that is kept, below that folder. */
  SortedMap<PartitionId, Path> checkpoints(Path parent) {
    TreeMap<PartitionId, CrossingMarks> marks = new TreeMap<>();
    SortedMap<PartitionId, Path> checkpoints = new TreeMap<>();
    for (PartitionId id : defined()) {
      marks.put(id, partition(id).marks());
      if (isKept.test(id)) {
        Path checkpoint = parent.resolve(Integer.toString(id.number()));
        partition(id).checkpoint(checkpoint);
        checkpoints.put(id, checkpoint);
      }
    }
    Cut.contradiction(marks)
        .ifPresent(found -> {
          throw new IllegalStateException("the replayed partitions do not fit together: " + found);
        });
    return checkpoints;
  }

  @Override
  public void close() {
    partitions.values().forEach(ReplayedPartition::close);
  }
}
