package io.tern.node.shards;

import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.disk.ServiceRows;
import io.tern.proto.streams.Extent;
import io.tern.proto.streams.Frames;
import io.tern.proto.streams.NumberRange;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.ReadResult;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamState;
import io.tern.state.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads one shard from a replica's rows and segments while the apply thread writes. It blocks, so
 * it runs on the scan pool.
 */
public final class ShardReader {
  /** More than a segment has. */
  static final int MOST_BLOCKS = (int) (ShardLimits.SEGMENT_BYTES / ShardLimits.BLOCK_BYTES) + 64;

  /** Enough for one answer. */
  private static final int USUAL_BLOCKS = 48;

  /** The first restore skips more numbers than this, and no reader misses as many records. */
  private static final long GAP_NUMBERS = 1L << 40;

  private final ServiceRows rows;
  private final ShardKey key;

  public ShardReader(ServiceRows rows, ShardKey key) {
    this.rows = rows;
    this.key = key;
  }

  /**
   * The answer as far as it follows from the two states. The stream's state must have been read
   * first: then a closed shard is seen with its final end.
   *
   * @param stream null if the partition does not know it
   * @param shard null if it has no records
   */
  public static ReadResult.Builder withoutFrames(
      ReadRequest request, @Nullable StreamState stream, @Nullable ShardState shard) {
    if (stream == null || stream.getVersion() < request.getVersion()) {
      return ReadResult.newBuilder().setBehind(true);
    }
    ShardState end = shard == null ? ShardState.getDefaultInstance() : shard;
    Position from = request.getPosition();
    return ReadResult.newBuilder()
        .setClosed(!Shards.isOpen(stream, request.getShard()))
        .setNextNumber(end.getNextNumber())
        .setLastMillis(end.getLastMillis())
        .setHorizonMillis(request.getHorizonMillis())
        .setAtEnd(
            request.getMaxRecords() == 0
                || end.getStoredBytes() == 0
                || from.getNumber() >= end.getNextNumber()
                || from.getFromMillis() > end.getLastMillis()
                || request.getHorizonMillis() > end.getLastClockMillis());
  }

  /** Whole frames that cover the request. The first ones may hold records before its position. */
  public ReadResult read(ReadRequest request) {
    StreamState stream = row(StreamKeys.stream(key.stream()), StreamState.parser());
    return read(request, stream, row(StreamKeys.shard(key), ShardState.parser()));
  }

  /**
   * The same for a caller that has the states in memory, as {@link #withoutFrames} takes them. They
   * must not be newer than the rows.
   */
  public ReadResult read(
      ReadRequest request, @Nullable StreamState stream, @Nullable ShardState shard) {
    ReadResult.Builder result = withoutFrames(request, stream, shard);
    if (shard == null || result.getBehind() || result.getAtEnd()) {
      return result.build();
    }
    Position from = request.getPosition();
    Blocks blocks = blocks(shard, request);
    if (!blocks.blocks().isEmpty() && blocks.blocks().getFirst().hasObject()) {
      return result.setTiered(blocks.blocks().getFirst()).build();
    }

    long bytes = 0;
    long records = 0;
    int count = 0;
    for (Extent whole : blocks.blocks()) {
      Extent block = skipRead(whole, from);
      bytes += block.getLength();
      if (count > 0 && (bytes > request.getMaxBytes() || records >= request.getMaxRecords())) {
        break;
      }
      records += block.getEndNumber() - Math.max(block.getFirstNumber(), from.getNumber());
      count++;
      if (!addFrames(result, block)) {
        return result.build();
      }
    }
    return result.setAtEnd(blocks.reachEnd() && count == blocks.blocks().size()).build();
  }

  /** The oldest closed segments whose newest record is not older than this. */
  public List<Extent> closedSegments(long fromMillis, int limit) {
    return extents(StreamKeys.segment(key, fromMillis, 0), StreamKeys.afterShard(key), limit);
  }

  /**
   * How many records the shard has or had from one number up to another. That is less than the
   * difference if a restore has skipped numbers.
   */
  public long recordsBetween(long from, long to) {
    ShardState shard = state();
    long trimmed = shard.getTrimmedNumber();
    long deleted = overlap(from, to, 1, trimmed);
    for (NumberRange gap : shard.getGapsList()) {
      deleted -= overlap(from, to, gap.getFirst(), gap.getEnd());
    }
    long closedEnd = Shards.closedNumber(shard);
    long stored = overlap(from, to, closedEnd, shard.getNextNumber());
    long end = Math.min(to, closedEnd);
    for (long at = Math.max(from, trimmed); at < end; ) {
      Optional<Extent> segment = new TierRows(rows).closedAfter(key, at);
      at = segment.map(Extent::getEndNumber).orElse(end);
      stored += overlap(from, end, segment.map(Extent::getFirstNumber).orElse(end), at);
    }
    if (state().getTrimmedNumber() != trimmed) {
      // A segment that was deleted meanwhile has looked like a gap.
      return recordsBetween(from, to);
    }
    // Earlier versions did not record their gaps.
    return stored + (deleted < GAP_NUMBERS ? deleted : 0);
  }

