package io.tern.node.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.CommittedLog;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower returns to a partition that is being written to, on real Ratis and RocksDB. */
class LogRetentionTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void aFollowerThatMissedLittleGetsTheLogEvenFromANewLeader() throws Exception {
    try (TestCluster cluster = TestCluster.withSnapshotsEvery(folder, 3, 1L << 30).startAll()) {
      cluster.write(TestNode::installQueue);
      cluster.writeMegabytes(36);
      cluster.untilEqual();
      cluster.checkpointAll();
      TestNode first = cluster.leader();
      TestNode late = cluster.followers(first).getFirst();
      cluster.stop(late);
      for (int i = 0; i < 3; i++) {
        cluster.writeMegabytes(4);
        cluster.checkpointAll();
      }
      TestCluster.until(() -> {
        var _ = first.raft().handovers().transfer(TestNode.PARTITION, null);
        return cluster.leader() != first;
      });

      TestNode back = cluster.start(late.id);
      cluster.untilEqual();

      assertThat(back.opened).as("checkpoints opened, its own included").hasValue(1);
      for (TestNode node : cluster.followers(back)) {
        TestCluster.until(() -> node.firstLogged() > late.applied() + 1);
      }
    }
  }

  @Test
  void aReaderFindsTheEntriesThatItNeedsUntilItHasPassedThem() throws Exception {
    try (TestCluster cluster = TestCluster.withSnapshotsEvery(folder, 1, 1L << 30).startAll()) {
      cluster.write(TestNode::installQueue);
      TestNode node = cluster.leader();
      long first = node.applied() + 1;
      AtomicLong next = new AtomicLong(first);
      CommittedLog log = new CommittedLog(node.raft(), _ -> List.of(next.get()));
      for (int i = 0; i < 3; i++) {
        cluster.writeMegabytes(5);
        cluster.checkpointAll();
      }
      while (next.get() <= node.applied()) {
        next.addAndGet(
            log.read(TestNode.PARTITION, next.get(), node.applied())
                .orElseThrow()
                .getEntriesCount());
      }
      TestCluster.until(() -> node.firstLogged() > first);
      assertThat(log.read(TestNode.PARTITION, first, node.applied())).isEmpty();
    }
  }

  @Test
  void oneTransferIsEnoughThoughTheLeaderTakesCheckpointsMeanwhile() throws Exception {
    try (TestCluster cluster = TestCluster.withSnapshotsEvery(folder, 3, 1L << 30).startAll()) {
      cluster.write(TestNode::installQueue);
      cluster.untilEqual();
      cluster.checkpointAll();
      TestNode late = cluster.followers(cluster.leader()).getFirst();
      cluster.stop(late);
      cluster.purgeBeyond(late.applied());
      AtomicInteger transfers = new AtomicInteger();
      CompletableFuture<Void> written = new CompletableFuture<>();
      cluster.transfer =
          () -> {
            transfers.incrementAndGet();
            return written;
          };

      TestNode back = cluster.start(late.id);
      TestCluster.until(() -> transfers.get() == 1);
      for (int i = 0; i < 4; i++) {
        cluster.writeMegabytes(5);
        for (TestNode node : cluster.followers(back)) {
          node.checkpoint();
        }
      }
      written.complete(null);
      cluster.untilEqual();

      assertThat(transfers).hasValue(1);
      Path partition = back.settings.partitionFolder(TestNode.PARTITION.number());
      assertThat(partition.resolve("checkpoints").toFile().list()).hasSize(1);
      assertThat(partition.resolve("incoming")).doesNotExist();
      assertThat(cluster.nodes()).allSatisfy(node -> assertThat(node.fatal).isEmpty());
    }
  }
}
