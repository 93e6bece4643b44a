package io.tern.node.raft.segments;

import static io.tern.node.raft.segments.SegmentService.FRAME_BYTES;
import static io.tern.node.raft.segments.SegmentService.append;
import static io.tern.node.raft.segments.SegmentService.file;
import static io.tern.node.raft.segments.SegmentService.flipByteOfFrame;
import static io.tern.node.raft.segments.SegmentService.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.disk.SegmentDamaged;
import io.tern.node.raft.Peer;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import io.tern.node.raft.recovery.PartitionMarks;
import io.tern.node.raft.recovery.PartitionMarks.Mark;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Running replicas get their segments back: by catching up, by healing and by repairs. */
class SegmentReplicasTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void aFollowerThatRestartsDuringItsCatchUpReceivesOnlyWhatItMissed() throws Exception {
    try (TestCluster cluster = SegmentService.start(folder, 3)) {
      TestNode away = stopAFollowerWithSegments(cluster);
      append(cluster, "open", 1);
      append(cluster, "recent", 3);
      append(cluster, "rest", 2);
      cluster.purgeBeyond(cluster.leader().applied());
      cluster.onTheWay =
          frames -> {
            if (frames.size() == 2 * FRAME_BYTES) {
              throw new IllegalStateException("the link broke");
            }
            return frames;
          };
      TestNode interrupted = cluster.start(away.id);
      TestCluster.until(() -> file(away, "recent").toFile().length() == 3 * FRAME_BYTES);
      cluster.stop(interrupted);
      cluster.onTheWay =
          frames -> {
            throw new IllegalStateException("the link is still down");
          };
      TestNode back = cluster.start(away.id);
      back.raft().replica(TestNode.PARTITION).shelf().deleteUnusedSegments(store(back));
      cluster.segmentBytes.set(0);
      cluster.onTheWay = frames -> frames;
      append(cluster, "open", 1);

      assertAllEqual(cluster);
      // A start cuts the open segment back to the replica's own checkpoint.
      assertThat(cluster.segmentBytes.get()).isEqualTo(3L * FRAME_BYTES);
    }
  }

  @Test
  void healingNeitherReadsNorFetchesNorCopiesTheSegmentsThatItHas() throws Exception {
    try (TestCluster cluster = SegmentService.start(folder, 3)) {
      TestNode away = stopAFollowerWithSegments(cluster);
      append(cluster, "open", 1);
      Path partition = away.data.resolve("partitions/1");
      new PartitionMarks(partition).set(Mark.HEALING, "");
      flipByteOfFrame(file(away, "closed"), 2);

      TestNode healed = cluster.start(away.id);
      TestCluster.until(() -> !healed.raft().isHealing(TestNode.PARTITION));

      assertThat(cluster.segmentBytes.get()).isEqualTo(FRAME_BYTES);
      try (Stream<Path> files = Files.walk(partition)) {
        assertThat(files.filter(each -> each.endsWith("closed"))).hasSize(1);
      }
      assertThat(store(healed).verify("1/closed", _ -> {})).as("as the scrub does").isPresent();
      assertAllEqual(cluster);
    }
  }

  @Test
  void segmentsAreRepairedFromWhoeverHasThePlaceAndANewMemberGetsThemAll() throws Exception {
    try (TestCluster cluster = SegmentService.start(folder, 3)) {
      append(cluster, "open", 6);
      append(cluster, "lost", 2);
      cluster.untilEqual();
      TestNode leader = cluster.leader();
      List<TestNode> followers = cluster.followers(leader);
      flipByteOfFrame(file(leader, "open"), 1);
      flipByteOfFrame(file(leader, "open"), 4);
      flipByteOfFrame(file(followers.getFirst(), "open"), 1);
      flipByteOfFrame(file(followers.getLast(), "open"), 4);
      Files.delete(file(leader, "lost"));
      for (String path : List.of("1/open", "1/lost")) {
        assertThatThrownBy(() -> store(leader).frames(path, FRAME_BYTES, 1))
            .isInstanceOf(SegmentDamaged.class);
      }
      append(cluster, "open", 1);
      TestCluster.until(() -> store(leader).damaged().isEmpty());
      append(cluster, "lost", 1);
      followers.forEach(each -> store(each).verify("1/open", _ -> {}));
      assertAllEqual(cluster);
      assertThat(cluster.nodes()).allSatisfy(node -> assertThat(node.opened).hasValue(1));

      List<Peer> members = new ArrayList<>(cluster.peers());
      members.addAll(TestCluster.peers("new", 1));
      cluster.startNewcomer(members.getLast()).raft().changes().make(TestNode.PARTITION, 0);
      cluster.setMembers(members, List.of());
      assertAllEqual(cluster);
    }
  }

  /** Ratis gives a new member up after three election timeouts without a sign of life. */
  @Test
  @Tag("cluster")
  void aNewMemberIsWaitedForHoweverLongItsSegmentsTake() throws Exception {
    try (TestCluster cluster = SegmentService.start(folder, 3)) {
      append(cluster, "open", 1);
      TestNode leader = cluster.leader();
      List<Peer> members = new ArrayList<>(cluster.peers());
      members.addAll(TestCluster.peers("new", 1));
      cluster.startNewcomer(members.getLast()).raft().changes().make(TestNode.PARTITION, 0);
      CompletableFuture<Void> slowLink = new CompletableFuture<>();
      cluster.onTheWay = frames -> slowLink.thenApply(_ -> frames).join();

      CompletableFuture<Void> added =
          leader.raft().changes().setMembers(TestNode.PARTITION, members, List.of());
      await()
          .during(Duration.ofSeconds(15))
          .atMost(Duration.ofMinutes(1))
          .until(() -> !added.isDone());
      append(cluster, "open", 1);
      slowLink.complete(null);

      added.get(1, TimeUnit.MINUTES);
      assertAllEqual(cluster);
    }
  }

  @Test
  void aNodeAloneFailsOnlyTheReadsOfTheDamagedPlace() throws Exception {
    try (TestCluster cluster = SegmentService.start(folder, 1)) {
      append(cluster, "open", 2);
      TestNode node = cluster.leader();
      flipByteOfFrame(file(node, "open"), 0);
      assertThatThrownBy(() -> store(node).frames("1/open", 0, 1))
          .isInstanceOf(SegmentDamaged.class);
      append(cluster, "open", 1);
      assertThat(store(node).frames("1/open", FRAME_BYTES, 2 * FRAME_BYTES).orElseThrow().size())
          .isEqualTo(2 * FRAME_BYTES);

      flipByteOfFrame(file(node, "open"), 0);

      // An operator has put the right bytes back, and the repair notices it.
      TestCluster.until(() -> store(node).damaged().isEmpty());
      assertThat(node.fatal).isEmpty();
    }
  }

  private static TestNode stopAFollowerWithSegments(TestCluster cluster) throws Exception {
    append(cluster, "closed", 4);
    append(cluster, "open", 2);
    cluster.untilEqual();
    cluster.checkpointAll();
    TestNode follower = cluster.followers(cluster.leader()).getFirst();
    cluster.stop(follower);
    return follower;
  }

  private static void assertAllEqual(TestCluster cluster) {
    cluster.untilEqual();
    TestCluster.until(
        () -> cluster.nodes().stream().allMatch(node -> store(node).damaged().isEmpty()));
    for (TestNode node : cluster.nodes()) {
      SegmentService.assertCopied(cluster.leader(), node.data.resolve("partitions/1/segments"));
      assertThat(node.fatal).isEmpty();
    }
  }
}
