package io.tern.node.cluster;

import io.tern.node.catalogue.KnownCluster;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.ReplicaStatus.Role;
import io.tern.proto.peer.DeleteReplica;
import io.tern.proto.peer.FoundReplica;
import io.tern.proto.peer.GroupMember;
import io.tern.proto.peer.HandOver;
import io.tern.proto.peer.LeaveGroup;
import io.tern.proto.peer.MakeReplica;
import io.tern.proto.peer.ReplicaOrder;
import io.tern.proto.peer.SetMembers;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.NodeDefinition;
import io.tern.state.catalogue.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/**
 * Has the work on replicas done by the nodes that they are on: each piece is a few orders, to those
 * that gain or lose a replica and to the partition's leader. Used by the controller.
 */
public final class RemoteReplicas implements ReplicaWork {
  private final PeerOrders peers;
  private final Supplier<KnownCluster> cluster;
  private final Supplier<CatalogueListeners.Group> catalogue;

  /**
   * @param catalogue who follows it, as this node knows
   */
  public RemoteReplicas(
      PeerOrders peers,
      Supplier<KnownCluster> cluster,
      Supplier<CatalogueListeners.Group> catalogue) {
    this.peers = peers;
    this.cluster = cluster;
    this.catalogue = catalogue;
  }

  @Override
  public CompletableFuture<Void> create(PartitionId partition, List<PeerId> members) {
    FoundReplica found = FoundReplica.newBuilder().addAllMembers(members(members)).build();
    return all(
        members.stream()
            .map(member -> peers.send(member, order(partition).setFound(found).build()))
            .toList());
  }

  @Override
  public CompletableFuture<Void> add(PartitionId partition, PeerId added, List<PeerId> voters) {
    return standings(partition, voters)
        .thenCompose(standings -> leaderAmong(partition, standings))
        .thenCompose(leader -> {
          return make(partition, added, leader.term())
              .thenCompose(_ -> awaitListener(partition, added))
              .thenCompose(_ -> setMembers(partition, leader.peer(), voters));
        });
  }

  /**
   * A listener gets a vote only once it knows that it is a listener: its replica is opened again
   * for that, and a partition that needs its new vote in that moment would have no leader any more.
   */
  private CompletableFuture<Void> awaitListener(PartitionId partition, PeerId peer) {
    if (!partition.isCatalogue() || !catalogue.get().listens(peer)) {
      return CompletableFuture.completedFuture(null);
    }
    return standing(peer)
        .thenCompose(replicas ->
            replicas.stream()
                    .anyMatch(replica ->
                        replica.partition().isCatalogue() && replica.role() == Role.LISTENER)
                ? CompletableFuture.completedFuture(null)
                : failed(peer.text() + " has not joined as a non-voting replica yet"));
  }

  private CompletableFuture<Void> make(PartitionId partition, PeerId peer, long term) {
    MakeReplica make = MakeReplica.newBuilder().setTerm(term).build();
    return peers.send(peer, order(partition).setMake(make).build());
  }

  @Override
  public CompletableFuture<Void> remove(
      PartitionId partition, PeerId removed, List<PeerId> voters) {
    List<PeerId> asked = new ArrayList<>(voters);
    asked.add(removed);
    return standings(partition, asked)
        .thenCompose(standings ->
            // The plan is some seconds old: a node may have failed since.
            canElect(voters, standings)
                ? leaderAmong(partition, standings)
                : failed("A majority of the remaining replicas is not reachable or has no log yet"))
        .thenCompose(leader -> {
          if (leader.peer().equals(removed)) {
            // The next try meets another leader: Ratis would close the one that is removed.
            return handOver(partition, removed, voters)
                .thenCompose(_ -> failed("The leader has just transferred its leadership"));
          }
          LeaveGroup leave = LeaveGroup.getDefaultInstance();
          return peers
              .send(removed, order(partition).setLeave(leave).build())
              // A node that is gone need not be prepared for anything.
              .exceptionally(_ -> null)
              .thenCompose(_ -> setMembers(partition, leader.peer(), voters))
              .thenCompose(_ -> goOnListening(partition, removed, leader.term()));
        });
  }

  /** Ratis does not count the vote of a replica with an empty log. */
  private static boolean canElect(List<PeerId> voters, Collection<Standing> standings) {
    long votes =
        standings.stream().filter(each -> each.hasLog() && voters.contains(each.peer())).count();
    return 2 * votes > voters.size();
  }

