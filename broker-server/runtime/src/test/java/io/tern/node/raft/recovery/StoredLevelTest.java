package io.tern.node.raft.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.CommandCodec;
import io.tern.node.raft.EncodedEntry;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import io.tern.node.raft.log.LogRecovery;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.MembershipCommand;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.NodeAddresses;
import io.tern.state.catalogue.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files of a stopped node tell whether its cluster has a level that is served. */
class StoredLevelTest {
  private static final int OLD = FeatureLevel.OLDEST_SERVED - 1;

  @TempDir Path folder;

  @Test
  void anEmptyFolderHasNoOldData() throws IOException {
    assertThat(StoredLevel.isBelowServed(RaftSettings.clustered(folder))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void theLevelIsFoundInTheCheckpointOrOnlyInTheLog(boolean isOld, boolean hasCheckpoint)
      throws IOException {
    RaftSettings settings = stoppedAt(isOld ? OLD : FeatureLevel.OLDEST_SERVED, hasCheckpoint);

    assertThat(StoredLevel.isBelowServed(settings)).isEqualTo(isOld);
  }

  @Test
  void aDamagedLogIsNotTakenForOldData() throws IOException {
    RaftSettings settings = stoppedAt(FeatureLevel.OLDEST_SERVED, false);
    Path file = LogRecovery.segments(settings.logFolder(PartitionId.CATALOGUE)).getFirst().path();
    byte[] bytes = Files.readAllBytes(file);
    bytes[new String(bytes, ISO_8859_1).indexOf("the-zone")] ^= 1;
    Files.write(file, bytes);

    assertThat(StoredLevel.isBelowServed(settings)).isFalse();
  }

  @Test
  void aDamagedCheckpointIsNotTakenForOldData() throws IOException {
    RaftSettings settings = stoppedAt(OLD, true);
    try (Stream<Path> files = Files.walk(settings.partitionFolder(0).resolve("checkpoints"))) {
      Files.delete(
          files.filter(file -> file.toString().endsWith(".sst")).findFirst().orElseThrow());
    }

    assertThat(StoredLevel.isBelowServed(settings)).isFalse();
  }

  private RaftSettings stoppedAt(int level, boolean hasCheckpoint) {
    try (TestCluster cluster = TestCluster.of(folder, 1)) {
      cluster.startFounding("n0", PartitionId.CATALOGUE);
      TestNode node = cluster.running("n0");
      RaftNode raft = node.raft();
      TestCluster.until(() -> raft.isLeaderReady(PartitionId.CATALOGUE));
      NodeAddresses addresses = new NodeAddresses("n0:1", "n0:2", "");
      for (Command command :
          List.of(
              new Command.Tick(),
              new MembershipCommand.RegisterNode(
                  new PeerId("n0"), "n0", "the-zone", addresses, level),
              new Command.AdvanceLogic(level))) {
        Entry entry = new Entry(new EntryTime(1, 1), List.of(command));
        var _ =
            raft.submit(
                    PartitionId.CATALOGUE,
                    new EncodedEntry(entry, Bytes.of(CommandCodec.encode(entry))))
                .join();
      }
      if (hasCheckpoint) {
        raft.takeCheckpoint(PartitionId.CATALOGUE).join();
      }
      return node.settings;
    }
  }
}
