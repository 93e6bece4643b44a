package io.tern.node.raft.workarounds;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Followers replace a leader that has ended without waiting for the timer of Ratis. */
class ElectionTriggerTest {
  private static final int DAY_MILLIS = 86_400_000;

  @TempDir Path folder;

  /** Right after entries, so that the spare follower may lack the last ones. */
  @Test
  void aLeaderWhoseStreamsEndIsReplacedByOneThatHasEverything() throws Exception {
    try (TestCluster cluster =
        new TestCluster(folder, 3, ElectionTriggerTest::sleepy, MachineFactory::real)) {
      cluster.startAll().write(TestNode::installQueue);
      cluster.untilEqual();
      for (int entry = 0; entry < 50; entry++) {
        cluster.write(node -> node.send(new byte[100]));
      }
      TestNode lost = cluster.leader();
      long acknowledged = lost.appliedCommands.get();

      cluster.stop(lost);

      assertThat(cluster.leader().appliedCommands).hasValue(acknowledged);
    }
  }

  /** Ratis would have nobody but the first node stand today. */
  private static RaftSettings sleepy(RaftSettings usual) {
    return usual.data().endsWith("n0")
        ? usual
        : new RaftSettings(
            usual.data(), 400, DAY_MILLIS, DAY_MILLIS - 1, DAY_MILLIS, 64 << 20, 600_000);
  }
}
