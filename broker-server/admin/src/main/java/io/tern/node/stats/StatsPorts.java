package io.tern.node.stats;

import io.tern.node.api.QueueDirectory;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.cluster.ClusterReport;
import io.tern.node.cluster.NodeReachability;
import io.tern.node.config.WallClock;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.peers.PeerClient;
import io.tern.node.queues.QueueRouter;
import io.tern.node.service.ResourceType;
import io.tern.state.catalogue.PeerId;
import java.util.List;

/**
 * What {@link StatsApi} needs of its node.
 *
 * @param here what this node has read itself
 */
public record StatsPorts(
    PeerId self,
    StatsService here,
    StatsBudget room,
    PeerClient peers,
    NodeReachability reach,
    ClusterReport cluster,
    QueueDirectory directory,
    PartitionRouter router,
    QueueRouter queues,
    RequestAuthorizer authorizer,
    List<ResourceType<?>> types,
    WallClock clock) {}
