package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.cluster.RemoveNodeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes join, come back without their data, and leave, under load: replicas follow them. */
@Tag("cluster")
class MembershipTest {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  private static final int PARTITIONS = 6;

  /** The number of partitions is the default, so it follows the nodes. */
  @Test
  void threeNodesBecomeNineAndThreeOthersAgain() {
    try (TernCluster cluster =
            TernCluster.start(
                ClusterSpec.ofNodes("grow", 3).partitions(0).relaxed().leavesAtOnce());
        FaultRun run = FaultRun.start(cluster)) {
      for (int i = 0; i < 6; i++) {
        cluster.join().awaitReady();
        run.awaitSends();
      }
      awaitEvenReplicas(cluster.nodes(), 9);
      run.awaitSends();
      List<NodeProcess> stay = new ArrayList<>(cluster.nodes());
      for (String leaving : List.of("n1", "n5", "n6", "n7", "n8", "n9")) {
        NodeProcess node =
            stay.stream().filter(each -> nameOf(each).equals(leaving)).findFirst().orElseThrow();
        stay.remove(node);
        remove(node, stay.getFirst());
        run.awaitSends();
      }
      awaitEvenReplicas(stay, 9);
      run.finish("three nodes become nine, and three others again");
    }
  }

  @Test
  void aNodeAloneGetsTwoOthers() {
    try (TernCluster cluster = TernCluster.start(ClusterSpec.ofNodes("alone", 1).relaxed());
        FaultRun run = FaultRun.start(cluster)) {
      run.awaitSends();
      for (int i = 0; i < 2; i++) {
        cluster.join().awaitReady();
        run.awaitSends();
      }
      awaitEvenReplicas(cluster.nodes(), 3);
      // The clients know the first one only.
      run.kill(cluster.node(1));
      run.awaitSends();
      cluster.node(1).start();
      cluster.node(1).awaitReady();
      run.finish("a node alone gets two others");
    }
  }

  @Test
  void eachDiskIsReplacedAsSoonAsThePreviousNodeIsReady() {
    try (TernCluster cluster =
            TernCluster.start(ClusterSpec.ofNodes("wipe", 3).partitions(PARTITIONS).relaxed());
        FaultRun run = FaultRun.start(cluster)) {
      awaitEvenReplicas(cluster.nodes());
      run.awaitSends();
      for (NodeProcess node : cluster.nodes()) {
        run.kill(node);
        FileTrees.delete(cluster.dataOf(node));
        node.start();
        node.awaitReady();
        assertThat(node.replicas()).hasSize(1 + PARTITIONS);
      }
      run.awaitSends();
      run.finish("three disks are replaced");
    }
  }

  /** Takes the node out by way of another one, and ends it when it holds nothing any more. */
  private static void remove(NodeProcess node, NodeProcess asked) {
    ManagedChannel channel =
        ManagedChannelBuilder.forTarget(asked.address().grpc()).usePlaintext().build();
    try {
      var _ =
          ClusterGrpc.newBlockingStub(channel)
              .removeNode(RemoveNodeRequest.newBuilder().setNodeId(nameOf(node)).build());
      await(nameOf(node) + " holds nothing")
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(() -> assertThat(node.replicas()).isEmpty());
    } finally {
      channel.shutdownNow();
    }
    await(nameOf(node) + " is not ready").atMost(PATIENCE).until(() -> !node.isReady());
    assertThat(node.isAlive()).isTrue();
    node.stop();
  }

  private static String nameOf(NodeProcess node) {
    return node.address().nodeId();
  }

  private static void awaitEvenReplicas(List<NodeProcess> nodes) {
    awaitEvenReplicas(nodes, PARTITIONS);
  }

  private static void awaitEvenReplicas(List<NodeProcess> nodes, int partitions) {
    await("replicas are even")
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() ->
            assertThat(
                    Spread.ofReplicas(
                        nodes.stream()
                            .map(node ->
                                new Spread.Holder(
                                    nameOf(node), node.address().zone(), node.replicas()))
                            .toList(),
                        partitions))
                .isEmpty());
  }
}
