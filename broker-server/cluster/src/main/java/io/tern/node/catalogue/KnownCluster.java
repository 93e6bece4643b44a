package io.tern.node.catalogue;

import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.DataPartitions;
import io.tern.state.catalogue.FeatureGate;
import io.tern.state.catalogue.MembershipView;
import io.tern.state.catalogue.NodeDefinition;
import io.tern.state.catalogue.NodeState;
import io.tern.state.catalogue.PartitionChoice;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.Placement;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.placement.PlacementLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a node's replica of the catalogue says about nodes and placements at one moment. Read by
 * whoever looks for a node, by the controller and by the API of the cluster.
 *
 * @param firstPartitions data partitions of the first start; 0 until the cluster is initialized
 * @param logic the catalogue's level of logic
 */
public record KnownCluster(MembershipView membership, int firstPartitions, int logic) {

  /** How many data partitions there are to be. Only {@link #existing} ones can be used. */
  public int dataPartitions() {
    return firstPartitions + membership.addedPartitions();
  }

  /** The data partitions that can be used, in order. */
  public List<PartitionId> existing() {
    return DataPartitions.existing(membership, firstPartitions);
  }

  /** Whether new queues and topics share few partitions. */
  public boolean packsQueues() {
    return FeatureLevel.MOVING_QUEUES.in(logic)
        && membership.settings().partitions() != PartitionChoice.FIXED;
  }

  /**
   * The partition whose leader runs the mappings and links of a queue. Their calls have limits for
   * each node, so they are spread even where the queues are packed. A move does not change it.
   */
  public PartitionId runnerOf(QueueDefinition queue) {
    return packsQueues()
        ? new PartitionId(1 + Math.floorMod(queue.queue().number(), firstPartitions))
        : queue.partition();
  }

  /** The highest number among the {@link #existing} partitions, which are created in order. */
  public int lastExisting() {
    List<PartitionId> existing = existing();
    return existing.isEmpty() ? 0 : existing.getLast().number();
  }

  /** The catalogue and all data partitions, those to be created too. */
  public List<PartitionId> partitions() {
    List<PartitionId> all = new ArrayList<>();
    for (int number = 0; number <= dataPartitions(); number++) {
      all.add(new PartitionId(number));
    }
    return all;
  }

  /**
   * The highest feature level that all nodes support, given the voters that no placement records.
   */
  public int supportedLogic(Set<PeerId> unrecorded) {
    Set<PeerId> voters = new TreeSet<>(unrecorded);
    membership.placements().forEach(placement -> voters.addAll(placement.replicas()));
    return FeatureGate.proposable(membership, voters);
  }

  /** If there are several zones, those that hold a majority of a replicated partition. */
  public Set<String> majorityZones() {
    Map<PeerId, String> zones = new HashMap<>();
    membership.nodes().stream()
        .filter(node -> !node.state().isGone())
        .forEach(node -> zones.put(node.peer(), node.zone()));
    Set<String> found = new TreeSet<>();
    for (Placement placement : membership.placements()) {
      List<String> held =
          placement.replicas().stream().map(zones::get).filter(Objects::nonNull).toList();
      int half = Math.max(1, placement.replicas().size() / 2);
      held.stream().filter(zone -> Collections.frequency(held, zone) > half).forEach(found::add);
    }
    return Set.copyOf(zones.values()).size() > 1 ? found : new TreeSet<>();
  }

  /**
   * The data partitions that have fewer replicas than the setting. A node that has always been
   * alone is not meant to be replicated, and has none.
   */
  public List<PartitionId> lackingReplicas() {
    return membership.placements().stream()
        .filter(each -> membership.nodes().size() > 1 && !each.partition().isCatalogue())
        .filter(each ->
            !each.isBeingCreated() && each.replicas().size() < membership.settings().replicas())
        .map(Placement::partition)
        .toList();
  }

  /** Whether the node is gone for good and holds nothing; not one that was never heard of. */
  public boolean hasLeft(PeerId peer) {
    NodeDefinition node = membership.node(peer);
    return node != null && node.state().isGone() && !membership.isPlaced(peer);
  }

  /** The node that has the name now; one that is gone only when no other has taken the name. */
  public Optional<NodeDefinition> named(String name) {
    NodeDefinition gone = null;
    for (NodeDefinition node : membership.nodes()) {
      if (node.name().equals(name)) {
        if (!node.state().isGone()) {
          return Optional.of(node);
        }
        gone = gone == null || gone.changedMillis() < node.changedMillis() ? node : gone;
      }
    }
    return Optional.ofNullable(gone);
  }

  /**
   * If the node of that name has lost an earlier disk, a partition that still lacks the replica.
   */
  public Optional<PartitionId> notRebuilt(PeerId disk, String name) {
    NodeDefinition self = membership.node(disk);
    if (self == null) {
      // Only a founder is called as its node. Another one does not know yet what it replaces.
      return disk.text().equals(name) ? Optional.empty() : Optional.of(PartitionId.CATALOGUE);
    }
    if (self.state() != NodeState.ACTIVE
        || membership.nodes().stream().filter(node -> node.name().equals(name)).count() < 2) {
      return Optional.empty();
    }
    int members =
        (int) membership.nodes().stream().filter(node -> node.state() == NodeState.ACTIVE).count();
    return partitions().stream()
        .map(membership::placement)
        .filter(each -> each.version() > 0 || each.partition().number() <= firstPartitions)
        .filter(each -> !each.holds(self.peer()))
        .filter(each ->
            each.replicas().stream().filter(peer -> !isGone(peer)).count()
                < PlacementLimits.DEFAULT.desired(
                    each.partition(), membership.settings().replicas(), members))
        .map(Placement::partition)
        .findFirst();
  }

  private boolean isGone(PeerId peer) {
    NodeDefinition node = membership.node(peer);
    return node != null && node.state().isGone();
  }
}
