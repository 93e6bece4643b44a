package io.tern.node.cluster;

import io.tern.node.catalogue.KnownCluster;
import io.tern.node.partition.CommandSender;
import io.tern.proto.cluster.AddNodeRequest;
import io.tern.proto.cluster.AddNodeResult;
import io.tern.proto.cluster.AddPartitionsRequest;
import io.tern.proto.cluster.AddPartitionsResult;
import io.tern.proto.cluster.ChangeSettingsRequest;
import io.tern.proto.cluster.ChangeSettingsResult;
import io.tern.proto.cluster.FinalizeUpgradeResult;
import io.tern.proto.cluster.RemoveNodeRequest;
import io.tern.proto.cluster.RemoveNodeResult;
import io.tern.protocols.TernException;
import io.tern.state.Command;
import io.tern.state.MembershipCommand.AddPartitions;
import io.tern.state.MembershipCommand.ChangeSettings;
import io.tern.state.MembershipCommand.SetNodeState;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.ClusterSettings;
import io.tern.state.catalogue.NodeDefinition;
import io.tern.state.catalogue.NodeState;
import io.tern.state.catalogue.PartitionChoice;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * What an operator changes about the cluster. Each request becomes one command for the catalogue;
 * the controller then does what follows from it. Called by the gRPC API of any node.
 */
public final class ClusterOperations {
  private final CommandSender sender;
  private final Supplier<KnownCluster> cluster;
  private final Supplier<CompletableFuture<Void>> caughtUp;
  private final BackupRecord backups;
  private final RoomCheck room;

  /**
   * @param caughtUp ends when this node knows all that the catalogue took before the call
   */
  public ClusterOperations(
      CommandSender sender,
      Supplier<KnownCluster> cluster,
      Supplier<CompletableFuture<Void>> caughtUp,
      ReplicaWork work,
      BackupRecord backups) {
    this.room = new RoomCheck(cluster, work);
    this.sender = sender;
    this.cluster = cluster;
    this.caughtUp = caughtUp;
    this.backups = backups;
  }

  public BackupRecord backups() {
    return backups;
  }

  public CompletableFuture<RemoveNodeResult> removeNode(RemoveNodeRequest request) {
    NodeState state = request.getForNow() ? NodeState.DRAINING : NodeState.REMOVED;
    return set(request.getNodeId(), state, request.getForce())
        .thenApply(_ -> RemoveNodeResult.getDefaultInstance());
  }

  public CompletableFuture<AddNodeResult> addNode(AddNodeRequest request) {
    return set(request.getNodeId(), NodeState.ACTIVE, false)
        .thenApply(_ -> AddNodeResult.getDefaultInstance());
  }

  private CompletableFuture<Void> set(String name, NodeState state, boolean force) {
    return caughtUp
        .get()
        .thenCompose(_ -> {
          NodeDefinition node =
              cluster
                  .get()
                  .named(name)
                  .orElseThrow(() ->
                      refused(
                          "No node is called \""
                              + name
                              + "\". A node joins when it is started with the address of another."));
          if (node.state() == state) {
            return CompletableFuture.completedFuture(null);
          }
          if (node.state().isGone()) {
            throw refused(
                "The node \""
                    + name
                    + "\" was removed permanently. It can join again with an empty data directory.");
          }
          return state.isGone()
              ? room.forRemoval(node, force)
                  .thenCompose(staying -> ask(new SetNodeState(node.peer(), state, staying)))
              : ask(new SetNodeState(node.peer(), state));
        });
  }

  public CompletableFuture<AddPartitionsResult> addPartitions(AddPartitionsRequest request) {
    return caughtUp
        .get()
        .thenCompose(_ -> room.forPartitions(request.getTotal()))
        .thenCompose(_ -> ask(new AddPartitions(request.getTotal())))
        .thenApply(_ -> AddPartitionsResult.getDefaultInstance());
  }

  public CompletableFuture<ChangeSettingsResult> changeSettings(ChangeSettingsRequest request) {
    return caughtUp
        .get()
        .thenCompose(_ -> {
          ClusterSettings now = cluster.get().membership().settings();
          ClusterSettings next =
              new ClusterSettings(
                  request.hasReplicas() ? request.getReplicas() : now.replicas(),
                  request.hasLeaderZone() ? request.getLeaderZone() : now.leaderZone());
          requireZone(next.leaderZone());
          return ask(new ChangeSettings(next))
              .thenApply(_ ->
                  ChangeSettingsResult.newBuilder()
                      .setSettings(settings(cluster.get().membership().settings()))
                      .build());
        });
  }

  /** Raises the catalogue's level; the data partitions then follow. */
  public CompletableFuture<FinalizeUpgradeResult> finalizeUpgrade() {
    return caughtUp
        .get()
        .thenCompose(_ -> {
          KnownCluster known = cluster.get();
          requireUpgraded(known);
          int level = Math.max(known.logic(), known.supportedLogic(Set.of()));
          FinalizeUpgradeResult result =
              FinalizeUpgradeResult.newBuilder()
                  .setPreviousLogic(known.logic())
                  .setLogic(level)
                  .build();
          return level == known.logic()
              ? CompletableFuture.completedFuture(result)
              : ask(new Command.AdvanceLogic(level)).thenApply(_ -> result);
        });
  }

  private static void requireUpgraded(KnownCluster known) {
    if (!FirstMembers.areRecorded(known)) {
      throw new TernException(ErrorCode.SERVICE_UNAVAILABLE, "The cluster is still forming.");
    }
    List<NodeDefinition> nodes =
        known.membership().nodes().stream()
            .filter(node -> node.state() != NodeState.LOST && !known.hasLeft(node.peer()))
            .toList();
    int newest = nodes.stream().mapToInt(NodeDefinition::knownLogic).max().orElse(0);
    List<String> older =
        nodes.stream()
            .filter(node -> node.knownLogic() < newest)
            .map(NodeDefinition::name)
            .toList();
    if (!older.isEmpty()) {
      throw refused(
          "These nodes do not support feature level %d yet: %s. Upgrade or remove them first."
              .formatted(newest, String.join(", ", older)));
    }
  }

  /** A zone without nodes would silently mean anywhere. */
  private void requireZone(String zone) {
    boolean known =
        zone.isEmpty()
            || cluster.get().membership().nodes().stream()
                .anyMatch(node -> !node.state().isGone() && node.zone().equals(zone));
    if (!known) {
      throw refused("No node is in the zone \"" + zone + "\".");
    }
  }

  /** The settings as the API tells them. */
  public static io.tern.proto.cluster.ClusterSettings settings(ClusterSettings settings) {
    return io.tern.proto.cluster.ClusterSettings.newBuilder()
        .setReplicas(settings.replicas())
        .setLeaderZone(settings.leaderZone())
        .setAutomaticPartitions(settings.partitions() == PartitionChoice.AUTOMATIC)
        .build();
  }

  /** Ends when this node knows the change too, so that the next description shows it. */
  private CompletableFuture<Void> ask(Command command) {
    return sender
        .send(PartitionId.CATALOGUE, command)
        .thenCompose(reply -> {
          if (reply instanceof Reply.Rejected rejected) {
            throw new TernException(rejected.code(), rejected.detail());
          }
          return caughtUp.get();
        });
  }

  private static TernException refused(String why) {
    return new TernException(ErrorCode.INVALID_PARAMETER_VALUE, why);
  }
}
