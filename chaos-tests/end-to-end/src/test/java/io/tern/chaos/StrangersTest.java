package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.commandline.Tern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with the wrong data, name or address takes no part, and the others keep serving. */
@Tag("cluster")
class StrangersTest {
  private static final Duration WITHIN = Duration.ofSeconds(90);
  private static final ClusterSpec SPEC =
      ClusterSpec.ofNodes("strangers", 3).partitions(1).leavesAtOnce();

  @TempDir private Path folder = Path.of("");

  @Test
  void aRestoredClusterRefusesANodeOfTheOldOneUntilItIsEmptied() {
    try (TernCluster cluster = start()) {
      NodeProcess old = cluster.node(2);
      backUp(cluster);
      // In the second round, the old cluster comes from the same backup as the new one.
      for (int round = 0; round < 2; round++) {
        send(old, "abandoned");
        awaitClusterId(cluster);
        cluster.nodes().forEach(NodeProcess::kill);
        cluster.nodes().subList(0, 2).forEach(node -> restore(cluster, node));
        cluster.nodes().forEach(NodeProcess::start);

        send(cluster.node(0), "new");
        awaitRefusal(old, "belong to different clusters");

        old.kill();
        FileTrees.delete(cluster.dataOf(old));
        old.start();
        assertThat(messages(old)).containsOnly("first", "new");
      }
    }
  }

  @Test
  void aMistypedNameEvictsNobody() {
    try (TernCluster cluster = start()) {
      NodeProcess healthy = cluster.node(1);
      NodeProcess mistyped = cluster.node(2);
      mistyped.kill();
      healthy.kill();
      FileTrees.delete(cluster.dataOf(mistyped));
      replace(mistyped, healthy.address().member() + ",n3/", "n2/");
      mistyped.reconfigure(
          line -> line.stream().map(word -> word.equals("n3") ? "n2" : word).toList());

      mistyped.start();
      awaitRefusal(mistyped, "this node would replace n2");
      healthy.start();

      assertThat(mistyped.awaitEnd()).isEqualTo(1);
      assertThat(mistyped.log()).content().contains("another node is called n2");
      send(healthy, "later");
    }
  }

  @Test
  void aNodeAtAnotherAddressIsRefusedUntilTheMemberListsHaveIt() {
    try (TernCluster cluster = start()) {
      NodeProcess moved = cluster.node(2);
      String before = moved.address().member();
      String after = moved.address().movedTo("127.0.0.2").member();
      moved.kill();
      replace(moved, before, after);
      moved.start();

      awaitRefusal(moved, "n3 runs at 127.0.0.2:", "knows it at 127.0.0.1:");
      send(cluster.node(0), "later");

      for (NodeProcess other : cluster.nodes().subList(0, 2)) {
        other.kill();
        replace(other, before, after);
        other.start();
      }
      assertThat(messages(moved)).containsOnly("first", "later");
    }
  }

  @Test
  void aReplicaThatDiffersFromTheMajorityEndsItsNodeAndIsHealed() throws IOException {
    try (TernCluster cluster = start()) {
      NodeProcess odd = cluster.node(2);
      backUp(cluster);
      cluster.nodes().forEach(NodeProcess::kill);
      cluster.nodes().forEach(node -> restore(cluster, node));
      // The backup's own checkpoint lacks the mark that makes a restored partition skip numbers.
      replaceCheckpoint(cluster.dataOf(odd).resolve("partitions/1/checkpoints"));
      cluster.nodes().forEach(NodeProcess::start);

      await().atMost(WITHIN).until(() -> !odd.isAlive());
      assertThat(odd.awaitEnd()).isEqualTo(70);
      assertThat(odd.log()).content().contains("partition 1 differs from the majority");

      odd.start();
      assertThat(messages(odd)).containsOnly("first");
      assertThat(odd.log()).content().contains("Partition 1 is healed");
    }
  }

  private void replaceCheckpoint(Path checkpoints) throws IOException {
    try (var all = Files.list(checkpoints)) {
      Path only = all.findFirst().orElseThrow();
      FileTrees.delete(only);
      Files.move(folder.resolve("backup/partition-1"), only);
    }
  }

  private static TernCluster start() {
    TernCluster cluster = TernCluster.start(SPEC);
    client(cluster.node(0)).run("queue", "create", "orders").done();
    send(cluster.node(0), "first");
    return cluster;
  }

  private void backUp(TernCluster cluster) {
    new Tern(cluster.grpcTargets().getFirst()).run("cluster", "backup", folder + "/backup").done();
  }

  private void restore(TernCluster cluster, NodeProcess node) {
    FileTrees.delete(cluster.dataOf(node));
    new Tern(Map.of())
        .run(
            "cluster",
            "restore",
            folder + "/backup",
            "--data=" + cluster.dataOf(node),
            "--node-id=" + node.address().nodeId())
        .done();
  }

  private static void awaitClusterId(TernCluster cluster) {
    Path stored = cluster.dataOf(cluster.node(2)).resolve("node.properties");
    await()
        .atMost(WITHIN)
        .untilAsserted(() -> assertThat(stored).content().containsPattern("cluster-id=.+"));
  }

  private static void awaitRefusal(NodeProcess node, String... reason) {
    await()
        .atMost(WITHIN)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(node.readiness()).contains(reason));
    assertThat(node.isReady()).isFalse();
    assertThat(node.log()).content().contains(reason);
  }

  private static void replace(NodeProcess node, String before, String after) {
    node.reconfigure(line -> line.stream().map(word -> word.replace(before, after)).toList());
  }

  private static void send(NodeProcess node, String body) {
    client(node).run("queue", "send", "orders", body).done();
  }

  private static List<String> messages(NodeProcess node) {
    return client(node)
        .run("queue", "peek", "orders", "--output=json")
        .json()
        .findValuesAsText("body");
  }

  private static Tern client(NodeProcess node) {
    node.awaitReady();
    return Tern.inProcess(node.address().grpc());
  }
}
