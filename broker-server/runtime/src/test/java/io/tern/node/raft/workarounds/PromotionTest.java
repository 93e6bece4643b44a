package io.tern.node.raft.workarounds;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.Peer;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import io.tern.state.limits.ElectionLimits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A listener gets its vote without the deadlock that {@link RoleChanges} avoids. */
class PromotionTest {
  @TempDir Path folder;

  /** Ratis would replace the timer, and wait for its end under a lock that the timer may need. */
  @Test
  void aListenerKeepsItsElectionTimerWhenItIsPromoted() throws Exception {
    try (TestCluster cluster =
        new TestCluster(folder, 1, PromotionTest::patient, MachineFactory::real).startAll()) {
      cluster.write(TestNode::installQueue);
      Peer peer = TestCluster.peers("promoted", 1).getFirst();
      RaftNode joined = cluster.startNewcomer(peer).raft();
      joined.changes().make(TestNode.PARTITION, 1);
      cluster.setMembers(cluster.peers(), List.of(peer));
      TestCluster.until(() ->
          joined.status(TestNode.PARTITION).role() == ReplicaStatus.Role.LISTENER
              && timers(peer).size() == 1);
      cluster.write(leader -> leader.send(new byte[10]));
      cluster.untilEqual();
      List<Thread> before = timers(peer);

      cluster.setMembers(List.of(cluster.peers().getFirst(), peer), List.of());

      assertThat(joined.status(TestNode.PARTITION).role()).isEqualTo(ReplicaStatus.Role.FOLLOWER);
      assertThat(timers(peer)).isEqualTo(before);
    }
  }

  /** An election would replace the timer too. */
  private static RaftSettings patient(RaftSettings usual) {
    return new RaftSettings(
        usual.data(),
        500,
        1_000,
        usual.firstElectionMinMillis(),
        usual.firstElectionMaxMillis(),
        64 << 20,
        600_000,
        usual.host(),
        usual.data().endsWith("n0") ? 1_000 : ElectionLimits.MAX_TIMEOUT_MILLIS);
  }

  private static List<Thread> timers(Peer peer) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().matches(peer.id() + "@.*FollowerState"))
        .toList();
  }
}
