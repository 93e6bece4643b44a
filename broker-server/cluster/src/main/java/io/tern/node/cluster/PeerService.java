package io.tern.node.cluster;

import io.grpc.stub.StreamObserver;
import io.tern.node.partition.CheckpointPreparer;
import io.tern.node.partition.CheckpointSender;
import io.tern.node.partition.LeaderCalls;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.partition.ServedStream;
import io.tern.proto.peer.CheckpointChunk;
import io.tern.proto.peer.CheckpointRequest;
import io.tern.proto.peer.PeerAnswer;
import io.tern.proto.peer.PeerCall;
import io.tern.proto.peer.PeerGrpc;
import io.tern.proto.peer.PreparedCheckpoint;
import io.tern.proto.peer.ReplicaChanged;
import io.tern.proto.peer.ReplicaOrder;
import io.tern.proto.peer.ReplicasDescribed;
import io.tern.proto.peer.ReplicasRequest;
import io.tern.proto.peer.SegmentPiece;
import io.tern.proto.peer.SegmentRequest;
import io.tern.state.PartitionId;
import java.util.Set;

/** Answers the calls of other nodes for the partitions that this node leads. */
public final class PeerService extends PeerGrpc.PeerImplBase {
  private final PartitionRouter router;
  private final LeaderCalls calls;
  private final CheckpointSender checkpoints;
  private final CheckpointPreparer preparer;
  private final ReplicaOrders orders;

  public PeerService(
      PartitionRouter router,
      LeaderCalls calls,
      CheckpointSender checkpoints,
      CheckpointPreparer preparer,
      ReplicaOrders orders) {
    this.router = router;
    this.calls = calls;
    this.checkpoints = checkpoints;
    this.preparer = preparer;
    this.orders = orders;
  }

  @Override
  public StreamObserver<PeerCall> exchange(StreamObserver<PeerAnswer> answers) {
    return new ServedStream(router, calls, answers);
  }

  @Override
  public void fetchCheckpoint(CheckpointRequest request, StreamObserver<CheckpointChunk> chunks) {
    checkpoints.send(
        new PartitionId(request.getPartition()),
        Set.copyOf(request.getPresentTablesList()),
        chunks);
  }

  @Override
  public void readSegment(SegmentRequest request, StreamObserver<SegmentPiece> answer) {
    checkpoints.sendPiece(request, answer);
  }

  @Override
  public void prepareCheckpoint(
      CheckpointRequest request, StreamObserver<PreparedCheckpoint> answer) {
    preparer.prepare(new PartitionId(request.getPartition()), answer);
  }

  @Override
  public void changeReplica(ReplicaOrder order, StreamObserver<ReplicaChanged> answer) {
    orders.answer(order, answer);
  }

  @Override
  public void describeReplicas(ReplicasRequest request, StreamObserver<ReplicasDescribed> answer) {
    orders.describe(request, answer);
  }
}
