package io.tern.node.raft.checkpoints;

import io.tern.disk.AppliedIndex;
import io.tern.disk.CheckpointManifest;
import io.tern.disk.Checkpoints;
import io.tern.disk.DamagedCheckpoint;
import io.tern.disk.SegmentStore;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.RaftPorts;
import io.tern.node.raft.disk.DiskReserve;
import io.tern.node.raft.disk.FileTrees;
import io.tern.node.raft.replica.LivePartition;
import io.tern.node.raft.segments.SegmentCatchUp;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import io.tern.state.limits.CatchUpLimits;
import io.tern.support.Backoff;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folders of one replica: {@code live/}, {@code checkpoints/}, what is being fetched in {@code
 * incoming/} and what is being sent in {@code outgoing/}. Used by {@code Replica}.
 */
public final class ReplicaFolders implements LivePartition.Shelf {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaFolders.class);

  /** A checkpoint may be replaced while it is being linked; the next newest is then taken. */
  private static final int PIN_ATTEMPTS = 3;

  private static final Backoff BACKOFF =
      new Backoff(
          CatchUpLimits.FIRST_TRANSFER_PAUSE_MILLIS, CatchUpLimits.LONGEST_TRANSFER_PAUSE_MILLIS);

  private final PartitionId partition;
  private final Path live;
  private final Path incoming;
  private final Path outgoing;
  private final Checkpoints checkpoints;
  private final CheckpointFetcher fetcher;
  private final AtomicInteger pins = new AtomicInteger();
  private final AtomicBoolean hasOldCheckpoints = new AtomicBoolean();
  private final OutgoingTransfers transfers;
  private final SegmentCatchUp catchUp;
  private volatile AppliedIndex newest = AppliedIndex.NONE;
  private volatile AppliedIndex previous = AppliedIndex.NONE;

  /** Held while {@code incoming/} is filled or deleted. */
  private final Semaphore usingIncoming = new Semaphore(1);

  /**
   * False once a fetched checkpoint failed its check: a file of our own may have been the cause.
   */
  private volatile boolean reusesOwnTables = true;

  /** While the replica is healed: its last checkpoint, which says what its segments hold. */
  private volatile @Nullable Path putAside;

  /** Whether a checkpoint has arrived that Ratis has not opened yet. */
  private volatile boolean hasUnopened;

  /** Transfers that have failed in a row. */
  private final AtomicInteger failures = new AtomicInteger();

  private volatile boolean isBackingOff;

  public ReplicaFolders(PartitionId partition, Path folder, RaftPorts ports) {
    this.partition = partition;
    this.live = folder.resolve("live");
    this.incoming = folder.resolve("incoming");
    this.outgoing = folder.resolve("outgoing");
    this.checkpoints = new Checkpoints(folder.resolve("checkpoints"));
    this.fetcher = ports.fetcher();
    this.transfers = new OutgoingTransfers(ports.clock());
    this.catchUp =
        new SegmentCatchUp(
            partition,
            folder.resolve(SegmentStore.FOLDER),
            ports,
            new DiskReserve(folder)::transferBytes);
  }

  /** Opens the newest sound checkpoint. What a broken transfer brought stays, for the next one. */
  public LivePartition open(RaftPorts ports) {
    return open(ports, ports.rocks().verifyAtOpenBytes());
  }

  /** The same, comparing checkpoints up to that size with their digests first. */
  public LivePartition open(RaftPorts ports, long verifyBytes) {
    try {
      Files.createDirectories(live);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot prepare " + live, e);
    }
    return LivePartition.open(partition, live, checkpoints, ports, verifyBytes);
  }

  /** The replica now stands at this checkpoint. */
  public void restored(AppliedIndex index) {
    previous = checkpoints.before(index).map(Checkpoints.Kept::applied).orElse(AppliedIndex.NONE);
    newest = index;
    hasUnopened = false;
  }

  /** The same after a fetch. No log leads from older checkpoints to this one, so they go. */
  public void installed(AppliedIndex index) {
    checkpoints.deleteBefore(index);
    restored(index);
  }

  /** Whether there is any checkpoint, sound or not. */
  public boolean hasCheckpoints() {
    return checkpoints.hasAny();
  }

  /** What the replica was restored from, or wrote since. */
  @Override
  public AppliedIndex newest() {
    return newest;
  }

  /** The one before: the log reaches back to it, in case the newest proves damaged. */
  public AppliedIndex previous() {
    return previous;
  }

  /** The size of the newest checkpoint; 0 if it cannot be read. */
  public long newestBytes() {
    try {
      return CheckpointManifest.read(place(newest)).files().stream()
          .mapToLong(CheckpointManifest.FileMark::bytes)
          .sum();
    } catch (DamagedCheckpoint unreadable) {
      return 0;
    }
  }

  public OutgoingTransfers transfers() {
    return transfers;
  }

  public Path place(AppliedIndex index) {
    return checkpoints.place(index);
  }

  /** The replica has written a checkpoint at its place. */
  @Override
  public void took(AppliedIndex index) throws IOException {
    AppliedIndex before = newest;
    newest = index;
    previous = before;
    checkpoints.deletePartial();
    hasOldCheckpoints.set(true);
    // A replica that advances by the log has no more use for the rest of a broken transfer.
    if (usingIncoming.tryAcquire()) {
      try {
        catchUp.forget();
        FileTrees.delete(incoming);
      } finally {
        usingIncoming.release();
      }
    }
  }

  /** Not for the apply thread: an old checkpoint may hold the last links to gigabytes. */
  public void deleteOldCheckpoints() {
    if (hasOldCheckpoints.getAndSet(false)) {
      checkpoints.deleteOld();
    }
  }

  /**
   * Deletes the segment files that no kept or pinned checkpoint needs.
   *
   * @return whether kept checkpoints hold further files of deleted segments
   */
  public boolean deleteUnusedSegments(SegmentStore segments) {
    // A transfer, also an interrupted one, brings files that the open store does not know.
    if (segments.oldestUnused().isEmpty() || isFetching() || Files.exists(incoming)) {
      return false;
    }
    // In this order: a checkpoint can be pinned only while it is kept.
    long kept = checkpoints.oldest().map(Checkpoints.Kept::applied).orElse(newest).index();
    segments.deleteUnused(Math.min(kept, transfers.oldestPinned()));
    return segments.oldestUnused().stream().anyMatch(since -> since > kept);
  }

  /** Whether a checkpoint is arriving, or waits to be opened. */
  public boolean isFetching() {
    return isTransferring() || hasUnopened;
  }

  public boolean isTransferring() {
    return usingIncoming.availablePermits() == 0;
  }

  /**
   * Whether a transfer only waits before it reports a failure for which the disk is not to blame.
   */
  public boolean isBackingOff() {
    return isBackingOff;
  }

  /** Ends a transfer for good, because the replica closes. It writes no segment after this. */
  public void stopFetching() {
    catchUp.stop();
  }

  /** Has a fetch trust the segments that the newest of these checkpoints lists. */
  public void trustSegmentsOf(Checkpoints former) {
    putAside = former.newest().map(Checkpoints.Kept::directory).orElse(null);
  }

  /**
   * Brings the leader's checkpoint and its segments onto the shelf, durably: Ratis purges the log
   * right after.
   *
   * @param atLeast a checkpoint of an earlier entry would leave a gap
   * @param beforeStoring gets the verified checkpoint's last entry and members, and may block
   */
  public CompletableFuture<AppliedIndex> fetch(
      String leader, long atLeast, BiConsumer<AppliedIndex, Bytes> beforeStoring) {
    LOG.info(
        "Partition {} asks {} for a checkpoint of entry {} or later",
        partition.number(),
        leader,
        atLeast);
    if (!usingIncoming.tryAcquire()) {
      return CompletableFuture.failedFuture(
          RaftFailure.unavailable("The last transfer is still ending"));
    }
    // Ratis calls with its lock held, and the folder may hold gigabytes.
    return CompletableFuture.supplyAsync(
            () -> transfer(leader, atLeast, beforeStoring),
            Thread.ofPlatform().daemon().name("catch-up")::start)
        .whenComplete((index, failure) -> {
          usingIncoming.release();
          if (failure != null) {
            LOG.warn(
                "Partition {} got no checkpoint from {}, and asks again: {}",
                partition.number(),
                leader,
                failure.toString());
          } else {
            LOG.info(
                "Partition {} got the checkpoint of entry {} from {}",
                partition.number(),
                index.index(),
                leader);
          }
        });
  }

  /**
   * The leader cannot retain its log for the time that many segments take. So each long round is
   * followed by a newer checkpoint, and only the log after the last one is needed.
   */
  private AppliedIndex transfer(
      String leader, long atLeast, BiConsumer<AppliedIndex, Bytes> beforeStoring) {
    try {
      for (int round = 0; ; round++) {
        catchUp.requireRunning();
        gatherReusableTables();
        Bytes members = fetcher.fetch(partition, leader, incoming).join();
        Checkpoints.Kept fetched = verifyIncoming(atLeast);
        Path own = newest.isNone() ? putAside : place(newest);
        SegmentCatchUp.Round done = catchUp.complete(fetched.directory(), own, leader, round);
        // A segment that the leader lacks is mostly one that its next checkpoint no longer lists.
        boolean again =
            done.bytes() > CatchUpLimits.LAST_ROUND_BYTES || (done.incomplete() > 0 && round == 0);
        if (!again || round + 1 == CatchUpLimits.ROUNDS) {
          beforeStoring.accept(fetched.applied(), members);
          return adopt(fetched);
        }
      }
    } catch (IOException e) {
      throw afterDiskFailure(e);
    } catch (RuntimeException failure) {
      if (failure.getCause() instanceof DiskReserve.NoRoom noRoom) {
        throw afterDiskFailure(noRoom);
      }
      isBackingOff = true;
      catchUp.pause(BACKOFF.millis(failures.incrementAndGet()));
      isBackingOff = false;
      throw failure;
    }
  }

  /**
   * Pauses, because the leader asks again at once and a full disk stays full for a while. This is
   * no stall: neither a new leader nor a rebuild would help.
   */
  private UncheckedIOException afterDiskFailure(IOException failure) {
    catchUp.pause(BACKOFF.longestMillis());
    return new UncheckedIOException(
        "Cannot keep a fetched checkpoint: " + failure.getMessage(), failure);
  }

  private void gatherReusableTables() {
    ReusableTables tables = new ReusableTables(incoming);
    try {
      tables.salvage();
      if (reusesOwnTables && !newest.isNone()) {
        tables.addFrom(place(newest));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot prepare " + incoming, e);
    }
  }

  private Checkpoints.Kept verifyIncoming(long atLeast) throws IOException {
    Checkpoints.Kept fetched =
        new Checkpoints(incoming)
            .newest()
            .orElseThrow(
                () -> new IllegalStateException("the received files are not a checkpoint"));
    if (fetched.applied().index() < atLeast) {
      throw new IllegalStateException(
          "the received checkpoint is too old: it ends at entry " + fetched.applied().index());
    }
    verify(fetched.directory());
    return fetched;
  }

  private AppliedIndex adopt(Checkpoints.Kept fetched) throws IOException {
    catchUp.requireRunning();
    Path place = checkpoints.place(fetched.applied());
    FileTrees.delete(place);
    FileTrees.publish(fetched.directory(), place);
    FileTrees.delete(incoming);
    catchUp.forget();
    hasUnopened = true;
    failures.set(0);
    return fetched.applied();
  }

  /** Whatever happened on the way or on either disk: nothing altered is put in place or reused. */
  private void verify(Path fetched) throws IOException {
    try {
      CheckpointManifest.read(fetched).verify(fetched, Long.MAX_VALUE);
    } catch (DamagedCheckpoint damaged) {
      reusesOwnTables = false;
      FileTrees.delete(incoming);
      throw damaged;
    }
  }

  /** The newest checkpoint in files of its own, which stay when the checkpoint is replaced. */
  public PinnedCheckpoint pin(SegmentStore segments, Supplier<Bytes> members) {
    for (int attempt = 1; ; attempt++) {
      Checkpoints.Kept kept =
          checkpoints
              .newest()
              .orElseThrow(() -> RaftFailure.unavailable("There is no checkpoint yet"));
      Path folder =
          outgoing
              .resolve(Integer.toString(pins.incrementAndGet()))
              .resolve(kept.directory().getFileName().toString());
      long index = kept.applied().index();
      transfers.began(index);
      PinnedCheckpoint pinned =
          new PinnedCheckpoint(folder, members.get(), segments, () -> transfers.ended(index));
      try {
        FileTrees.link(kept.directory(), folder);
        return pinned;
      } catch (IOException e) {
        pinned.close();
        if (attempt == PIN_ATTEMPTS) {
          throw new UncheckedIOException("Cannot pin " + kept.directory(), e);
        }
      }
    }
  }

  /** At start: nobody fetches from us any more. */
  public void forgetPins() {
    try {
      FileTrees.delete(outgoing);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot delete " + outgoing, e);
    }
  }
}
