package io.tern.node.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import io.tern.node.raft.log.LogRecovery;
import io.tern.state.Command;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an idle replica frees, under a real log. */
class SpaceReclaimerTest {
  @TempDir Path folder;

  /** The backlog fits a memtable, so neither a table file nor a checkpoint ever holds it. */
  @Test
  void aPurgedBacklogThatOnlyTheLogHoldsIsFreed() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 1).startAll()) {
      cluster.write(TestNode::installQueue);
      cluster.writeMegabytes(22);
      cluster.write(leader -> leader.submit(new Command.PurgeQueue(TestNode.QUEUE, 0)));
      TestNode node = cluster.leader();
      assertThat(LogRecovery.segments(node.current())).hasSizeGreaterThan(5);
      SpaceReclaimer reclaimer =
          new SpaceReclaimer(node.settings, node.raft(), _ -> node.submit(new Command.Tick()));

      TestCluster.until(() -> {
        reclaimer.beginRound();
        return LogRecovery.segments(node.current()).size() == 1;
      });
    }
  }
}
