package io.tern.node.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.CommandCodec;
import io.tern.node.raft.EncodedEntry;
import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.TestCluster;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import io.tern.state.PartitionId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Followers of the catalogue do not wait for a heartbeat to learn what is committed. */
class CatalogueCommitsTest {
  private static final int DAY_MILLIS = 86_400_000;

  @TempDir Path folder;

  @Test
  void followersApplyAnEntryThatNoOtherFollows() {
    try (TestCluster cluster =
        new TestCluster(folder, 3, CatalogueCommitsTest::withoutHeartbeats, MachineFactory::real)) {
      for (String id : List.of("n2", "n1", "n0")) {
        cluster.startFounding(id, PartitionId.CATALOGUE);
      }
      RaftNode leader = cluster.running("n0").raft();
      TestCluster.until(() -> leader.isLeaderReady(PartitionId.CATALOGUE));
      Entry entry = new Entry(new EntryTime(1, 1), List.of(new Command.Tick()));

      var _ =
          leader.submit(
              PartitionId.CATALOGUE, new EncodedEntry(entry, Bytes.of(CommandCodec.encode(entry))));

      TestCluster.until(
          () -> cluster.nodes().stream().allMatch(node -> node.appliedCommands.get() > 0));
      assertThat(cluster.nodes()).allSatisfy(node -> assertThat(node.appliedCommands).hasValue(1));
    }
  }

  /** The first node stands soon after its start, and nothing else is due today. */
  private static RaftSettings withoutHeartbeats(RaftSettings usual) {
    int firstMillis = usual.data().endsWith("n0") ? 500 : DAY_MILLIS;
    return new RaftSettings(
        usual.data(), DAY_MILLIS, DAY_MILLIS + 1, firstMillis, firstMillis + 1, 64 << 20, 600_000);
  }
}
