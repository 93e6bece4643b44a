package io.tern.node.raft;

import static io.tern.node.raft.TestNode.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.cluster.CatalogueListeners;
import io.tern.node.cluster.NodeStatus;
import io.tern.node.cluster.PeerOrders;
import io.tern.node.cluster.RemoteReplicas;
import io.tern.node.cluster.ReplicaOrders;
import io.tern.node.config.WallClock;
import io.tern.node.peers.PeerClient;
import io.tern.state.catalogue.PeerId;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The controller removes no member unless the remaining ones can elect a leader. */
class MemberRemovalTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void noMemberIsRemovedWhileOneThatStaysIsSilent() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3).startAll()) {
      TestNode leader = cluster.leader();
      List<TestNode> others = cluster.followers(leader);

      assertRefused(leader, others.getLast(), List.of(leader, others.getFirst()));
      assertThat(leader.raft().changes().voters(PARTITION)).hasSize(3);
    }
  }

  @Test
  void aReplicaWithAnEmptyLogDoesNotCountTowardsTheMajority() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 1).startAll()) {
      TestNode empty = cluster.startNewcomer(TestCluster.peers("m", 1).getFirst());
      empty.raft().changes().make(PARTITION, 1);

      assertRefused(empty, cluster.leader(), List.of(empty));
    }
  }

  /** Only the first node answers the controller; replication goes on among all. */
  private static void assertRefused(TestNode answering, TestNode removed, List<TestNode> staying) {
    try (PeerClient nobody = new PeerClient(WallClock.system())) {
      RaftNode raft = answering.raft();
      ReplicaOrders here =
          new ReplicaOrders(
              answering.id,
              raft,
              () -> new NodeStatus(raft.statuses(), null),
              Runnable::run,
              raft.handovers()::transfer);
      RemoteReplicas work =
          new RemoteReplicas(
              new PeerOrders(answering.id, here, nobody),
              new CatalogueMirror(_ -> number -> new UUID(0, number))::cluster,
              () -> new CatalogueListeners.Group(List.of(), List.of()));
      List<PeerId> voters = staying.stream().map(node -> new PeerId(node.id)).toList();

      assertThatThrownBy(() -> work.remove(PARTITION, new PeerId(removed.id), voters).join())
          .hasMessageContaining("A majority of the remaining replicas");
    }
  }
}
