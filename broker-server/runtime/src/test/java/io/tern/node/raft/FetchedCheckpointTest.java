package io.tern.node.raft;

import static io.tern.node.raft.TestCluster.until;
import static io.tern.node.raft.TestNode.PARTITION;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower opens the checkpoint that it fetched, even if its log overlaps the leader's. */
class FetchedCheckpointTest {
  private static final String INSTALL = "RaftServerImpl.installSnapshot";

  private final CompletableFuture<Void> arrival = new CompletableFuture<>();

  @TempDir Path folder;

  /** With few entries its log ends before the checkpoint, and with many after it. */
  @ParameterizedTest
  @ValueSource(ints = {3, 40})
  void aFormerLeaderDiscardsItsUncommittedEntries(int entries) throws Exception {
    try (TestCluster cluster = patientCluster()) {
      cluster.write(TestNode::installQueue);
      cluster.writeMegabytes(1);
      cluster.untilEqual();
      TestNode former = cluster.leader();
      var others = cluster.followers(former);
      others.forEach(cluster::stop);
      long next = log(former).getNextIndex();
      for (int i = 0; i < entries; i++) {
        var _ = former.send(new byte[10]);
      }
      until(() -> log(former).getFlushIndex() == next + entries - 1);
      TermIndex uncommitted = log(former).getTermIndex(next);
      cluster.stop(former);
      others.forEach(node -> cluster.start(node.id));
      for (int i = 0; i < 5; i++) {
        cluster.write(leader -> leader.send(new byte[10]));
        cluster.checkpointAll();
      }
      until(() -> cluster.leader().firstLogged() == next);

      TestNode back = startFetching(cluster, former.id);
      until(() -> sendsEntriesToAll(cluster.leader()));
      arrival.complete(null);

      assertCatchesUp(cluster, back);
      assertThat(log(back).contains(uncommitted)).isFalse();
    }
  }

  @Test
  void theNextLeaderHasALongerLog() throws Exception {
    try (TestCluster cluster = patientCluster()) {
      cluster.write(TestNode::installQueue);
      cluster.untilEqual();
      TestNode first = cluster.leader();
      TestNode late = cluster.followers(first).getFirst();
      TestNode second = cluster.followers(first).getLast();
      cluster.stop(late);
      while (first.firstLogged() == 0) {
        cluster.writeMegabytes(4);
        first.checkpoint();
      }

      TestNode back = startFetching(cluster, late.id);
      // The leader may step down meanwhile, because the late follower makes no progress.
      until(() -> {
        first.raft().handovers().transfer(PARTITION, second.id).handle((_, _) -> true).join();
        return second.leads();
      });
      cluster.stop(first);
      arrival.complete(null);

      assertCatchesUp(cluster, back);
      assertThat(second.firstLogged()).isZero();
    }
  }

  @Test
  void aReplicaThatStopsBeforeOpeningItsCheckpointCanFormAMajority() throws Exception {
    try (TestCluster cluster = TestCluster.withSnapshotsEvery(folder, 3, 65_536).startAll()) {
      TestNode late = leaveBehind(cluster);
      TestNode leader = cluster.leader();
      TestNode back = startFetching(cluster, late.id);
      cluster.followers(back).forEach(cluster::stop);
      arrival.complete(null);
      until(() -> !back.raft().replica(PARTITION).shelf().isTransferring());
      assertThat(back.opened).hasValue(1);
      cluster.stop(back);

      cluster.start(late.id);
      cluster.start(leader.id);

      cluster.write(next -> next.send(new byte[10]));
      cluster.untilEqual();
    }
  }

  /** A leader of version 0.2.0 does not ask again, so Ratis never opens the checkpoint. */
  @Test
  void aCheckpointThatNoLeaderAsksForAgainIsOpenedWithoutAnExit() throws Exception {
    try (TestCluster cluster = TestCluster.withSnapshotsEvery(folder, 3, 65_536).startAll()) {
      TestNode back = startFetching(cluster, leaveBehind(cluster).id);
      dropRequestsToInstall(back.id, () -> back.opened.get() == 1);
      back.raft()
          .stalls()
          .compareWith(
              partition ->
                  cluster.followers(back).stream()
                      .collect(toMap(node -> node.id, node -> node.raft().status(partition))),
              (_, _, _) -> new CompletableFuture<>(),
              2);

      arrival.complete(null);

      assertCatchesUp(cluster, back);
      until(() -> back.raft().stalls().alerting() == 1);
    }
  }

  @Test
  void aStartKnowsTheMembersOfTheCheckpointThatItOpens() throws Exception {
    try (TestCluster cluster = TestCluster.withSnapshotsEvery(folder, 3, 65_536).startAll()) {
      String late = leaveBehind(cluster).id;
      cluster.beforeFetch = arrival::join;
      TestNode back = cluster.start(late);
      until(() -> back.raft().replica(PARTITION).shelf().isTransferring());
      dropRequestsToInstall(late, () -> true);
      cluster.setMembers(
          cluster.peers().stream().filter(peer -> !peer.id().equals(late)).toList(),
          cluster.peers().stream().filter(peer -> peer.id().equals(late)).toList());
      cluster.write(leader -> leader.send(new byte[10]));
      cluster.leader().checkpoint();
      arrival.complete(null);
      until(() -> !back.raft().replica(PARTITION).shelf().isTransferring());
      cluster.nodes().forEach(cluster::stop);

      TestNode restarted = cluster.start(late);

      assertThat(restarted.raft().status(PARTITION).voters()).hasSize(2).doesNotContain(late);
    }
  }

  @AfterEach
  void acceptRequestsToInstall() {
    CodeInjectionForTesting.remove(INSTALL);
  }

  private static void dropRequestsToInstall(String id, BooleanSupplier drops) {
    CodeInjectionForTesting.put(
        INSTALL,
        (node, _, _) -> {
          if (node.toString().equals(id) && drops.getAsBoolean()) {
            throw new IllegalStateException("dropped");
          }
          return true;
        });
  }

  /** Stops a follower, and purges the entries that it needs. */
  private static TestNode leaveBehind(TestCluster cluster) throws Exception {
    cluster.write(TestNode::installQueue);
    cluster.untilEqual();
    TestNode late = cluster.followers(cluster.leader()).getFirst();
    cluster.stop(late);
    cluster.purgeBeyond(cluster.leader().applied() + 1);
    return late;
  }

  /** Its leader takes entries for a while after it has lost its followers. */
  private TestCluster patientCluster() {
    return new TestCluster(
            folder,
            3,
            usual -> new RaftSettings(usual.data(), 1_000, 10_000, 50, 300, 64 << 20, 600_000),
            MachineFactory::real)
        .startAll();
  }

  private TestNode startFetching(TestCluster cluster, String id) {
    cluster.transfer = () -> arrival;
    TestNode node = cluster.start(id);
    until(() -> arrival.getNumberOfDependents() > 0);
    return node;
  }

  private static boolean sendsEntriesToAll(TestNode leader) {
    long[] next =
        leader.raft().division(PARTITION).orElseThrow().getInfo().getFollowerNextIndices();
    return next != null && Math.min(next[0], next[1]) > log(leader).getStartIndex();
  }

  private static void assertCatchesUp(TestCluster cluster, TestNode back) throws Exception {
    until(() -> back.opened.get() == 2);
    cluster.write(leader -> leader.send(new byte[10]));
    cluster.untilEqual();
    assertThat(back.fatal).isEmpty();
  }

  private static RaftLog log(TestNode node) {
    return node.raft().division(PARTITION).orElseThrow().getRaftLog();
  }
}
