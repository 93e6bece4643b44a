package io.tern.node.backup;

import io.tern.disk.AppliedIndex;
import io.tern.disk.CheckpointManifest;
import io.tern.disk.CommandCodec;
import io.tern.disk.IndexCopy;
import io.tern.disk.MessageReader;
import io.tern.disk.PartitionStore;
import io.tern.disk.RocksSettings;
import io.tern.node.raft.MachineFactory;
import io.tern.proto.cluster.LogBatch;
import io.tern.proto.cluster.LogSlot;
import io.tern.state.CatalogueImage;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.ReplicatedMachine;
import io.tern.state.crossing.CausalOrder;
import io.tern.state.crossing.CrossingMarks;
import io.tern.state.index.IndexCache;
import io.tern.state.limits.IndexLimits;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A partition outside any node: it opens a checkpoint, and applies the entries after it as a
 * replica does. A part of a {@link Replay}.
 */
final class ReplayedPartition implements CausalOrder.Log, AutoCloseable {
  /** The partition's log, in order. Batches may overlap. */
  @FunctionalInterface
  interface Batches {
    /** Null while there is no more. */
    @Nullable LogBatch next() throws IOException;
  }

  /**
   * @param entry null for one of Raft's own
   */
  private record Pending(AppliedIndex index, @Nullable Entry entry, long catalogueIndex) {}

  private final PartitionId id;
  private final PartitionStore store;
  private final ReplicatedMachine machine;
  private final EntryRunner runner;
  private final Batches batches;
  private final Replay.Scope scope;
  private final boolean keepsRows;

  private AppliedIndex applied;
  private LogBatch batch = LogBatch.getDefaultInstance();
  private @Nullable Pending pending;
  private boolean stopped;

  /**
   * @param folder has the segment files that the checkpoint lists, and gets the open database
   * @param checkpoint null to begin with nothing
   * @param keepsRows if not, only the index is stored: the partition decides as it always does, but
   *     needs no segments, and can give neither messages nor a checkpoint
   */
  ReplayedPartition(
      PartitionId id,
      Path folder,
      @Nullable Path checkpoint,
      boolean keepsRows,
      Batches batches,
      Replay.Scope scope,
      RocksSettings rocks,
      MachineFactory machines) {
    this.id = id;
    this.batches = batches;
    this.scope = scope;
    this.keepsRows = keepsRows;
    this.store =
        PartitionStore.open(folder.resolve("live"), keepsRows ? checkpoint : null, rocks, 0);
    try {
      IndexCache index = new IndexCache(store.index(), () -> 2 * IndexLimits.DIRTY_BYTES);
      if (keepsRows || checkpoint == null) {
        this.machine = machines.make(id, store.storedImage().orElse(null), index);
        this.applied = store.applied();
      } else {
        this.machine =
            IndexCopy.load(
                checkpoint,
                folder.resolve("whole"),
                store.index(),
                rocks,
                image -> machines.make(id, image, index));
        this.applied = CheckpointManifest.read(checkpoint).applied();
      }
    } catch (RuntimeException failure) {
      store.close();
      throw failure;
    }
    // The cluster has logged a rule that fails, and rejected its command in the same way.
    this.runner = new EntryRunner(machine, (_, _) -> {});
  }

  @Override
  public CausalOrder.@Nullable Step next() {
    if (pending == null && !stopped) {
      pending = read();
    }
    if (pending == null) {
      return null;
    }
    Entry entry = pending.entry();
    return new CausalOrder.Step(
        pending.index().index(),
        entry == null ? List.of() : entry.commands(),
        pending.catalogueIndex());
  }

