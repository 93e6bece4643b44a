package io.tern.node.streams;

import io.tern.disk.StoreClosed;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.node.service.ScanPool;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.ShardMachine;
import io.tern.node.shards.ShardReader;
import io.tern.proto.streams.Extent;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.ShardUsage;
import io.tern.proto.streams.UsageRequest;
import io.tern.proto.streams.UsageResult;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Answers {@link StreamUsage} at the leader of a data partition. */
record UsageTask(LeaderTerm term, ShardLeader leader, ScanPool scans) implements LeaderTask {

  CompletableFuture<UsageResult> answer(UsageRequest request) {
    return scans.read(() -> usage(request));
  }

  private UsageResult usage(UsageRequest request) {
    Set<Long> streams = Set.copyOf(request.getStreamsList());
    List<ShardState> shards =
        leader.shards().values().stream()
            .filter(shard -> streams.contains(shard.getStream()) && shard.getStoredBytes() > 0)
            .toList();
    UsageResult.Builder result = UsageResult.newBuilder();
    for (ShardState shard : shards) {
      long stream = shard.getStream();
      result.putStoredBytes(
          stream, result.getStoredBytesOrDefault(stream, 0) + shard.getStoredBytes());
      if (request.getByShard()) {
        int rows = Math.max(1, StreamStatsLimits.COUNTED_SEGMENTS / shards.size());
        result.addShards(
            ShardUsage.newBuilder()
                .setShard(shard.getShard())
                .setStoredBytes(shard.getStoredBytes())
                .setLastMillis(shard.getLastMillis())
                .setRecords(records(shard, closedSegments(shard, rows), rows)));
      }
    }
    return result.build();
  }

  private List<Extent> closedSegments(ShardState shard, int limit) {
    try {
      return new ShardReader(ShardMachine.STORAGE.rows(term.rows()), ShardKey.of(shard))
          .closedSegments(0, limit);
    } catch (StoreClosed _) {
      throw RaftFailure.notLeader(null);
    }
  }

  /**
   * Counts the stored records of a shard. A restore leaves a gap between the numbers of two
   * segments, which is only missed beyond the segments that were read.
   *
   * @param closed its oldest closed segments, up to that limit
   */
  static long records(ShardState shard, List<Extent> closed, int limit) {
    long open = shard.getSegment() == 0 ? shard.getNextNumber() : shard.getSegment();
    long rest = closed.size() == limit ? Math.min(open, closed.getLast().getEndNumber()) : open;
    return shard.getNextNumber()
        - rest
        + closed.stream()
            // The open segment may have been closed since the shard's state was taken.
            .filter(segment -> segment.getFirstNumber() < open)
            .mapToLong(segment -> segment.getEndNumber() - segment.getFirstNumber())
            .sum();
  }
}
