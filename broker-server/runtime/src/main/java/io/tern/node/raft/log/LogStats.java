package io.tern.node.raft.log;

import io.tern.node.raft.ratis.RatisMeters;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.thirdparty.com.codahale.metrics.Snapshot;

/**
 * What Ratis counts of one partition's log, for metrics.
 *
 * @param bytes of the log's files
 * @param flushMeanSeconds how long writing to the disk took of late, fsync included; 0 while
 *     nothing is written
 * @param flushP99Seconds 99 of 100 took less
 */
public record LogStats(long bytes, double flushMeanSeconds, double flushP99Seconds) {
  private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final double LEAST_FLUSHES_PER_SECOND = 0.001;

  public static Optional<LogStats> of(RaftServer.Division division) {
    return RatisMeters.ofLog(division).map(LogStats::read);
  }

  private static LogStats read(RatisMeters log) {
    // What was measured last stays in the sample for as long as nothing is written.
    boolean rests = log.flushes().getFiveMinuteRate() < LEAST_FLUSHES_PER_SECOND;
    Snapshot lately = log.flushes().getSnapshot();
    return new LogStats(
        log.reading(SegmentedRaftLogMetrics.RAFT_LOG_CACHE_CLOSED_SEGMENTS_SIZE_IN_BYTES)
            + log.reading(SegmentedRaftLogMetrics.RAFT_LOG_CACHE_OPEN_SEGMENT_SIZE_IN_BYTES),
        rests ? 0 : lately.getMean() / NANOS,
        rests ? 0 : lately.get99thPercentile() / NANOS);
  }
}