  private @Nullable Pending read() {
    long index = applied.index() + 1;
    while (index >= endOfBatch()) {
      if (index == endOfBatch() && batch.hasHeartbeat()) {
        requireHash(batch.getHeartbeat().getHash());
      }
      LogBatch following = nextBatch();
      if (following == null) {
        return null;
      }
      if (following.getFirstIndex() > index) {
        throw CommandFailure.refused(
            "the log of partition %d lacks the entries %d to %d"
                .formatted(id.number(), index, following.getFirstIndex() - 1));
      }
      batch = following;
    }
    LogSlot slot = batch.getEntries((int) (index - batch.getFirstIndex()));
    AppliedIndex position = new AppliedIndex(slot.getTerm(), index);
    if (slot.getData().isEmpty()) {
      return new Pending(position, null, 0);
    }
    byte[] data = slot.getData().toByteArray();
    Entry entry = CommandCodec.decodeEntry(data);
    stopped = entry.time().wallMillis() > scope.untilMillis();
    long catalogueIndex = scope.waitsForCatalogue() ? CommandCodec.catalogueIndex(data) : 0;
    return stopped ? null : new Pending(position, entry, catalogueIndex);
  }

  private long endOfBatch() {
    return batch.getFirstIndex() + batch.getEntriesCount();
  }

  private @Nullable LogBatch nextBatch() {
    try {
      return batches.next();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void requireHash(long ofCluster) {
    if (machine.hash() != ofCluster) {
      throw CommandFailure.refused(
          ("after entry %d, partition %d differs from what the cluster had; the backup and the log"
                  + " archive are not of the same cluster")
              .formatted(applied.index(), id.number()));
    }
  }

  @Override
  public List<Change> applyNext() {
    Pending next = Objects.requireNonNull(pending);
    pending = null;
    return write(
        next.index(), next.entry() == null ? List.of() : runner.run(next.entry()).changes());
  }

  private List<Change> write(AppliedIndex index, List<Change> changes) {
    if (keepsRows) {
      store.write(index, changes);
    }
    applied = index;
    return changes;
  }

  /** The time of the entry that is waiting; the largest number if none is. */
  long waitingMillis() {
    return pending == null || pending.entry() == null
        ? Long.MAX_VALUE
        : pending.entry().time().wallMillis();
  }

  /** Takes no more entries from the log. */
  void stop() {
    stopped = true;
    pending = null;
  }

  boolean isStopped() {
    return stopped;
  }

  /** Ends the log with an entry of its own, which has that command. */
  List<Change> append(Command command) {
    stop();
    return write(following(), runner.run(new Entry(clock(), List.of(command))).changes());
  }

  /** Ends the log with changes that no command has decided. */
  List<Change> append(List<Change> changes) {
    stop();
    changes.forEach(machine::evolve);
    return write(following(), changes);
  }

  private AppliedIndex following() {
    return new AppliedIndex(Math.max(1, applied.term()), Math.max(0, applied.index()) + 1);
  }

  AppliedIndex applied() {
    return applied;
  }

  ReplicatedMachine machine() {
    return machine;
  }

  MessageReader rows() {
    return store.reader();
  }

  CrossingMarks marks() {
    return CrossingMarks.of(machine.currentImage().crossing());
  }

  /** The times of the last entry. */
  EntryTime clock() {
    return switch (machine.currentImage()) {
      case PartitionImage data -> data.clock();
      case CatalogueImage catalogue -> catalogue.clock();
    };
  }

  /** No checkpoint here needs the files of segments that the replay has deleted. */
  void deleteUnusedSegments() {
    store.reader().segments().deleteUnused(Long.MAX_VALUE);
  }

  void checkpoint(Path directory) {
    // The present format of checkpoints belongs to the levels that are served.
    if (!id.isCatalogue() && machine.logic() < FeatureLevel.OLDEST_SERVED) {
      var _ = append(List.of(new Change.LogicAdvanced(FeatureLevel.OLDEST_SERVED)));
    }
    store.checkpoint(directory, applied.isNone() ? following() : applied, machine.currentImage());
    deleteUnusedSegments();
  }

  @Override
  public void close() {
    store.close();
  }
}
