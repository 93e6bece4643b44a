package io.tern.node.cluster;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.tern.node.raft.GroupChanges;
import io.tern.node.raft.Peer;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.ReplicaStatus;
import io.tern.proto.peer.GroupMember;
import io.tern.proto.peer.PeerReplica;
import io.tern.proto.peer.ReplicaChanged;
import io.tern.proto.peer.ReplicaOrder;
import io.tern.proto.peer.ReplicasDescribed;
import io.tern.proto.peer.ReplicasRequest;
import io.tern.state.PartitionId;
import io.tern.state.placement.NodeCapacity;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Carries out what the controller orders of this node's replicas, and says where they stand. Asked
 * by the controller on this node, and by {@link PeerService} for one on another.
 */
public final class ReplicaOrders {
  private final String self;
  private final Supplier<NodeStatus> status;
  private final GroupChanges changes;
  private final Executor diskWork;
  private final BiFunction<PartitionId, String, CompletableFuture<Void>> transfer;

  /**
   * @param self the peer that this node is
   * @param diskWork has threads to spare: some orders open or delete whole databases
   * @param transfer hands a partition that this node leads over to another one
   */
  public ReplicaOrders(
      String self,
      RaftNode raft,
      Supplier<NodeStatus> status,
      Executor diskWork,
      BiFunction<PartitionId, String, CompletableFuture<Void>> transfer) {
    this.self = self;
    this.status = status;
    this.changes = raft.changes();
    this.diskWork = diskWork;
    this.transfer = transfer;
  }

  /** Ends when the order is carried out, or with a {@link RaftFailure}. */
  public CompletableFuture<Void> carryOut(ReplicaOrder order) {
    PartitionId partition = new PartitionId(order.getPartition());
    return switch (order.getOrderCase()) {
      case MAKE -> onDisk(() -> changes.make(partition, order.getMake().getTerm()));
      case FOUND ->
          onDisk(() -> changes.found(partition, members(order.getFound().getMembersList())));
      case LEAVE -> onDisk(() -> changes.leave(partition));
      case DELETE -> onDisk(() -> changes.delete(partition));
      case SET_MEMBERS ->
          changes.setMembers(
              partition,
              members(order.getSetMembers().getVotersList()),
              members(order.getSetMembers().getListenersList()));
      case HAND_OVER -> transfer.apply(partition, order.getHandOver().getSuccessor());
      case ORDER_NOT_SET ->
          CompletableFuture.failedFuture(
              RaftFailure.unavailable(
                  "This version does not support the requested replica operation"));
    };
  }

  /** Where the replicas of this node stand. */
  NodeStatus status() {
    return status.get();
  }

  private interface Work {
    void run() throws IOException;
  }

  private CompletableFuture<Void> onDisk(Work work) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            work.run();
          } catch (IOException | RuntimeException failure) {
            throw new CompletionException(
                RaftFailure.unavailable("The replica cannot be changed: " + failure));
          }
        },
        diskWork);
  }

  private static List<Peer> members(List<GroupMember> members) {
    return members.stream().map(ReplicaOrders::peer).toList();
  }

  private static Peer peer(GroupMember member) {
    String address = member.getRaftAddress();
    int colon = address.lastIndexOf(':');
    return new Peer(
        member.getPeer(),
        address.substring(0, colon),
        Integer.parseInt(address.substring(colon + 1)));
  }

  /** A node that came back with an empty disk is another peer at the same address. */
  private boolean isForAnother(String peer, StreamObserver<?> answer) {
    boolean another = !peer.isEmpty() && !peer.equals(self);
    if (another) {
      String why = "This node is " + self + ", not " + peer;
      answer.onError(Status.UNAVAILABLE.withDescription(why).asRuntimeException());
    }
    return another;
  }

  void answer(ReplicaOrder order, StreamObserver<ReplicaChanged> answer) {
    if (isForAnother(order.getPeer(), answer)) {
      return;
    }
    var _ =
        carryOut(order)
            .whenComplete((_, failure) -> {
              if (failure == null) {
                answer.onNext(ReplicaChanged.getDefaultInstance());
                answer.onCompleted();
              } else {
                String why = String.valueOf(RaftFailure.causeOf(failure).getMessage());
                answer.onError(Status.UNAVAILABLE.withDescription(why).asRuntimeException());
              }
            });
  }

  void describe(ReplicasRequest request, StreamObserver<ReplicasDescribed> answer) {
    if (isForAnother(request.getPeer(), answer)) {
      return;
    }
    NodeStatus node = status();
    ReplicasDescribed.Builder described =
        ReplicasDescribed.newBuilder()
            .addAllReplicas(node.replicas().stream().map(ReplicaOrders::replica).toList())
            .setCores(node.cores().count())
            .setIdleCores(node.cores().idle());
    NodeCapacity capacity = node.capacity();
    if (capacity != null) {
      described.setCapacity(CapacityCodec.encode(capacity));
    }
    answer.onNext(described.build());
    answer.onCompleted();
  }

  private static PeerReplica replica(ReplicaStatus status) {
    String leader = status.leader();
    return PeerReplica.newBuilder()
        .setPartition(status.partition().number())
        .setRole(status.role().name())
        .setReady(status.ready())
        .setTerm(status.term())
        .setLeader(leader == null ? "" : leader)
        .setLastLogIndex(status.lastLogIndex())
        .setCommitIndex(status.commitIndex())
        .setAppliedIndex(status.appliedIndex())
        .setHash(status.hash())
        .setCheckpointIndex(status.checkpointIndex())
        .addAllVoters(status.voters())
        .setDiskIsLow(status.diskIsLow())
        .setMemoryIsLow(status.memoryIsLow())
        .setSegmentsAreFull(status.segmentsAreFull())
        .setTraffic(status.traffic())
        .build();
  }

  /** What another node said of its replicas. */
  static NodeStatus status(ReplicasDescribed described) {
    return new NodeStatus(
        described.getReplicasList().stream().map(ReplicaOrders::status).toList(),
        described.hasCapacity() ? CapacityCodec.decode(described.getCapacity()) : null,
        new Cores(described.getCores(), described.getIdleCores()));
  }

  private static ReplicaStatus status(PeerReplica replica) {
    return new ReplicaStatus(
        new PartitionId(replica.getPartition()),
        ReplicaStatus.Role.valueOf(replica.getRole()),
        replica.getReady(),
        replica.getTerm(),
        replica.getLeader().isEmpty() ? null : replica.getLeader(),
        replica.getLastLogIndex(),
        replica.getCommitIndex(),
        replica.getAppliedIndex(),
        replica.getHash(),
        replica.getCheckpointIndex(),
        List.copyOf(replica.getVotersList()),
        replica.getDiskIsLow(),
        replica.getMemoryIsLow(),
        replica.getSegmentsAreFull(),
        replica.getTraffic());
  }
}
