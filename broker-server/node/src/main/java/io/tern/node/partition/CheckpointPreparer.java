package io.tern.node.partition;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.ReplicaStatus.Role;
import io.tern.proto.peer.PreparedCheckpoint;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Answers a node whose replica is damaged. As leader it commits an entry, which only a majority
 * without that node can do, and makes a checkpoint that holds it. Called by {@code PeerService}.
 */
public final class CheckpointPreparer {
  private final PartitionRouter router;
  private final Function<PartitionId, ReplicaStatus> status;
  private final Function<PartitionId, Bytes> members;
  private final Function<PartitionId, CompletableFuture<Void>> takeCheckpoint;

  public CheckpointPreparer(
      PartitionRouter router,
      Function<PartitionId, ReplicaStatus> status,
      Function<PartitionId, Bytes> members,
      Function<PartitionId, CompletableFuture<Void>> takeCheckpoint) {
    this.router = router;
    this.status = status;
    this.members = members;
    this.takeCheckpoint = takeCheckpoint;
  }

  public void prepare(PartitionId partition, StreamObserver<PreparedCheckpoint> answer) {
    Optional<LeaderTerm> term = router.term(partition);
    CompletableFuture<PreparedCheckpoint> preparing =
        term.isPresent()
            ? asLeader(partition, term.get())
            : CompletableFuture.completedFuture(status.apply(partition))
                .thenApply(CheckpointPreparer::asFollower);
    var _ =
        preparing.whenComplete((prepared, failure) -> {
          if (failure == null) {
            answer.onNext(prepared);
            answer.onCompleted();
          } else {
            String reason = RaftFailure.causeOf(failure).toString();
            answer.onError(Status.UNAVAILABLE.withDescription(reason).asRuntimeException());
          }
        });
  }

  private static PreparedCheckpoint asFollower(ReplicaStatus replica) {
    if (replica.role() == Role.STOPPED || replica.role() == Role.HEALING) {
      throw RaftFailure.unavailable("The replica is " + replica.role());
    }
    String leader = replica.leader();
    return PreparedCheckpoint.newBuilder()
        .setTerm(replica.term())
        .setLeader(leader == null ? "" : leader)
        .build();
  }

  private CompletableFuture<PreparedCheckpoint> asLeader(PartitionId partition, LeaderTerm term) {
    return take(partition, term).thenApply(committed -> prepared(partition, committed));
  }

  /**
   * Has a checkpoint taken that holds all that was acknowledged before, and returns the entry that
   * it reaches at least. Fails when this node has lost the partition.
   */
  public CompletableFuture<Long> take(PartitionId partition, LeaderTerm term) {
    return term.execute(List.of(new Command.Tick()))
        .thenCompose(_ -> {
          long committed = status.apply(partition).appliedIndex();
          return takeCheckpoint.apply(partition).thenApply(_ -> taken(partition, committed));
        });
  }

  private long taken(PartitionId partition, long committed) {
    if (status.apply(partition).checkpointIndex() < committed) {
      // Another checkpoint was under way when this one was asked for.
      throw RaftFailure.unavailable("The checkpoint is older than the question");
    }
    return committed;
  }

  private PreparedCheckpoint prepared(PartitionId partition, long committed) {
    ReplicaStatus now = status.apply(partition);
    String leader = now.leader();
    return PreparedCheckpoint.newBuilder()
        .setLeads(true)
        .setTerm(now.term())
        .setLeader(leader == null ? "" : leader)
        .setIndex(committed)
        .setMembers(ByteString.copyFrom(members.apply(partition).array()))
        .build();
  }
}
