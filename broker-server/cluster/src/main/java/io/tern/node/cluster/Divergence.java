package io.tern.node.cluster;

import io.tern.node.catalogue.KnownCluster;
import io.tern.node.config.TernConfig;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.recovery.DivergedReplica;
import io.tern.state.FeatureLevel;
import io.tern.state.catalogue.NodeDefinition;
import io.tern.state.catalogue.PeerId;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ends a node that has a replica which differs from the majority, so that it neither leads nor
 * serves until the next start has healed it. {@link ReplicaGuard} reports all other differences.
 */
public final class Divergence {
  private final TernConfig config;
  private final Supplier<KnownCluster> cluster;
  private final NodeReachability others;
  private final Consumer<? super NodeRefused> refused;

  public Divergence(
      TernConfig config,
      Supplier<KnownCluster> cluster,
      NodeReachability others,
      Consumer<? super NodeRefused> refused) {
    this.config = config;
    this.cluster = cluster;
    this.others = others;
    this.refused = refused;
  }

  /** Compares this node's replicas with the last answers of the other nodes. */
  public void look(List<ReplicaStatus> own) {
    for (ReplicaStatus here : own) {
      if (isOutvoted(
          here, here.voters().stream().map(PeerId::new).flatMap(this::replicasOf).toList())) {
        giveUp(here);
      }
    }
  }

  /** If versions disagree, a healed replica would differ again, and the node would keep ending. */
  private Stream<ReplicaStatus> replicasOf(PeerId voter) {
    NodeDefinition node = cluster.get().membership().node(voter);
    return node == null || node.knownLogic() != FeatureLevel.newest()
        ? Stream.empty()
        : others.replicas(voter).stream().flatMap(List::stream);
  }

  /**
   * Whether a majority of the voters, and at least two, share another hash after the same entry.
   */
  static boolean isOutvoted(ReplicaStatus here, List<ReplicaStatus> ofVoters) {
    return ofVoters.stream()
        .filter(there -> ReplicaGuard.areComparable(here, there) && there.hash() != here.hash())
        .collect(Collectors.groupingBy(ReplicaStatus::hash, Collectors.counting()))
        .values()
        .stream()
        .anyMatch(agreeing -> agreeing >= 2 && 2 * agreeing > here.voters().size());
  }

  private void giveUp(ReplicaStatus replica) {
    String remedy = "Start the node again: it copies the partition from the others";
    try {
      DivergedReplica.mark(config.dataDirectory(), replica.partition());
    } catch (IOException failure) {
      remedy = "Replace its disk, which cannot be written: " + failure.getMessage();
    }
    refused.accept(
        new NodeRefused(
            config.nodeId(),
            "its replica of partition %d differs from the majority after entry %d. %s"
                .formatted(replica.partition().number(), replica.appliedIndex(), remedy)));
  }
}