  /** Who loses its vote in the catalogue follows it on without one, unless the node is gone. */
  private CompletableFuture<Void> goOnListening(PartitionId partition, PeerId peer, long term) {
    return partition.isCatalogue() && CatalogueListeners.of(cluster.get(), List.of()).contains(peer)
        ? make(partition, peer, term).exceptionally(_ -> null)
        : CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<Void> clean(PartitionId partition, PeerId former) {
    if (partition.isCatalogue()
        && CatalogueListeners.of(cluster.get(), List.of()).contains(former)) {
      // It follows on without a vote.
      return CompletableFuture.completedFuture(null);
    }
    return peers.send(
        former, order(partition).setDelete(DeleteReplica.getDefaultInstance()).build());
  }

  @Override
  public CompletableFuture<Void> transfer(PartitionId partition, PeerId leader, PeerId successor) {
    HandOver handOver = HandOver.newBuilder().setSuccessor(successor.text()).build();
    return peers.send(leader, order(partition).setHandOver(handOver).build());
  }

  @Override
  public CompletableFuture<NodeStatus> status(PeerId node) {
    return peers.status(node);
  }

  /** Those who have the catalogue without a vote, so that every node knows it. */
  CompletableFuture<Void> setListeners(PeerId leader, List<PeerId> voters, List<PeerId> listeners) {
    SetMembers members =
        SetMembers.newBuilder()
            .addAllVoters(members(voters))
            .addAllListeners(members(listeners))
            .build();
    return peers.send(leader, order(PartitionId.CATALOGUE).setSetMembers(members).build());
  }

  private CompletableFuture<Void> handOver(
      PartitionId partition, PeerId leader, List<PeerId> voters) {
    return standings(partition, voters)
        .thenCompose(standings ->
            standings.stream()
                .max((one, other) -> Long.compare(one.applied(), other.applied()))
                .map(best -> transfer(partition, leader, best.peer()))
                .orElseGet(() -> failed("No other replica answers")));
  }

  private CompletableFuture<Void> setMembers(
      PartitionId partition, PeerId leader, List<PeerId> voters) {
    SetMembers.Builder members = SetMembers.newBuilder().addAllVoters(members(voters));
    if (partition.isCatalogue()) {
      members.addAllListeners(
          members(CatalogueListeners.present(cluster.get(), voters, catalogue.get())));
    }
    return peers.send(leader, order(partition).setSetMembers(members).build());
  }

  /** What is needed to know of a replica. */
  private record Standing(PeerId peer, boolean leads, long term, long applied, boolean hasLog) {}

  private static CompletableFuture<Standing> leaderAmong(
      PartitionId partition, Collection<Standing> standings) {
    return standings.stream()
        .filter(Standing::leads)
        .findFirst()
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> failed("Partition " + partition.number() + " has no leader"));
  }

  /** Of those that answer. */
  private CompletableFuture<Collection<Standing>> standings(
      PartitionId partition, List<PeerId> asked) {
    Collection<Standing> standings = new ConcurrentLinkedQueue<>();
    return all(asked.stream()
            .map(peer ->
                standing(peer)
                    .thenAccept(replicas ->
                        replicas.stream()
                            .filter(replica -> replica.partition().equals(partition))
                            .map(replica ->
                                new Standing(
                                    peer,
                                    replica.ready(),
                                    replica.term(),
                                    replica.appliedIndex(),
                                    replica.lastLogIndex() >= 0))
                            .forEach(standings::add))
                    .exceptionally(_ -> null))
            .toList())
        .thenApply(_ -> standings);
  }

  private List<GroupMember> members(List<PeerId> members) {
    return members.stream().map(this::member).toList();
  }

  private GroupMember member(PeerId peer) {
    NodeDefinition node = cluster.get().membership().node(peer);
    if (node == null) {
      throw RaftFailure.unavailable("The node " + peer.text() + " is not registered");
    }
    return GroupMember.newBuilder()
        .setPeer(peer.text())
        .setRaftAddress(node.addresses().raft())
        .build();
  }

  private static ReplicaOrder.Builder order(PartitionId partition) {
    return ReplicaOrder.newBuilder().setPartition(partition.number());
  }

  private static CompletableFuture<Void> all(List<CompletableFuture<Void>> all) {
    return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new));
  }

  private static <T> CompletableFuture<T> failed(String why) {
    return CompletableFuture.failedFuture(RaftFailure.unavailable(why));
  }
}
