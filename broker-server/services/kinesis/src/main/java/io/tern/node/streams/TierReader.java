package io.tern.node.streams;

import com.google.protobuf.ByteString;
import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftFailure;
import io.tern.node.shards.Shards;
import io.tern.proto.streams.BlockIndex;
import io.tern.proto.streams.Extent;
import io.tern.proto.streams.Frames;
import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.ReadResult;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads records that are only in the bucket, on the node that the client is connected to. It has
 * its own turns and threads, so a slow bucket delays no other read.
 */
final class TierReader {
  private static final Logger LOG = LoggerFactory.getLogger(TierReader.class);

  private final @Nullable TierStore store;
  private final WallClock clock;
  private final ReadTurns turns;
  private final Semaphore readsAhead;
  private final DownloadCache<BlockIndex> indexes =
      new DownloadCache<>(TierLimits.INDEX_CACHE_BYTES);
  private final DownloadCache<ByteString> ranges;
  private final AtomicLong failedMillis = new AtomicLong();
  private final AtomicLong loggedMillis = new AtomicLong();

  /**
   * @param store null if this node has no bucket
   */
  TierReader(@Nullable TierStore store, WallClock clock, long heapBytes) {
    int atOnce = Math.clamp(heapBytes / TierLimits.HEAP_BYTES_PER_READ, 2, 32);
    this.store = store;
    this.clock = clock;
    this.turns = new ReadTurns(atOnce);
    this.readsAhead = new Semaphore(atOnce);
    this.ranges = new DownloadCache<>(heapBytes / TierLimits.CACHE_HEAP_DIVISOR);
  }

  /**
   * Fills in the frames of a result that names a tiered segment.
   *
   * @param use runs on that executor, within the read's turn
   */
  <T> CompletableFuture<T> read(
      ReadRequest request,
      ReadResult result,
      Executor home,
      Function<ReadResult, CompletableFuture<T>> use) {
    Extent segment = result.getTiered();
    long queuedNanos = clock.monotonicNanos();
    return turns.run(
        home,
        () -> {
          if (TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - queuedNanos)
              > TierLimits.READ_WAIT_MILLIS) {
            throw KinesisError.THROUGHPUT_EXCEEDED.with(
                "Rate exceeded: too many reads are waiting for the bucket on this node.");
          }
          return frames(
                  request.toBuilder().setHorizonMillis(result.getHorizonMillis()).build(), segment)
              .exceptionally(failure -> {
                throw unreadable(segment, RaftFailure.causeOf(failure));
              })
              .thenComposeAsync(
                  frames ->
                      use.apply(result.toBuilder().clearTiered().addAllFrames(frames).build()),
                  home);
        });
  }

  /** Whether a read has failed a moment ago. */
  boolean isFailing() {
    return Math.abs(clock.wallMillis() - failedMillis.get()) < TierLimits.READ_FAILURE_MILLIS;
  }

  private CompletableFuture<List<Frames>> frames(ReadRequest request, Extent segment) {
    TierStore bucket = store;
    if (bucket == null) {
      return CompletableFuture.failedFuture(
          new TierStore.ObjectLost("This node was started without --tier-bucket."));
    }
    return indexes
        .get(
            segment.getObject().getName(),
            segment.getObject().getIndexBytes(),
            () -> download(() -> bucket.index(segment)))
        .thenCompose(index -> {
          List<List<Extent>> unread =
              ranges(index).stream()
                  .dropWhile(range -> Shards.isBefore(range.getLast(), request))
                  .toList();
          CompletableFuture<ByteString> bytes = range(bucket, segment, unread.getFirst());
          if (unread.size() > 1 && readsAhead.tryAcquire()) {
            var _ =
                range(bucket, segment, unread.get(1)).whenComplete((_, _) -> readsAhead.release());
          }
          return bytes.thenApply(content -> wanted(request, unread.getFirst(), content));
        });
  }

  /** The blocks in groups that one request downloads. They are the same for all readers. */
  private static List<List<Extent>> ranges(BlockIndex index) {
    List<List<Extent>> ranges = new ArrayList<>();
    for (Extent block : index.getBlocksList()) {
      if (ranges.isEmpty()
          || end(block) - ranges.getLast().getFirst().getOffset() > TierLimits.RANGE_BYTES) {
        ranges.add(new ArrayList<>());
      }
      ranges.getLast().add(block);
    }
    return ranges;
  }

  private CompletableFuture<ByteString> range(
      TierStore bucket, Extent segment, List<Extent> range) {
    long offset = range.getFirst().getOffset();
    return ranges.get(
        segment.getObject().getName() + "@" + offset,
        end(range.getLast()) - offset,
        () ->
            download(() -> bucket.frames(segment.getObject(), range.getFirst(), range.getLast())));
  }

  /** The blocks of a range that cover the request; at least one. */
  private static List<Frames> wanted(ReadRequest request, List<Extent> range, ByteString content) {
    List<Extent> unread =
        range.stream().dropWhile(block -> Shards.isBefore(block, request)).toList();
    long last =
        Math.max(end(unread.getFirst()), unread.getFirst().getOffset() + request.getMaxBytes());
    long start = range.getFirst().getOffset();
    return unread.stream()
        .takeWhile(block -> end(block) <= last)
        .map(block ->
            Frames.newBuilder()
                .setSegment(block.getSegment())
                .setOffset(block.getOffset())
                .setBlock(block)
                .setContent(
                    content.substring(
                        (int) (block.getOffset() - start), (int) (end(block) - start)))
                .build())
        .toList();
  }

  private static long end(Extent block) {
    return block.getOffset() + block.getLength();
  }

  /** The turns and the permits for reading ahead limit the number of these threads. */
  private static <V> CompletableFuture<V> download(Callable<V> request) {
    CompletableFuture<V> result = new CompletableFuture<>();
    Thread.ofVirtual()
        .name("tier-read")
        .start(() -> {
          try {
            result.complete(request.call());
          } catch (Throwable failure) {
            result.completeExceptionally(failure);
          }
        });
    return result;
  }

  /** Clients learn what is wrong with an object, but only the log has the bucket's address. */
  private RuntimeException unreadable(Extent segment, Throwable cause) {
    if (!(cause instanceof IOException)) {
      return new CompletionException(cause);
    }
    long nowMillis = clock.wallMillis();
    failedMillis.set(nowMillis);
    if (Math.abs(nowMillis - loggedMillis.get()) >= TierLimits.READ_FAILURE_MILLIS) {
      loggedMillis.set(nowMillis);
      LOG.warn("a read from tiered storage failed: {}", cause.getMessage());
    }
    return new TernException(
        ErrorCode.SERVICE_UNAVAILABLE,
        "The records from this position until %s are in tiered storage and cannot be read. %s"
            .formatted(
                Instant.ofEpochMilli(segment.getLastMillis()),
                cause instanceof TierStore.ObjectLost
                    ? cause.getMessage()
                    : "The bucket is unreachable or has refused the request."));
  }
}
