package io.tern.node.raft;

import static io.tern.node.raft.TestNode.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.tern.node.raft.log.GroupFile;
import io.tern.node.raft.log.VoteFile;
import io.tern.node.raft.recovery.PartitionHealing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A replica is healed although its partition got other members, before or meanwhile. */
@Timeout(180)
class HealingMembersTest {
  private static final String SICK = "n2";

  @TempDir Path folder;

  @Test
  void a_lost_vote_is_healed_when_all_known_members_are_gone() throws Exception {
    try (TestCluster cluster = withoutTheSick()) {
      List<Peer> members = new ArrayList<>(cluster.peers());
      for (Peer newcomer : TestCluster.peers("m", 2)) {
        members.add(newcomer);
        GroupChangesTest.add(cluster, cluster.startNewcomer(newcomer), members);
        GroupChangesTest.remove(cluster, members.removeFirst().id(), members);
      }
      Files.writeString(vote().path(), "rotten");

      TestNode sick = cluster.start(SICK);
      TestCluster.until(() -> !sick.raft().isHealing(PARTITION));
      cluster.stop(cluster.running("m0"));
      cluster.write(leader -> leader.send(new byte[10]));
      cluster.untilEqual();
      assertThat(sick.raft().changes().voters(PARTITION)).containsExactly("m0", "m1", SICK);
    }
  }

  @Test
  void members_and_term_are_not_older_than_the_checkpoint() throws Exception {
    try (TestCluster cluster = withoutTheSick();
        TestNode sick = cluster.node(SICK)) {
      long before = vote().term().orElseThrow();
      cluster.beforeFetch = () -> assertDoesNotThrow(() -> changeMembersAndLeader(cluster));

      new PartitionHealing(
              PARTITION, sick.settings, SICK, List.of(), sick.ports, new CountDownLatch(1))
          .heal("a rotten log");

      assertThat(new GroupFile(sick.settings, PARTITION).peers().orElseThrow()).contains("m0");
      assertThat(vote().term().orElseThrow()).isGreaterThan(before);
      assertThat(vote().path()).content().contains("votedFor=" + SICK);
    }
  }

  private static void changeMembersAndLeader(TestCluster cluster) throws Exception {
    cluster.beforeFetch = () -> {};
    List<Peer> members = new ArrayList<>(cluster.peers());
    members.addAll(TestCluster.peers("m", 1));
    GroupChangesTest.add(cluster, cluster.startNewcomer(members.getLast()), members);
    TestNode former = cluster.leader();
    cluster.stop(former);
    cluster.start(former.id);
    cluster.write(leader -> leader.send(new byte[10]));
    cluster.untilEqual();
    for (TestNode node : cluster.nodes()) {
      node.raft().takeCheckpoint(PARTITION).get();
    }
  }

  private TestCluster withoutTheSick() throws Exception {
    TestCluster cluster = TestCluster.of(folder, 3).startAll();
    cluster.write(TestNode::installQueue);
    cluster.untilEqual();
    cluster.stop(cluster.running(SICK));
    return cluster;
  }

  private VoteFile vote() {
    return new VoteFile(TestNode.current(folder.resolve(SICK)));
  }
}
