package io.tern.node.grpc;

import com.google.protobuf.Message;
import io.tern.node.api.EventSource;
import io.tern.node.config.WallClock;
import io.tern.node.partition.RetryingBarrier;
import io.tern.node.raft.CommittedLog;
import io.tern.node.raft.ReplicaStatus;
import io.tern.proto.cluster.FollowLogRequest;
import io.tern.proto.cluster.LogBatch;
import io.tern.proto.cluster.LogHeartbeat;
import io.tern.protocols.TernException;
import io.tern.state.PartitionId;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.LogFeedLimits;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The committed entries of one partition for one reader, with a heartbeat each second. Any replica
 * can serve it. It polls the log, so that no write ever waits for a reader or has to wake one.
 */
final class LogFeed implements EventSource, OpenStreams.Stream {
  private static final long AT_THE_END = -1;

  private final CommittedLog log;
  private final PartitionId partition;
  private final IntSupplier dataPartitions;
  private final Runnable check;
  private final WallClock clock;
  private volatile @Nullable TernException ended;

  // Used by one thread after another.
  private long next;
  private long last = Long.MIN_VALUE;
  private long heartbeatDueNanos;

  /** Follows the entry {@link #last}. */
  private @Nullable LogHeartbeat heartbeat;

  /**
   * @param check throws when the caller may not go on
   */
  LogFeed(
      CommittedLog log,
      FollowLogRequest request,
      IntSupplier dataPartitions,
      Runnable check,
      WallClock clock) {
    this.log = log;
    this.partition = new PartitionId(request.getPartition());
    this.next = request.hasFirstIndex() ? request.getFirstIndex() : AT_THE_END;
    this.dataPartitions = dataPartitions;
    this.check = check;
    this.clock = clock;
    this.heartbeatDueNanos = clock.monotonicNanos();
  }

  @Override
  public CompletableFuture<Optional<Message>> next() {
    return CompletableFuture.supplyAsync(
        () -> Optional.<Message>of(nextBatch()), Thread.ofVirtual().name("log-feed")::start);
  }

  private LogBatch nextBatch() {
    while (next > last && heartbeat == null) {
      if (last != Long.MIN_VALUE) {
        pause(LogFeedLimits.GATHER_MILLIS);
      }
      if (clock.monotonicNanos() - heartbeatDueNanos >= 0) {
        takeHeartbeat();
      } else {
        last = log.status(partition).appliedIndex();
      }
    }
    LogBatch.Builder batch = read();
    next += batch.getEntriesCount();
    if (next > last && heartbeat != null) {
      batch.setHeartbeat(heartbeat);
      heartbeat = null;
    }
    check.run();
    requireOpen();
    return batch.build();
  }

  private LogBatch.Builder read() {
    try {
      return log.read(partition, next, last)
          .orElseThrow(() -> missing("no longer has entry " + next));
    } catch (IOException unreadable) {
      // The file may have been purged this moment. If it is damaged, the node finds that itself.
      throw unavailable("Entry " + next + " cannot be read: " + unreadable.getMessage());
    }
  }

  /** The time is read first, so whatever was acknowledged before it has passed the barrier. */
  private void takeHeartbeat() {
    heartbeatDueNanos =
        clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(LogFeedLimits.HEARTBEAT_MILLIS);
    long markMillis = clock.wallMillis();
    new RetryingBarrier(() -> log.barrier(partition), clock).get().join();
    ReplicaStatus replica = log.status(partition);
    // A barrier can end a moment before the replica publishes the entry that it waited for.
    for (long committed = replica.commitIndex(); replica.appliedIndex() < committed; ) {
      pause(1);
      replica = log.status(partition);
    }
    last = replica.appliedIndex();
    next = next == AT_THE_END ? last + 1 : next;
    if (next > last + 1) {
      throw missing("ends at entry " + last + ", before entry " + next);
    }
    heartbeat =
        LogHeartbeat.newBuilder()
            .setMarkMillis(markMillis)
            .setHash(replica.hash())
            .setDataPartitions(dataPartitions.getAsInt())
            .build();
  }

  private void pause(long millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    requireOpen();
  }

  private void requireOpen() {
    TernException reason = ended;
    if (reason != null) {
      throw reason;
    }
  }

  @Override
  public void nodeStops() {
    ended = unavailable("The node is shutting down.");
  }

  @Override
  public void checkCaller() {
    try {
      check.run();
    } catch (TernException refusal) {
      ended = refusal;
    }
  }

  private TernException missing(String what) {
    return new TernException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "The log of partition " + partition.number() + " on this node " + what + ".");
  }

  private static TernException unavailable(String why) {
    return new TernException(ErrorCode.SERVICE_UNAVAILABLE, why);
  }
}
