package io.tern.node.streams;

import io.tern.disk.SegmentDamaged;
import io.tern.disk.StoreClosed;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.node.service.ScanPool;
import io.tern.node.shards.ShardChange;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.ShardMachine;
import io.tern.node.shards.ShardReader;
import io.tern.node.shards.Shards;
import io.tern.proto.streams.DeletedStream;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.ReadResult;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamState;
import io.tern.protocols.TernException;
import io.tern.state.AppliedEntry;
import io.tern.state.ReplicatedMachine;
import io.tern.state.limits.ErrorCode;
import io.tern.state.partition.PartitionMachine;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the leader of a data partition does for readers. It keeps a copy of the ends of all shards
 * for other threads, so a reader that has caught up causes no disk read, and can wait for more.
 */
public final class ShardLeader implements LeaderTask {
  private final LeaderTerm term;
  private final ScanPool scans;
  private final Map<Long, StreamState> streams = new ConcurrentHashMap<>();
  private final Map<ShardKey, ShardState> shards = new ConcurrentHashMap<>();

  /** Guarded by itself. */
  private final Map<ShardKey, Set<CompletableFuture<Void>>> waiting = new HashMap<>();

  private final AtomicInteger waitingReads = new AtomicInteger();
  private final List<Readers> readers = new CopyOnWriteArrayList<>();
  private volatile long clockOffsetMillis;
  private volatile long lastEntryMillis;
  private volatile boolean closed;

  /** Readers inside the node, which must count the records that they miss. */
  public interface Readers {
    /** The shards that one of them has not finished. Those stay listed after they have expired. */
    Set<ShardKey> unfinished();

    /** Called on the apply thread, while {@link #shards} still has the shards of the stream. */
    void streamDeleted(long stream);
  }

  ShardLeader(LeaderTerm term, ScanPool scans) {
    this.term = term;
    this.scans = scans;
  }

  /** Call it before the term begins. */
  public void add(Readers more) {
    readers.add(more);
  }

  Set<ShardKey> unfinished() {
    return readers.stream().flatMap(each -> each.unfinished().stream()).collect(Collectors.toSet());
  }

  /** The partition's retention clock. An outage or a jump of the wall clock does not move it. */
  public long clockMillis() {
    return term.batcher().queueMillis() + clockOffsetMillis;
  }

  /** The stream's records before this time of the retention clock have expired. */
  public long horizonMillis(long stream) {
    StreamState state = streams.get(stream);
    return state == null ? 0 : Shards.horizonMillis(state, clockMillis());
  }

  long idleMillis() {
    return term.batcher().queueMillis() - lastEntryMillis;
  }

  /** The streams that the partition knows, as they change. */
  public Map<Long, StreamState> streams() {
    return Collections.unmodifiableMap(streams);
  }

  /** The shards that have had records, as they change. */
  public Map<ShardKey, ShardState> shards() {
    return Collections.unmodifiableMap(shards);
  }

  @Override
  public void begin(ReplicatedMachine machine) {
    follow(machine);
    ShardMachine.STORAGE.machineIn(machine).image().stream()
        .map(ShardMachine::changeOf)
        .forEach(this::note);
  }

  @Override
  public void applied(AppliedEntry entry, ReplicatedMachine machine) {
    follow(machine);
    ShardMachine.STORAGE.changes(entry).forEach(this::note);
  }

  private void follow(ReplicatedMachine machine) {
    clockOffsetMillis = ((PartitionMachine) machine).retentionOffsetMillis();
    lastEntryMillis = term.batcher().queueMillis();
  }

  private void note(ShardChange change) {
    switch (change) {
      case ShardChange.StreamSynced(StreamState state) -> {
        streams.put(state.getId(), state);
        wake(shard -> shard.stream() == state.getId());
      }
      case ShardChange.StreamDropped(DeletedStream stream) -> {
        if (streams.remove(stream.getId()) != null) {
          readers.forEach(each -> each.streamDeleted(stream.getId()));
          shards.keySet().removeIf(shard -> shard.stream() == stream.getId());
          wake(shard -> shard.stream() == stream.getId());
        }
      }
      case ShardChange.ShardChanged(ShardState state) -> {
        shards.put(ShardKey.of(state), state);
        wake(ShardKey.of(state));
      }
      case ShardChange.ShardDropped(ShardKey shard) -> shards.remove(shard);
      case ShardChange.DeletionForgotten _,
          ShardChange.FrameAppended _,
          ShardChange.BlockIndexed _,
          ShardChange.SegmentClosed _,
          ShardChange.SegmentDeleted _,
          ShardChange.TierChanged _,
          ShardChange.SegmentUploaded _,
          ShardChange.SegmentEvicted _,
          ShardChange.ObjectsReleased _,
          ShardChange.ReleaseForgotten _,
          ShardChange.PieceAdded _,
          ShardChange.UploadEnded _ -> {}
    }
  }

