package io.tern.node;

import io.grpc.Server;
import io.tern.node.cluster.DepartureService;
import io.tern.node.cluster.PeerService;
import io.tern.node.config.TernConfig;
import io.tern.node.health.Watchdog;
import io.tern.node.partition.CheckpointPreparer;
import io.tern.node.partition.CheckpointSender;
import io.tern.node.partition.LeaderComponents;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.peers.PeerServers;
import io.tern.node.raft.RaftNode;
import java.io.IOException;

/** The port on which a {@link TernNode} answers other nodes. */
final class NodePeerPort {
  private final TernConfig config;
  private final Server server;

  NodePeerPort(
      TernConfig config,
      RaftNode raft,
      PartitionRouter router,
      LeaderComponents components,
      NodeThreads threads,
      NodeMembers members,
      NodeStats readings,
      Departure departure,
      Watchdog watchdog) {
    this.config = config;
    this.server =
        PeerServers.of(
            config,
            members.gate(),
            new PeerService(
                router,
                components.calls(),
                new CheckpointSender(raft::pinCheckpoint, raft::reader, threads.checkpointSends()),
                new CheckpointPreparer(router, raft),
                members.orders()),
            members.admission(),
            readings.service(),
            watchdog,
            new DepartureService(departure));
  }

  /** In test mode the port stays closed, so that no other node can join. */
  void open() throws IOException {
    if (!config.testMode()) {
      server.start();
    }
  }

  void close() {
    server.shutdownNow();
  }
}
