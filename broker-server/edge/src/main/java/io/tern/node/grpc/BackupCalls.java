package io.tern.node.grpc;

import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.tern.node.api.AuditLog;
import io.tern.node.api.Caller;
import io.tern.node.config.WallClock;
import io.tern.node.partition.CheckpointPreparer;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.checkpoints.PinnedCheckpoint;
import io.tern.proto.cluster.BackupAnswer;
import io.tern.proto.cluster.BackupStep;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.protocols.Needs;
import io.tern.protocols.TernException;
import io.tern.state.PartitionId;
import io.tern.state.limits.ClusterLimits;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Backs up partitions that this node leads, a call for each, for whoever coordinates the backup:
 * the command {@code tern cluster backup}. {@link GrpcEndpoint} offers it.
 */
public final class BackupCalls {
  private static final Needs NEEDS = Needs.of(ClusterGrpc.getBackUpPartitionMethod());

  private final Function<PartitionId, Optional<LeaderTerm>> terms;
  private final Consumer<PartitionId> prepare;
  private final CheckpointPreparer preparer;
  private final Function<PartitionId, PinnedCheckpoint> pin;
  private final WallClock clock;
  private final AtomicInteger open = new AtomicInteger();
  private final BackupCallers callers = new BackupCallers();

  /**
   * @param prepare makes the next checkpoint of a partition quick
   * @param preparer has it taken
   * @param pin keeps the newest one while it is copied
   */
  public BackupCalls(
      Function<PartitionId, Optional<LeaderTerm>> terms,
      Consumer<PartitionId> prepare,
      CheckpointPreparer preparer,
      Function<PartitionId, PinnedCheckpoint> pin,
      WallClock clock) {
    this.terms = terms;
    this.prepare = prepare;
    this.preparer = preparer;
    this.pin = pin;
    this.clock = clock;
  }

  /**
   * What takes the calls; they end when the node stops.
   *
   * @param node as the audit log is to name this one
   */
  ServerCallHandler<BackupStep, BackupAnswer> handler(
      String node, GrpcPorts ports, OpenStreams streams) {
    return (call, headers) -> {
      Caller asking =
          ports.callers().caller(call, headers, Runnable::run, new CompletableFuture<>());
      Runnable check = () -> ports.authorizer().checkCluster(NEEDS, asking);
      try {
        check.run();
      } catch (TernException refusal) {
        GrpcErrors.close(call, refusal);
        return new ServerCall.Listener<>() {};
      }

      return ServerCalls.<BackupStep, BackupAnswer>asyncBidiStreamingCall(
              answers -> begin(node, asking, check, streams, answers))
          .startCall(call, headers);
    };
  }

  /**
   * Each call has a thread of its own: its steps take long, wait for the disk and for the client.
   */
  private StreamObserver<BackupStep> begin(
      String node,
      Caller asking,
      Runnable check,
      OpenStreams streams,
      StreamObserver<BackupAnswer> answers) {
    if (!(answers instanceof ServerCallStreamObserver<BackupAnswer> client)) {
      throw new IllegalStateException("unexpected type of server stream");
    }
    String caller = asking.senderId();
    BackupCall call = new BackupCall(this, client, check);
    if (open.incrementAndGet() > ClusterLimits.BACKUP_CALLS) {
      open.decrementAndGet();
      call.refuse(Status.RESOURCE_EXHAUSTED.withDescription("too many backups are under way"));
      return call;
    }
    if (callers.begins(caller)) {
      AuditLog.backupBegun(node, asking);
    }
    streams.opened(call);
    Thread.ofVirtual()
        .name("backup")
        .start(() -> {
          try {
            call.run();
          } finally {
            streams.ended(call);
            callers.ends(caller);
            open.decrementAndGet();
          }
        });
    return call;
  }

  /** The term of a partition that this node leads. */
  LeaderTerm term(PartitionId partition) {
    return terms
        .apply(partition)
        .orElseThrow(() ->
            Status.UNAVAILABLE
                .withDescription("this node does not lead partition " + partition.number())
                .asRuntimeException());
  }

  void prepare(PartitionId partition) {
    prepare.accept(partition);
  }

  CheckpointPreparer preparer() {
    return preparer;
  }

  PinnedCheckpoint pin(PartitionId partition) {
    return pin.apply(partition);
  }

  WallClock clock() {
    return clock;
  }
}
