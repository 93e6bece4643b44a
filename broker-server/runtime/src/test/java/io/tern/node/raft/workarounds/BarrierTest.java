package io.tern.node.raft.workarounds;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.WallClock;
import io.tern.node.partition.RetryingBarrier;
import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A barrier passes only if a majority confirms the leader after the call began. */
class BarrierTest {
  private static final int DAY_MILLIS = 86_400_000;
  private static final int CALLERS = 500;

  @TempDir Path folder;

  /** Ratis would go by its lease, and then by the answers that it got for the same commit index. */
  @Test
  void aLeaderThatNoMajorityAnswersPassesNoBarrierForItselfOrAFollower() throws Exception {
    try (TestCluster cluster =
        new TestCluster(folder, 4, BarrierTest::patient, MachineFactory::real)) {
      TestNode leader = elect(cluster);
      List<TestNode> followers = cluster.followers(leader);
      List<TestNode> minority = List.of(leader, followers.getFirst());
      TestCluster.until(() -> minority.stream().allMatch(node -> passes(node).join()));

      // A replica answers no heartbeat while its lock is held.
      synchronized (replica(followers.get(1))) {
        synchronized (replica(followers.get(2))) {
          assertThat(minority.stream().map(BarrierTest::passes).toList())
              .noneMatch(CompletableFuture::join);
          assertThat(leader.leads()).isTrue();
        }
      }

      TestCluster.until(() -> minority.stream().allMatch(node -> passes(node).join()));
    }
  }

  @Test
  void concurrentBarriersSeeEachAcknowledgedEntry() throws Exception {
    try (TestCluster cluster =
        new TestCluster(folder, 3, BarrierTest::patient, MachineFactory::real)) {
      TestNode leader = elect(cluster);
      List<TestNode> nodes = List.copyOf(cluster.nodes());
      List<CompletableFuture<Boolean>> seen = new ArrayList<>();
      for (int caller = 0; caller < CALLERS; caller++) {
        if (caller % 25 == 0) {
          leader.send(new byte[10]).join();
        }
        long acknowledged = leader.appliedCommands.get();
        TestNode node = nodes.get(caller % nodes.size());
        seen.add(
            new RetryingBarrier(() -> node.raft().barrier(TestNode.PARTITION), WallClock.system())
                .get()
                .thenApply(_ -> node.appliedCommands.get() >= acknowledged));
      }

      assertThat(seen).allMatch(CompletableFuture::join);
    }
  }

  private static CompletableFuture<Boolean> passes(TestNode node) {
    return node.raft().barrier(TestNode.PARTITION).handle((_, failure) -> failure == null);
  }

  private static RaftServer.Division replica(TestNode node) {
    return node.raft().division(TestNode.PARTITION).orElseThrow();
  }

  private static TestNode elect(TestCluster cluster) throws Exception {
    cluster.peers().reversed().forEach(peer -> cluster.start(peer.id()));
    cluster.write(TestNode::installQueue);
    cluster.untilEqual();
    return cluster.leader();
  }

  /** Only the first node stands for election, and it does not step down. */
  private static RaftSettings patient(RaftSettings usual) {
    int firstMillis = usual.data().endsWith("n0") ? 300 : DAY_MILLIS;
    return new RaftSettings(
        usual.data(), 500, DAY_MILLIS, firstMillis, 2 * firstMillis, 64 << 20, 600_000);
  }
}
