package io.tern.node.raft;

import static io.tern.node.raft.TestCluster.until;
import static io.tern.node.raft.TestNode.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.PartitionId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas are added to and removed from a partition while its nodes run and write. */
@Execution(ExecutionMode.CONCURRENT)
class GroupChangesTest {
  private static final PartitionId NEXT = new PartitionId(2);

  @TempDir Path folder;

  @Test
  void a_partition_moves_to_other_nodes_one_by_one() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3).startAll()) {
      cluster.write(TestNode::installQueue);
      List<Peer> members = new ArrayList<>(cluster.peers());
      for (Peer newcomer : TestCluster.peers("m", 3)) {
        TestNode node = cluster.startNewcomer(newcomer);
        members.add(newcomer);
        add(cluster, node, members);
        Peer leaving = members.removeFirst();
        remove(cluster, leaving.id(), members);
        cluster.write(leader -> leader.send(new byte[1_000]));
      }
      cluster.untilEqual();
      assertThat(cluster.leader().raft().changes().voters(PARTITION))
          .containsExactly("m0", "m1", "m2");
      assertThat(cluster.nodes()).allSatisfy(node -> assertThat(node.fatal).isEmpty());
    }
  }

  @Test
  @Tag("cluster")
  void a_replica_that_was_added_comes_back_after_a_restart() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3).startAll()) {
      cluster.write(TestNode::installQueue);
      Peer newcomer = TestCluster.peers("m", 1).getFirst();
      TestNode added = cluster.startNewcomer(newcomer);
      List<Peer> members = new ArrayList<>(cluster.peers());
      members.add(newcomer);
      add(cluster, added, members);
      cluster.stop(added);
      cluster.write(leader -> leader.send(new byte[1_000]));
      TestNode again = cluster.startNewcomer(newcomer);
      cluster.untilEqual();
      assertThat(again.raft().changes().voters(PARTITION)).hasSize(4);
      assertThat(again.fatal).isEmpty();
    }
  }

  /** Ratis notes members when somebody leads; before that, one after another loses its power. */
  @Test
  void a_new_partition_remembers_its_members_before_anybody_leads_it() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3).startAll()) {
      List<Peer> members = TestCluster.peers("m", 3);
      for (Peer member : members) {
        TestNode node = cluster.startNewcomer(member);
        node.raft().changes().found(NEXT, members);
        cluster.stop(node);
      }
      for (Peer member : members) {
        TestNode node = cluster.startNewcomer(member);
        node.raft().changes().found(NEXT, members);
      }
      until(() -> cluster.nodes().stream().anyMatch(node -> node.raft().isLeaderReady(NEXT)));
      assertThat(cluster.running("m0").raft().changes().voters(NEXT))
          .containsExactly("m0", "m1", "m2");
    }
  }

  @Test
  void a_replica_that_was_removed_stays_away_after_a_restart() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3).startAll()) {
      cluster.write(TestNode::installQueue);
      List<Peer> members = new ArrayList<>(cluster.peers());
      Peer leaving = members.removeFirst();
      remove(cluster, leaving.id(), members);
      TestNode again = cluster.startNewcomer(leaving);
      cluster.write(leader -> leader.send(new byte[1_000]));
      assertThat(again.raft().partitions()).isEmpty();
      assertThat(again.fatal).isEmpty();
    }
  }

  /** Ratis would replace its state with the checkpoint, and fail at the next entry. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplicaIsAddedAgainWithALogBeyondTheLeadersCheckpoint(boolean purged) throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3).startAll()) {
      cluster.write(TestNode::installQueue);
      TestNode leader = cluster.leader();
      TestNode away = cluster.followers(leader).getFirst();
      leader.checkpoint();
      while (purged && leader.firstLogged() <= 0) {
        cluster.writeMegabytes(4);
        cluster.untilEqual();
        leader.checkpoint();
      }
      cluster.write(next -> next.send(new byte[1_000]));
      cluster.untilEqual();
      cluster.stop(away);
      cluster.setMembers(
          cluster.peers().stream().filter(peer -> !peer.id().equals(away.id)).toList(), List.of());

      AtomicBoolean fetched = new AtomicBoolean();
      cluster.beforeFetch = () -> fetched.set(true);
      var _ = cluster.leader().raft().changes().setMembers(PARTITION, cluster.peers(), List.of());
      TestNode back = cluster.start(away.id);
      until(() ->
          cluster
              .leader()
              .raft()
              .changes()
              .setMembers(PARTITION, cluster.peers(), List.of())
              .handle((_, failure) -> failure == null)
              .join());
      cluster.write(next -> next.send(new byte[1_000]));
      cluster.untilEqual();
      assertThat(fetched).isFalse();
      assertThat(back.fatal).isEmpty();
    }
  }

  /** Its replica knows nothing of that, and asks for votes. */
  @Test
  @Tag("cluster")
  void a_node_that_was_removed_while_it_was_away_serves_on() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3).startAll()) {
      cluster.write(TestNode::installQueue);
      TestNode away = cluster.followers(cluster.leader()).getFirst();
      cluster.stop(away);
      cluster.setMembers(
          cluster.peers().stream().filter(peer -> !peer.id().equals(away.id)).toList(), List.of());
      TestNode back = cluster.start(away.id);
      until(() -> back.raft().status(PARTITION).role() == ReplicaStatus.Role.STOPPED);
      assertThat(back.fatal).isEmpty();
      back.raft().changes().delete(PARTITION);
      assertThat(back.raft().partitions()).isEmpty();
    }
  }

  @Test
  void a_former_replica_is_deleted_while_its_node_starts() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3).startAll();
        ExecutorService orders = Executors.newSingleThreadExecutor()) {
      cluster.write(TestNode::installQueue);
      String away = cluster.followers(cluster.leader()).getFirst().id;
      cluster.stop(cluster.running(away));
      Peer former =
          cluster.peers().stream().filter(peer -> peer.id().equals(away)).findFirst().orElseThrow();
      List<Peer> others = cluster.peers().stream().filter(peer -> !peer.equals(former)).toList();
      cluster.setMembers(others, List.of());
      TestNode back = cluster.newcomer(former);
      Future<?> deleted =
          orders.submit(() -> {
            back.raft().changes().delete(PARTITION);
            return null;
          });
      back.start();
      deleted.get(20, TimeUnit.SECONDS);
      assertThat(back.raft().partitions()).isEmpty();
      assertThat(back.fatal).isEmpty();
    }
  }

  @Test
  void a_listener_follows_and_may_get_a_vote() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 1).startAll()) {
      cluster.write(TestNode::installQueue);
      List<Peer> newcomers = TestCluster.peers("m", 2);
      GroupChanges changes = listen(cluster, newcomers);
      cluster.write(leader -> leader.send(new byte[1_000]));
      cluster.untilEqual();
      until(() ->
          cluster.followers(cluster.leader()).stream()
              .allMatch(
                  node -> node.raft().status(PARTITION).role() == ReplicaStatus.Role.LISTENER));
      for (TestNode node : cluster.nodes()) {
        // A listener may miss its leader for a moment; whoever reads there asks again.
        until(() -> node.raft().barrier(PARTITION).handle((_, lost) -> lost == null).join());
      }
      assertThat(changes.listeners(PARTITION)).containsExactly("m0", "m1");
      assertThat(cluster.leader().raft().handovers().successor(PARTITION, Set.of())).isEmpty();
      promote(cluster, newcomers);
      cluster.write(leader -> leader.send(new byte[1_000]));
      cluster.untilEqual();
      assertThat(changes.voters(PARTITION)).containsExactly("m0", "m1", "n0");
      cluster.leader().raft().handovers().transfer(PARTITION, "m1").get(20, TimeUnit.SECONDS);
      until(() -> cluster.leader().id.equals("m1"));
      assertThat(cluster.nodes()).allSatisfy(node -> assertThat(node.fatal).isEmpty());
    }
  }

  /** The former leader needs the vote of a replica that has not heard that it has one. */
  @Test
  void aListenerThatMissedItsPromotionStillVotes() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 1).startAll()) {
      cluster.write(TestNode::installQueue);
      TestNode first = cluster.leader();
      Peer second = TestCluster.peers("m", 1).getFirst();
      GroupChanges changes = listen(cluster, List.of(second));
      until(() ->
          cluster.running("m0").raft().status(PARTITION).role() == ReplicaStatus.Role.LISTENER);
      cluster.stop(cluster.running("m0"));
      var _ = changes.setMembers(PARTITION, List.of(cluster.peers().getFirst(), second), List.of());
      until(() -> !first.leads());

      TestNode again = cluster.startNewcomer(second);
      cluster.write(leader -> leader.send(new byte[1_000]));
      until(() -> again.raft().changes().listeners(PARTITION).isEmpty());
      assertThat(again.raft().changes().voters(PARTITION)).containsExactly("m0", "n0");
    }
  }

  @Test
  void aLeaderIsElectedWhileAVoterBecomesAListener() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3).startAll()) {
      cluster.write(TestNode::installQueue);
      TestNode leader = cluster.leader();
      List<TestNode> followers = cluster.followers(leader);
      String demoted = followers.getFirst().id;
      String staying = followers.getLast().id;
      List<Peer> voters =
          cluster.peers().stream().filter(peer -> !peer.id().equals(demoted)).toList();
      List<Peer> listeners =
          cluster.peers().stream().filter(peer -> !voters.contains(peer)).toList();
      cluster.untilEqual(); // The controller, too, waits until those that stay have a log.
      cluster.stop(followers.getLast());
      var _ = leader.raft().changes().setMembers(PARTITION, voters, listeners);
      until(() -> !leader.leads());

      cluster.start(staying);
      cluster.write(next -> next.send(new byte[1_000]));
      until(() -> cluster.leader().raft().changes().voters(PARTITION).size() == 2);
      // As the catalogue's leader does for a listener that it lacks.
      cluster.setMembers(voters, listeners);
      cluster.write(next -> next.send(new byte[1_000]));
      cluster.untilEqual();
      assertThat(cluster.leader().raft().changes().listeners(PARTITION)).containsExactly(demoted);
      assertThat(cluster.nodes()).allSatisfy(node -> assertThat(node.fatal).isEmpty());
    }
  }

  /** Ratis cannot list the members of such a moment. */
  @Test
  @Tag("cluster")
  void entries_are_taken_while_listeners_get_votes() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 1).startAll();
        ExecutorService writer = Executors.newSingleThreadExecutor()) {
      cluster.write(TestNode::installQueue);
      List<Peer> newcomers = TestCluster.peers("m", 3);
      listen(cluster, newcomers);
      TestNode leader = cluster.leader();
      AtomicBoolean done = new AtomicBoolean();
      Future<Set<RaftFailure.Kind>> failures = writer.submit(() -> failuresUntil(done, leader));
      try {
        promote(cluster, newcomers);
      } finally {
        done.set(true);
      }
      // On a busy machine another node may lead by now; that the entry cannot be begun is a fault.
      assertThat(failures.get(20, TimeUnit.SECONDS)).doesNotContain(RaftFailure.Kind.UNAVAILABLE);
    }
  }

  private static Set<RaftFailure.Kind> failuresUntil(AtomicBoolean done, TestNode leader) {
    Set<RaftFailure.Kind> kinds = EnumSet.noneOf(RaftFailure.Kind.class);
    while (!done.get()) {
      leader
          .send(new byte[10])
          .handle((_, failure) -> failure instanceof RaftFailure known && kinds.add(known.kind()))
          .join();
    }
    return kinds;
  }

  /** Ratis would close it at the next election. */
  @Test
  @Tag("cluster")
  void a_voter_that_becomes_a_listener_outlives_the_leader() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 4).startAll()) {
      cluster.write(TestNode::installQueue);
      TestNode leader = cluster.leader();
      TestNode demoted = cluster.followers(leader).getFirst();
      List<Peer> voters =
          cluster.peers().stream().filter(peer -> !peer.id().equals(demoted.id)).toList();
      List<Peer> listeners =
          cluster.peers().stream().filter(peer -> peer.id().equals(demoted.id)).toList();
      GroupChanges changes = demoted.raft().changes();
      cluster.setMembers(voters, listeners);
      until(() -> !changes.listeners(PARTITION).isEmpty());
      until(() -> demoted.raft().status(PARTITION).role() == ReplicaStatus.Role.LISTENER);
      cluster.stop(leader);
      cluster.write(next -> next.send(new byte[1_000]));
      cluster.untilEqual();
      assertThat(demoted.raft().status(PARTITION).role()).isEqualTo(ReplicaStatus.Role.LISTENER);
      assertThat(demoted.fatal).isEmpty();
    }
  }

  /** Starts them and has them follow the one node that has a vote. */
  private static GroupChanges listen(TestCluster cluster, List<Peer> newcomers) throws Exception {
    for (Peer newcomer : newcomers) {
      TestNode listener = cluster.startNewcomer(newcomer);
      TestNode leader = cluster.leader();
      listener.raft().changes().make(PARTITION, leader.raft().status(PARTITION).term());
    }
    GroupChanges changes = cluster.leader().raft().changes();
    cluster.setMembers(cluster.peers(), newcomers);
    return changes;
  }

  /**
   * Gives one after another a vote, as the cluster does: each is what Ratis takes it for by then.
   */
  private static void promote(TestCluster cluster, List<Peer> listeners) throws Exception {
    List<Peer> all = new ArrayList<>(cluster.peers());
    for (Peer listener : listeners) {
      all.add(listener);
      List<Peer> left = listeners.stream().filter(peer -> !all.contains(peer)).toList();
      long term = cluster.leader().raft().status(PARTITION).term();
      cluster.running(listener.id()).raft().changes().make(PARTITION, term);
      cluster.setMembers(all, left);
    }
  }

  static void add(TestCluster cluster, TestNode added, List<Peer> members) throws Exception {
    RaftNode leader = cluster.leader().raft();
    added.raft().changes().make(PARTITION, leader.status(PARTITION).term());
    cluster.setMembers(members, List.of());
  }

  static void remove(TestCluster cluster, String id, List<Peer> members) throws Exception {
    TestNode leaving = cluster.running(id);
    if (leaving.leads()) {
      leaving.raft().handovers().transfer(PARTITION, null).get(20, TimeUnit.SECONDS);
      until(() -> !cluster.leader().equals(leaving));
    }
    leaving.raft().changes().leave(PARTITION);
    cluster.setMembers(members, List.of());
    leaving.raft().changes().delete(PARTITION);
    cluster.stop(leaving);
  }
}
