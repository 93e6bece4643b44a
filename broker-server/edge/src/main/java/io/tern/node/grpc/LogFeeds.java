package io.tern.node.grpc;

import io.tern.node.api.Caller;
import io.tern.node.api.EventSource;
import io.tern.node.cluster.LogReaders;
import io.tern.node.raft.CommittedLog;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.cluster.FollowLogRequest;
import io.tern.protocols.Needs;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.LogFeedLimits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;

/** Opens a {@link LogFeed} for each call of FollowLog. {@link GrpcEndpoint} offers it. */
public final class LogFeeds {
  private static final Needs NEEDS = Needs.of(ClusterGrpc.getFollowLogMethod());

  private final LogReaders readers;
  private final CommittedLog log;
  private final IntSupplier dataPartitions;
  private final Semaphore room = new Semaphore(LogFeedLimits.FEEDS);

  public LogFeeds(LogReaders readers, CommittedLog log, IntSupplier dataPartitions) {
    this.readers = readers;
    this.log = log;
    this.dataPartitions = dataPartitions;
  }

  LogReaders readers() {
    return readers;
  }

  CompletableFuture<EventSource> open(Caller caller, FollowLogRequest request, GrpcPorts ports) {
    return ports
        .authorizer()
        .admit(NEEDS, caller, request)
        .thenCompose(_ -> readers.require(request.getReader()))
        .thenApply(_ -> feed(caller, request, ports));
  }

  private EventSource feed(Caller caller, FollowLogRequest request, GrpcPorts ports) {
    if (request.getPartition() < 0
        || request.getPartition() > dataPartitions.getAsInt()
        || request.getFirstIndex() < 0) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_VALUE,
          "The partition must be from 0 to %d, and the index below 2^63."
              .formatted(dataPartitions.getAsInt()));
    }
    if (!room.tryAcquire()) {
      throw new TernException(
          ErrorCode.OVER_LIMIT, "A node serves at most " + LogFeedLimits.FEEDS + " log feeds.");
    }
    Runnable check = () -> ports.authorizer().checkCluster(NEEDS, caller);
    LogFeed feed = new LogFeed(log, request, dataPartitions, check, ports.clock());
    ports.streams().opened(feed);
    var _ =
        caller
            .gone()
            .whenComplete((_, _) -> {
              feed.nodeStops();
              ports.streams().ended(feed);
              room.release();
            });
    return feed;
  }
}
