package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.tern.chaos.mutation.MutantJar;
import io.tern.chaos.mutation.Mutation;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.cluster.DescribeClusterRequest;
import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.state.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes are restarted one by one with a version that knows one more gate: real processes. */
@Tag("system")
class MixedVersionsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int NOW = FeatureLevel.newest();

  @TempDir private Path folder = Path.of("");

  @Test
  void aGateOpensOnceEveryNodeKnowsItAndStaysOpen() throws IOException {
    Path next = folder.resolve(MutantJar.write(Mutation.NEXT_VERSION, folder));
    try (TernCluster cluster =
        TernCluster.prepare(ClusterSpec.ofNodes("mixed", 3).partitions(1).leavesAtOnce())) {
      cluster.nodes().forEach(NodeProcess::start);
      DescribeClusterResult first =
          await()
              .atMost(PATIENCE)
              .ignoreException(StatusRuntimeException.class)
              .until(() -> describe(cluster.grpcTargets().getFirst()), _ -> true);
      assertThat(first.getLogic()).as("the level in the first answer").isEqualTo(NOW);
      cluster.nodes().forEach(NodeProcess::awaitReady);
      awaitLevels(cluster, NOW, List.of(NOW, NOW, NOW));
      restart(cluster.node(0), next);
      awaitLevels(cluster, NOW, List.of(NOW + 1, NOW, NOW));
      restart(cluster.node(1), next);
      awaitLevels(cluster, NOW, List.of(NOW + 1, NOW + 1, NOW));
      restart(cluster.node(2), next);
      awaitLevels(cluster, NOW + 1, List.of(NOW + 1, NOW + 1, NOW + 1));

      // There is no way back: the version of before would decide differently from the others.
      NodeProcess old = cluster.node(2);
      var _ = old.stop();
      old.start();
      assertThat(old.awaitEnd()).isNotZero();
      assertThat(Files.readString(old.log())).contains("start a newer version");
    }
  }

  private static void restart(NodeProcess node, Path agent) {
    var _ = node.stop();
    node.startWith("-javaagent:" + agent);
    node.awaitReady();
  }

  private static void awaitLevels(TernCluster cluster, int logic, List<Integer> known) {
    await("level " + logic + " of " + known)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> {
          DescribeClusterResult described = describe(cluster.grpcTargets().getFirst());
          assertThat(described.getNodesList())
              .extracting(node -> node.getKnownLogic())
              .containsExactlyElementsOf(known);
          assertThat(described.getLogic()).isEqualTo(logic);
        });
  }

  private static DescribeClusterResult describe(String target) {
    ManagedChannel channel = NettyChannelBuilder.forTarget(target).usePlaintext().build();
    try {
      return ClusterGrpc.newBlockingStub(channel)
          .withDeadlineAfter(10, TimeUnit.SECONDS)
          .describeCluster(DescribeClusterRequest.getDefaultInstance());
    } finally {
      channel.shutdownNow();
    }
  }
}
