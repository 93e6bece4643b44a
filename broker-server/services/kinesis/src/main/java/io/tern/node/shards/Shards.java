package io.tern.node.shards;

import io.tern.proto.streams.Extent;
import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.Resharding;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.ShardStateOrBuilder;
import io.tern.proto.streams.StreamState;
import java.util.Collections;
import java.util.concurrent.TimeUnit;

/** What follows from the states of streams and shards; used by the rules and by readers. */
public final class Shards {

  private Shards() {}

  /** Whether the shard, which must be one of this partition, accepts records. */
  public static boolean isOpen(StreamState stream, int shard) {
    return Collections.binarySearch(stream.getOpenShardsList(), shard) >= 0;
  }

  public static long retentionMillis(StreamState stream) {
    return TimeUnit.HOURS.toMillis(stream.getRetentionHours());
  }

  /** The records before this time have expired. Both times are of the retention clock. */
  public static long horizonMillis(StreamState stream, long clockMillis) {
    return Math.max(stream.getExpiredClockMillis(), clockMillis - retentionMillis(stream));
  }

  /**
   * When a frame of that block was stored, by the retention clock. If a clock jumped within the
   * block, the result may be too late, but never too early.
   */
  public static long clockMillis(Extent block, long arrivalMillis) {
    return block.hasClockOffsetMillis()
        ? Math.min(block.getLastClockMillis(), arrivalMillis + block.getClockOffsetMillis())
        : block.getLastClockMillis();
  }

  /** Whether a read has no use for any record of the block. */
  public static boolean isBefore(Extent block, ReadRequest request) {
    return block.getEndNumber() <= request.getPosition().getNumber()
        || block.getLastMillis() < request.getPosition().getFromMillis()
        || block.getLastClockMillis() < request.getHorizonMillis();
  }

  /** The parents of the shards below this index were closed a whole retention period ago. */
  public static int expiredParentsBelow(StreamState stream, long clockMillis) {
    long horizonMillis = horizonMillis(stream, clockMillis);
    return stream.getReshardingsList().stream()
        .filter(each -> each.getClockMillis() < horizonMillis)
        .mapToInt(Resharding::getNextShard)
        .max()
        .orElse(0);
  }

  /** The closed segments end at or before this number. */
  static long closedNumber(ShardState shard) {
    return shard.getSegment() == 0 ? shard.getNextNumber() : shard.getSegment();
  }

  /** The segments that end after this number are not in the bucket yet. */
  public static long uploadedNumber(ShardState shard) {
    return Math.max(shard.getUploadedNumber(), shard.getTrimmedNumber());
  }

  /** The segments that end after this number are on disk. */
  public static long evictedNumber(ShardState shard) {
    return Math.max(shard.getEvictedNumber(), shard.getTrimmedNumber());
  }

  /** The size of the closed segments that are not in the bucket. */
  public static long pendingBytes(ShardState shard) {
    return shard.getStoredBytes() - shard.getSegmentBytes() - shard.getUploadedBytes();
  }

  /** The whole open segment. */
  static Extent openSegment(ShardStateOrBuilder shard) {
    return toEnd(shard, 0, shard.getSegment());
  }

  /** The part of the open segment that has no index row yet. */
  static Extent openBlock(ShardStateOrBuilder shard) {
    Extent block = toEnd(shard, shard.getBlockOffset(), shard.getBlockNumber());
    return shard.hasBlockClockOffsetMillis()
        ? block.toBuilder().setClockOffsetMillis(shard.getBlockClockOffsetMillis()).build()
        : block;
  }

  private static Extent toEnd(ShardStateOrBuilder shard, long offset, long firstNumber) {
    return Extent.newBuilder()
        .setSegment(shard.getSegment())
        .setOffset(offset)
        .setLength(shard.getSegmentBytes() - offset)
        .setFirstNumber(firstNumber)
        .setEndNumber(shard.getNextNumber())
        .setLastMillis(shard.getLastMillis())
        .setLastClockMillis(shard.getLastClockMillis())
        .build();
  }
}