  /**
   * Answers a read.
   *
   * @param enough ends the wait early
   */
  CompletableFuture<ReadResult> read(ReadRequest request, CompletableFuture<Void> enough) {
    if (request.getWaitMillis() == 0 || !isIdle(request)) {
      return readNow(request);
    }
    if (waitingReads.get() >= StreamLimits.WAITING_READS) {
      return CompletableFuture.failedFuture(
          RaftFailure.unavailable("Too many readers are waiting for this partition"));
    }
    CompletableFuture<Void> woken = await(key(request));
    // Looks again, because a record may have come before the wait began.
    if (closed || !isIdle(request)) {
      woken.complete(null);
    }
    var _ = enough.thenRun(() -> woken.complete(null));
    CompletableFuture<ReadResult> answer =
        woken
            .completeOnTimeout(null, request.getWaitMillis(), TimeUnit.MILLISECONDS)
            .thenCompose(_ -> readNow(request));
    var _ = answer.whenComplete((_, _) -> woken.cancel(false));
    return answer;
  }

  private boolean isIdle(ReadRequest request) {
    ReadResult.Builder known = known(request);
    return known.getAtEnd() && !known.getClosed();
  }

  private ReadResult.Builder known(ReadRequest request) {
    StreamState stream = streams.get(request.getStream());
    return ShardReader.withoutFrames(request, stream, shards.get(key(request)));
  }

  private CompletableFuture<ReadResult> readNow(ReadRequest asked) {
    ReadRequest request =
        asked.toBuilder().setHorizonMillis(horizonMillis(asked.getStream())).build();
    if (closed) {
      return CompletableFuture.failedFuture(RaftFailure.notLeader(null));
    }
    ReadResult.Builder known = known(request);
    return known.getBehind() || known.getAtEnd() || (request.getOnlyIfSmall() && !isSmall(request))
        ? CompletableFuture.completedFuture(known.build())
        : scans.read(() -> readFromDisk(request));
  }

  private boolean isSmall(ReadRequest request) {
    ShardState shard = shards.getOrDefault(key(request), ShardState.getDefaultInstance());
    Position from = request.getPosition();
    long unreadBytes =
        shard.getSegment() != 0 && from.getSegment() == shard.getSegment()
            ? shard.getSegmentBytes() - from.getOffset()
            : shard.getStoredBytes();
    return unreadBytes <= StreamLimits.SMALL_READ_BYTES;
  }

  private ReadResult readFromDisk(ReadRequest request) {
    ShardKey key = key(request);
    try {
      return new ShardReader(ShardMachine.STORAGE.rows(term.rows()), key)
          .read(request, streams.get(key.stream()), shards.get(key));
    } catch (StoreClosed _) {
      throw RaftFailure.notLeader(null);
    } catch (SegmentDamaged _) {
      throw new TernException(
          ErrorCode.SERVICE_UNAVAILABLE,
          "The records at this position are damaged on disk. They can be read again when another"
              + " replica has repaired them.");
    }
  }

  private CompletableFuture<Void> await(ShardKey shard) {
    CompletableFuture<Void> woken = new CompletableFuture<>();
    waitingReads.incrementAndGet();
    synchronized (waiting) {
      waiting
          .computeIfAbsent(shard, _ -> Collections.newSetFromMap(new IdentityHashMap<>()))
          .add(woken);
    }
    var _ = woken.whenComplete((_, _) -> forget(shard, woken));
    return woken;
  }

  @SuppressWarnings("CollectionUndefinedEquality") // The sets compare by identity.
  private void forget(ShardKey shard, CompletableFuture<Void> woken) {
    waitingReads.decrementAndGet();
    synchronized (waiting) {
      Set<CompletableFuture<Void>> ofShard = waiting.get(shard);
      if (ofShard != null && ofShard.remove(woken) && ofShard.isEmpty()) {
        waiting.remove(shard);
      }
    }
  }

  private void wake(Predicate<ShardKey> which) {
    List<ShardKey> found;
    synchronized (waiting) {
      found = waiting.keySet().stream().filter(which).toList();
    }
    found.forEach(this::wake);
  }

  private void wake(ShardKey shard) {
    Set<CompletableFuture<Void>> ofShard;
    synchronized (waiting) {
      ofShard = waiting.remove(shard);
    }
    if (ofShard != null) {
      ofShard.forEach(woken -> woken.complete(null));
    }
  }

  private static ShardKey key(ReadRequest request) {
    return new ShardKey(request.getStream(), request.getShard());
  }

  @Override
  public void close() {
    closed = true;
    wake(_ -> true);
  }
}
