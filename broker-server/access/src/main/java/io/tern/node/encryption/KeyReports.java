package io.tern.node.encryption;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.KnownCluster;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.TopicDefinitionCommand.RemoveResource;
import io.tern.state.catalogue.NodeDefinition;
import io.tern.state.catalogue.NodeState;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.Placement;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.AccessLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the nodes have told the catalogue of their keys, each in a resource of its own. {@link
 * KeyringUpdater} takes no step that one of them could not follow.
 */
final class KeyReports {
  private static final String MASTER_KEY = "masterKey";
  private static final String ALL_KEYS = "allMasterKeys";
  private static final String VERSION = "version";
  private static final String ERROR = "error";
  private static final String NEEDS_REWRAP = "needsRewrap";

  /**
   * Of one node.
   *
   * @param masterKey the name of its first; empty for none
   * @param allKeys the names of all that it has; empty if it does not say
   * @param version of the keyring on its disk; 0 for none
   * @param error of its last {@link KeyCheck}
   * @param needsRewrap of the same
   */
  record Report(
      String node,
      String masterKey,
      List<String> allKeys,
      long version,
      String error,
      boolean needsRewrap) {}

  private final CatalogueMirror mirror;

  KeyReports(CatalogueMirror mirror) {
    this.mirror = mirror;
  }

  /** Whether all nodes are known, which after a restore they are not. */
  boolean arePossible() {
    KnownCluster cluster = mirror.cluster();
    Placement catalogue = cluster.membership().placement(PartitionId.CATALOGUE);
    return catalogue.version() > 0
        && catalogue.replicas().stream().allMatch(peer -> cluster.membership().node(peer) != null);
  }

  /** Of every node that may serve or lead. */
  List<Report> all() {
    KnownCluster cluster = mirror.cluster();
    return cluster.membership().nodes().stream()
        .filter(node -> node.state() != NodeState.LOST && !cluster.hasLeft(node.peer()))
        .map(this::of)
        .toList();
  }

  private Report of(NodeDefinition node) {
    Map<String, String> said =
        mirror
            .resource(key(node.peer()))
            .map(ResourceDefinition::attributes)
            .orElseGet(TreeMap::new);
    return new Report(
        node.name(),
        said.getOrDefault(MASTER_KEY, ""),
        said.getOrDefault(ALL_KEYS, "").lines().toList(),
        Long.parseLong(said.getOrDefault(VERSION, "0")),
        said.getOrDefault(ERROR, ""),
        said.containsKey(NEEDS_REWRAP));
  }

  /** What makes a node's report true; empty when it is. Without a master key it has none. */
  Optional<Command> correction(
      PeerId peer,
      String masterKey,
      List<String> allKeys,
      long version,
      String error,
      boolean needsRewrap) {
    Optional<ResourceDefinition> known = mirror.resource(key(peer));
    if (masterKey.isEmpty() || mirror.cluster().hasLeft(peer)) {
      return known.map(report -> new RemoveResource(report.key()));
    }
    SortedMap<String, String> said =
        new TreeMap<>(Map.of(MASTER_KEY, masterKey, VERSION, Long.toString(version)));
    if (FeatureLevel.SAFE_DEFAULTS.in(mirror.cluster().logic())
        && allKeys.size() <= AccessLimits.EARLIER_MASTER_KEYS) {
      said.put(ALL_KEYS, String.join("\n", allKeys));
    }
    if (!error.isEmpty()) {
      said.put(ERROR, error);
    }
    if (needsRewrap) {
      said.put(NEEDS_REWRAP, "true");
    }
    return known.isPresent() && known.get().attributes().equals(said)
        ? Optional.empty()
        : Optional.of(
            new PutResource(key(peer), known.map(ResourceDefinition::revision).orElse(0L), said));
  }

  /** What removes the reports of nodes that have left. */
  Stream<Command> removals() {
    KnownCluster cluster = mirror.cluster();
    return mirror
        .resources()
        .all(ResourceKind.CLUSTER_KEY)
        .map(ResourceDefinition::key)
        .filter(key -> cluster.hasLeft(new PeerId(key.name())))
        .map(RemoveResource::new);
  }

  private static ResourceKey key(PeerId peer) {
    return new ResourceKey(ResourceKind.CLUSTER_KEY, "", "", peer.text());
  }
}
