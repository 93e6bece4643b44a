package io.tern.node.raft.replica;

import io.tern.disk.AppliedIndex;
import io.tern.disk.Checkpoints;
import io.tern.disk.DamagedCheckpoint;
import io.tern.disk.DiskFault;
import io.tern.disk.MessageReader;
import io.tern.disk.PartitionStore;
import io.tern.disk.PendingCheckpoint;
import io.tern.disk.StorageFailure;
import io.tern.disk.UnreadableBytes;
import io.tern.node.raft.RaftPorts;
import io.tern.state.AppliedEntry;
import io.tern.state.CatalogueImage;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.MachineImage;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.ReplicatedMachine;
import io.tern.state.index.IndexCache;
import io.tern.state.index.IndexFailure;
import io.tern.state.limits.IndexLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open half of a replica: machine and rows, both of the same entry. {@link Replica} opens it
 * from a checkpoint, feeds it entries, and throws it away when a newer checkpoint arrives.
 */
public final class LivePartition implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LivePartition.class);

  private final PartitionStore store;
  private final ReplicatedMachine machine;
  private final EntryRunner runner;
  private final AppliedIndex restored;
  private final IndexCache cache;
  private final AtomicReference<@Nullable Begun> begun = new AtomicReference<>();
  private final AtomicLong logBytesSinceCheckpoint = new AtomicLong();

  /** Used by the apply thread alone. */
  private EntryTime lastTime;

  private boolean isClosed;

  /** Where finished checkpoints are kept. */
  public interface Shelf {
    AppliedIndex newest();

    void took(AppliedIndex index) throws IOException;
  }

  private record Begun(AppliedIndex index, PendingCheckpoint checkpoint) {}

  private LivePartition(
      PartitionStore store,
      IndexCache cache,
      ReplicatedMachine machine,
      EntryRunner runner,
      AppliedIndex restored,
      EntryTime lastTime) {
    this.store = store;
    this.cache = cache;
    this.machine = machine;
    this.runner = runner;
    this.restored = restored;
    this.lastTime = lastTime;
  }

  /**
   * Opens from the newest checkpoint that is sound, or empty when there is none.
   *
   * @param verifyBytes checkpoints up to this size are read and compared before they are used
   */
  public static LivePartition open(
      PartitionId partition,
      Path live,
      Checkpoints checkpoints,
      RaftPorts ports,
      long verifyBytes) {
    for (int damaged = 0; ; damaged++) {
      Optional<Checkpoints.Kept> newest = checkpoints.newest();
      try {
        return open(partition, live, newest, ports, verifyBytes);
      } catch (DamagedCheckpoint e) {
        if (newest.isEmpty() || damaged == Checkpoints.KEPT) {
          throw e;
        }
        LOG.error(
            "A checkpoint of partition {} is put aside: {}", partition.number(), e.getMessage());
        putAside(newest.get().directory());
      }
    }
  }

  private static LivePartition open(
      PartitionId partition,
      Path live,
      Optional<Checkpoints.Kept> newest,
      RaftPorts ports,
      long verifyBytes) {
    Path checkpoint = newest.map(Checkpoints.Kept::directory).orElse(null);
    PartitionStore store = PartitionStore.open(live, checkpoint, ports.rocks(), verifyBytes);
    AtomicReference<LongSupplier> held = new AtomicReference<>(() -> 0);
    IndexCache cache =
        new IndexCache(store.index(), () -> ports.memory().indexCacheBytes(held.get().getAsLong()));
    Opened opened =
        open(store, checkpoint, image -> ports.machines().make(partition, image, cache));
    if (!partition.isCatalogue()) {
      held.set(opened.machine()::heldBytes);
    }
    return new LivePartition(
        store,
        cache,
        opened.machine(),
        new EntryRunner(opened.machine(), ports.ruleFailures()),
        newest.map(Checkpoints.Kept::applied).orElse(AppliedIndex.NONE),
        opened.clock());
  }

  private record Opened(ReplicatedMachine machine, EntryTime clock) {}

  /** The machine goes through the image while that is read, so either may meet the damage. */
  private static Opened open(
      PartitionStore store,
      @Nullable Path checkpoint,
      Function<@Nullable MachineImage, ReplicatedMachine> machines) {
    try {
      MachineImage image = store.storedImage().orElse(null);
      return new Opened(machines.apply(image), clockOf(image));
    } catch (StorageFailure | UnreadableBytes | IndexFailure failure) {
      store.close();
      if (checkpoint != null && DiskFault.of(failure).orElse(null) == DiskFault.DAMAGED) {
        throw new DamagedCheckpoint(checkpoint, "its state image cannot be read", failure);
      }
      throw failure;
    }
  }

  private static EntryTime clockOf(@Nullable MachineImage image) {
    return switch (image) {
      case null -> EntryTime.ZERO;
      case PartitionImage data -> data.clock();
      case CatalogueImage catalogue -> catalogue.clock();
    };
  }

  private static void putAside(Path checkpoint) {
    try {
      Files.move(checkpoint, checkpoint.resolveSibling(checkpoint.getFileName() + ".damaged"));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot put aside " + checkpoint, e);
    }
  }

  /** The checkpoint it was opened from, or {@link AppliedIndex#NONE}. */
  AppliedIndex restored() {
    return restored;
  }

  /** On the apply thread: decides, evolves, and writes the rows of the entry. */
  AppliedEntry apply(AppliedIndex index, Entry entry, int logBytes) {
    long accessesBefore = cache.accesses();
    AppliedEntry applied = runner.run(entry);
    store.write(index, applied.changes());
    // A small entry that causes many steps or moves large messages counts as a larger one, because
    // a start repeats its work.
    long steps = applied.changes().size() + cache.accesses() - accessesBefore;
    logBytesSinceCheckpoint.addAndGet(
        Math.max(
            Math.max(logBytes, store.lastEntryBytes()), steps * IndexLimits.REPLAY_WEIGHT_BYTES));
    if (entry.time().queueMillis() > lastTime.queueMillis()) {
      lastTime = entry.time();
    }
    return applied;
  }

  /** From any thread: what a start would have to replay. */
  long logBytesSinceCheckpoint() {
    return logBytesSinceCheckpoint.get();
  }

  /** On the apply thread: the latest times of the log so far. */
  EntryTime lastTime() {
    return lastTime;
  }

  /** On the apply thread: of the state after the newest entry. */
  long hash() {
    return machine.hash();
  }

  ReplicatedMachine machine() {
    return machine;
  }

  MessageReader reader() {
    return store.reader();
  }

  /** From any thread, a moment before {@link #beginCheckpoint}. */
  void prepareCheckpoint() {
    store.prepareCheckpoint();
  }

  /** On the apply thread. It replaces an earlier one that nobody has begun to finish. */
  void beginCheckpoint(Path place, AppliedIndex index) {
    Begun earlier =
        begun.getAndSet(
            new Begun(index, store.beginCheckpoint(place, index, machine.currentImage())));
    logBytesSinceCheckpoint.set(0);
    if (earlier != null) {
      earlier.checkpoint().abandon();
    }
  }

  /** Off the apply thread: puts the checkpoint that was begun, if there is one, on the shelf. */
  synchronized void finishCheckpoint(Shelf shelf) throws IOException {
    Begun next = begun.getAndSet(null);
    if (next == null || isClosed) {
      return;
    }
    if (next.index().index() > shelf.newest().index()) {
      next.checkpoint().finish();
      shelf.took(next.index());
    } else {
      next.checkpoint().abandon();
    }
  }

  /** Waits for a checkpoint that is being finished; none reaches the shelf afterwards. */
  @Override
  public synchronized void close() {
    isClosed = true;
    store.close();
  }
}