  private static long overlap(long from, long to, long first, long end) {
    return Math.max(0, Math.min(to, end) - Math.max(from, first));
  }

  private ShardState state() {
    return Objects.requireNonNullElse(
        row(StreamKeys.shard(key), ShardState.parser()), ShardState.getDefaultInstance());
  }

  private record Blocks(List<Extent> blocks, boolean reachEnd) {}

  /** The blocks from a position on, as they were when the shard had that state. */
  private Blocks blocks(ShardState shard, ReadRequest request) {
    long from = request.getPosition().getNumber();
    List<Extent> indexed = List.of();
    boolean hasIndexRows =
        shard.getStoredBytes() > shard.getSegmentBytes() - shard.getBlockOffset();
    if (shard.getSegment() == 0 || (hasIndexRows && from < shard.getBlockNumber())) {
      indexed = indexed(from, USUAL_BLOCKS);
    }
    if (!indexed.isEmpty() && Shards.isBefore(indexed.getFirst(), request)) {
      indexed = indexed(search(request, shard.getNextNumber()), USUAL_BLOCKS);
    }
    long indexedEnd = shard.getSegment() == 0 ? shard.getNextNumber() : shard.getBlockNumber();
    boolean reachEnd =
        indexed.size() < USUAL_BLOCKS || indexed.getLast().getEndNumber() >= indexedEnd;
    List<Extent> blocks = new ArrayList<>();
    for (Extent block : indexed) {
      // The segment that was open in that state may have been closed and evicted since.
      if (block.getEndNumber() <= indexedEnd || block.hasObject()) {
        blocks.add(block);
      }
    }
    if (reachEnd && shard.getSegmentBytes() > shard.getBlockOffset()) {
      blocks.add(Shards.openBlock(shard));
    }
    return new Blocks(blocks, reachEnd);
  }

  /** A binary search for the end of the blocks that are too old for the request. */
  private long search(ReadRequest request, long endNumber) {
    long low = request.getPosition().getNumber();
    long high = endNumber;
    while (low < high) {
      long middle = (low + high) >>> 1;
      List<Extent> found = indexed(middle, 1);
      if (found.isEmpty()) {
        high = middle;
      } else if (Shards.isBefore(found.getFirst(), request)) {
        low = found.getFirst().getEndNumber();
      } else {
        high = Math.min(middle, found.getFirst().getFirstNumber());
      }
    }
    return low;
  }

  private List<Extent> indexed(long fromNumber, int limit) {
    return extents(StreamKeys.block(key, fromNumber + 1), StreamKeys.afterBlocks(key), limit);
  }

  /** The block without the frames that the position says have been read. */
  private static Extent skipRead(Extent block, Position from) {
    long skipped = from.getOffset() - block.getOffset();
    return from.getSegment() == block.getSegment() && skipped > 0 && skipped < block.getLength()
        ? block.toBuilder()
            .setOffset(from.getOffset())
            .setLength(block.getLength() - skipped)
            .build()
        : block;
  }

  /** False if the file is gone. It may have been evicted, so the read must not go past it. */
  private boolean addFrames(ReadResult.Builder result, Extent extent) {
    Optional<Bytes> read =
        rows.frames(
            key.segment(extent.getSegment()),
            extent.getOffset(),
            Math.toIntExact(extent.getLength()));
    read.ifPresent(frames ->
        result.addFrames(
            Frames.newBuilder()
                .setSegment(extent.getSegment())
                .setOffset(extent.getOffset())
                .setBlock(extent)
                .setContent(UnsafeByteOperations.unsafeWrap(frames.array()))));
    return read.isPresent();
  }

  private List<Extent> extents(Bytes from, Bytes to, int limit) {
    return rows.scan(from, to, limit, Long.MAX_VALUE).stream()
        .map(row -> StreamCodec.parse(Extent.parser(), row.value()))
        .toList();
  }

  private <M> @Nullable M row(Bytes rowKey, Parser<M> parser) {
    return rows.get(rowKey).map(value -> StreamCodec.parse(parser, value)).orElse(null);
  }
}
