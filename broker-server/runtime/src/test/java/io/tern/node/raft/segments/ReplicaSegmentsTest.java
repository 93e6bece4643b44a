package io.tern.node.raft.segments;

import static io.tern.node.raft.TestNode.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.StreamQuota;
import io.tern.node.config.WallClock;
import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import io.tern.node.raft.checkpoints.PinnedCheckpoint;
import io.tern.node.raft.disk.SpaceReclaimer;
import io.tern.node.raft.log.LogRecovery;
import io.tern.node.raft.replica.Replica;
import io.tern.node.raft.workarounds.LogPreallocation;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.QueueId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Segment files under a real log: their space, their quota, and the log's preallocation. */
class ReplicaSegmentsTest {
  private static final int LARGE_BYTES = 300_000;

  @TempDir Path folder;
  private TestCluster cluster;
  private TestNode node;

  @BeforeEach
  void start() {
    MachineFactory machines = MachineFactory.withServices(List.of(OneFrameSegments.STORAGE));
    cluster = new TestCluster(folder, 1, UnaryOperator.identity(), machines).startAll();
    node = cluster.leader();
    submit(new Command.AdvanceLogic(FeatureLevel.newest()));
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(node.fatal).isEmpty();
  }

  private void submit(Command command) {
    node.submit(command).join();
  }

  @Test
  void anIdleReplicaFreesDeletedSegmentsOnceNoPinNeedsThem() throws Exception {
    SegmentQuota quota = new SegmentQuota(StreamQuota.parse("1000"), node.data, node.raft());
    SpaceReclaimer reclaimer =
        new SpaceReclaimer(node.settings, node.raft(), _ -> node.submit(new Command.Tick()));
    Path file = node.data.resolve("partitions/1/segments/1/all/1");
    submit(OneFrameSegments.append(1, 1_000));
    node.checkpoint();

    try (PinnedCheckpoint _ = node.raft().pinCheckpoint(PARTITION)) {
      submit(OneFrameSegments.DELETE_ALL);
      long deletedAt = node.applied();
      Replica replica = node.raft().replica(PARTITION);
      TestCluster.until(() -> {
        reclaimer.beginRound();
        return replica.shelf().previous().index() >= deletedAt;
      });
      replica.shelf().deleteUnusedSegments(replica.reader().segments());
      assertThat(file).exists();
      assertThat(quota.statuses()).singleElement().matches(ReplicaStatus::segmentsAreFull);
    }

    TestCluster.until(() -> {
      reclaimer.beginRound();
      return Files.notExists(file);
    });
    assertThat(quota.usedBytes()).isZero();
  }

  @Test
  void largeAppendsEndThePreallocationAndSmallEntriesBringItBack() throws IOException {
    SegmentMaintenance maintenance = new SegmentMaintenance(node.raft(), WallClock.system());
    submit(OneFrameSegments.append(0, LARGE_BYTES));
    maintenance.syncRound();
    for (int number = 1; number < 4; number++) {
      submit(OneFrameSegments.append(number, LARGE_BYTES));
    }
    // The first mebibyte was filled before, and has just been passed.
    assertThat(logBytes()).isLessThan(5L * LARGE_BYTES);

    maintenance.syncRound();
    submit(new Command.Tick());
    maintenance.syncRound();
    submit(OneFrameSegments.append(4, LARGE_BYTES));
    assertThat(logBytes()).isGreaterThan(2 * LogPreallocation.USUAL_BYTES);
  }

  @Test
  void largeMessagesEndThePreallocationToo() throws IOException {
    Command send =
        new Command.SendMessage(
            new QueueId(1), Command.QUEUE_DEFAULT, "", null, Bytes.of(new byte[LARGE_BYTES]));
    submit(send);
    new SegmentMaintenance(node.raft(), WallClock.system()).syncRound();
    for (int number = 1; number < 4; number++) {
      submit(send);
    }
    assertThat(logBytes()).isLessThan(5L * LARGE_BYTES);
  }

  private long logBytes() throws IOException {
    return Files.size(LogRecovery.segments(node.current()).getLast().path());
  }
}
