package io.tern.node.figures;

import io.tern.node.api.QueueDirectory;
import io.tern.node.api.RequestGate;
import io.tern.node.cluster.ClusterReport;
import io.tern.node.cluster.NodeReach;
import io.tern.node.config.WallClock;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.peers.PeerClient;
import io.tern.node.queues.QueueRouter;
import io.tern.state.catalogue.PeerId;

/**
 * What {@link FiguresApi} needs of its node.
 *
 * @param here what this node has read itself
 */
public record FigurePorts(
    PeerId self,
    ReadingService here,
    FigureRoom room,
    PeerClient peers,
    NodeReach reach,
    ClusterReport cluster,
    QueueDirectory directory,
    PartitionRouter router,
    QueueRouter queues,
    RequestGate gate,
    WallClock clock) {}
