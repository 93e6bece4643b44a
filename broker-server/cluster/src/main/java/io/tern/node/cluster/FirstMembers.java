package io.tern.node.cluster;

import io.tern.node.catalogue.KnownCluster;
import io.tern.node.config.Member;
import io.tern.node.partition.CommandSender;
import io.tern.state.MembershipCommand.RecordPlacement;
import io.tern.state.MembershipCommand.RegisterNode;
import io.tern.state.MembershipCommand.SetNodeState;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.NodeState;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.Placement;
import io.tern.state.limits.ClusterLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings what was configured at the first start into the catalogue: nodes that died before they
 * could register, and the members of the first partitions. A part of the controller's round.
 */
final class FirstMembers {
  private static final Logger LOG = LoggerFactory.getLogger(FirstMembers.class);

  private final List<Member> configured;
  private final CommandSender sender;
  private CompletableFuture<?> telling = CompletableFuture.completedFuture(null);

  FirstMembers(List<Member> configured, CommandSender sender) {
    this.configured = List.copyOf(configured);
    this.sender = sender;
  }

  /** Whether every first partition has a recorded placement; until then the members count. */
  static boolean areRecorded(KnownCluster cluster) {
    return unrecorded(cluster).isEmpty();
  }

  private static List<Placement> unrecorded(KnownCluster cluster) {
    List<Placement> unrecorded = new ArrayList<>();
    for (int number = 0; number <= cluster.firstPartitions(); number++) {
      Placement placement = cluster.membership().placement(new PartitionId(number));
      if (placement.version() == 0) {
        unrecorded.add(placement);
      }
    }
    return unrecorded;
  }

  /** The configured nodes as peers: at the first start a peer is called as its node is. */
  List<PeerId> configured() {
    return configured.stream().map(member -> new PeerId(member.id())).toList();
  }

  /**
   * Who votes in partitions of which nothing is recorded: Raft knows, a configuration may have been
   * changed since. Nothing while one of them has no leader to tell.
   */
  static Optional<Set<PeerId>> voters(KnownCluster cluster, NodeMonitor watch) {
    Set<PeerId> voters = new TreeSet<>();
    for (Placement placement : unrecorded(cluster)) {
      List<PeerId> known = watch.voters(placement.partition());
      if (known.isEmpty()) {
        return Optional.empty();
      }
      voters.addAll(known);
    }
    return Optional.of(voters);
  }

  /** Tells the catalogue what it does not know yet. Returns at once. */
  void round(KnownCluster cluster, NodeMonitor watch) {
    Set<PeerId> voters = voters(cluster, watch).orElse(Set.of());
    if (voters.isEmpty() || !telling.isDone()) {
      return;
    }
    List<CompletableFuture<Reply>> told = new ArrayList<>();
    for (Member member : configured) {
      PeerId peer = new PeerId(member.id());
      long silent = watch.silentMillis(peer);
      if (voters.contains(peer)
          && cluster.membership().node(peer) == null
          && silent >= ClusterLimits.UNHEARD_NODE_MILLIS) {
        LOG.info("node registered on its behalf node={} silent={}", member.id(), silent);
        told.add(onBehalf(peer, member, cluster.logic(), cluster.named(member.id()).isPresent()));
      }
    }
    if (voters.stream().allMatch(peer -> cluster.membership().node(peer) != null)) {
      for (Placement placement : unrecorded(cluster)) {
        List<PeerId> members = watch.voters(placement.partition());
        LOG.info(
            "placement recorded partition={} replicas={}",
            placement.partition().number(),
            String.join(",", members.stream().map(PeerId::text).toList()));
        told.add(
            sender.send(PartitionId.CATALOGUE, new RecordPlacement(placement.configured(members))));
      }
    }
    telling = CompletableFuture.allOf(told.toArray(CompletableFuture<?>[]::new));
  }

  /**
   * As one that knows no higher level than the cluster has.
   *
   * @param replaced the node came back with an empty disk: the name is that of another peer, and
   *     this one is gone for good
   */
  private CompletableFuture<Reply> onBehalf(
      PeerId peer, Member member, int logic, boolean replaced) {
    RegisterNode asked = Registration.of(peer, member, logic);
    if (!replaced) {
      return sender.send(PartitionId.CATALOGUE, asked);
    }
    RegisterNode renamed =
        new RegisterNode(peer, member.id() + "-lost", asked.zone(), asked.addresses(), logic);
    return sender
        .send(PartitionId.CATALOGUE, renamed)
        .thenCompose(
            _ -> sender.send(PartitionId.CATALOGUE, new SetNodeState(peer, NodeState.REMOVED)));
  }
}
