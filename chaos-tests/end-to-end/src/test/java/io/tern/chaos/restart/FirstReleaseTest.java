package io.tern.chaos.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.SdkClient;
import io.tern.chaos.ServerCommand;
import io.tern.chaos.TernCluster;
import io.tern.chaos.container.Shell;
import io.tern.conformance.ClosedRun;
import io.tern.setup.Release;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Nodes of the first release become this version, go back while one of them is left, go on again,
 * and end closed and sealed; no call of an SDK fails.
 */
@Tag("alone")
@Tag("upgrade")
class FirstReleaseTest {
  private static final Duration WITHIN = Duration.ofMinutes(2);
  private static final ClusterSpec SPEC =
      ClusterSpec.ofNodes("first-release", 3).withFlags("--stop-notice-seconds", "2");

  /** An existing cluster stays open until a command closes it, and its nodes must say so. */
  private static final List<String> FLAGS =
      ClosedRun.FLAGS.stream()
          .map(flag -> flag.replace("--access=closed", "--access=open"))
          .toList();

  @Test
  void thereAndBackAndOnUntilClosed() {
    try (TernCluster cluster =
            TernCluster.startAfter(
                SPEC,
                all -> all.nodes().forEach(node -> node.reconfigure(FirstReleaseTest::first)));
        ReadyNodes service = new ReadyNodes(cluster);
        SqsClient sqs = SdkClient.usual(service.endpoint())) {
      String url = sqs.createQueue(r -> r.queueName("kept")).queueUrl();
      sqs.sendMessage(r -> r.queueUrl(url).messageBody("from before"));
      SdkLoad.unnoticed(
          "first-release",
          service.endpoint(),
          seen -> {
            restart(cluster.nodes().subList(0, 2), FirstReleaseTest::current, seen);
            restart(cluster.nodes().subList(0, 2), FirstReleaseTest::first, seen);
            restart(cluster.nodes(), FirstReleaseTest::current, seen);
            await("the cluster seals")
                .atMost(WITHIN)
                .until(() -> cluster.node(0).metrics().contains("\ntern_data_key_generation 1"));
            assertThat(tern(cluster, "access mode")).isEqualTo("open");
            assertThat(tern(cluster, "access mode log")).endsWith("log");
            seen.awaitCalls();
            ClosedRun.declareKeys(cluster);
            assertThat(tern(cluster, "access mode closed")).endsWith("closed");
            seen.awaitCalls();
            tern(cluster, "encryption rotate");
            restart(cluster.nodes().subList(0, 1), line -> line, seen);
          });
      assertThat(tern(cluster, "queue receive kept")).contains("from before");
    }
  }

  /** The chart's Job declares access while the nodes are being upgraded. */
  @Test
  void accessIsRefusedWhileAnOlderNodeIsLeftAndEndsNone() {
    try (TernCluster cluster =
        TernCluster.startAfter(
            SPEC, all -> all.nodes().forEach(node -> node.reconfigure(FirstReleaseTest::first)))) {
      for (NodeProcess node : cluster.nodes().subList(0, 2)) {
        node.reconfigure(FirstReleaseTest::current);
        RollingRestartTest.stop(node, () -> {});
      }
      tern(cluster, "queue create early");
      for (String words :
          List.of(
              "user create early", "access mode log", "queue delete-messages early 1 --part 0")) {
        assertThatThrownBy(() -> tern(cluster, words)).hasMessageContaining("finish the upgrade");
      }
      assertThatThrownBy(() -> tern(cluster, "encryption rotate"))
          .hasMessageContaining("a version that supports encryption");
      try (SqsClient older = SdkClient.patient(cluster.endpoints().getLast())) {
        assertThat(older.createQueue(r -> r.queueName("after")).queueUrl()).endsWith("/after");
      }
    }
  }

  private static List<String> first(List<String> line) {
    return Release.FIRST.insteadOfTheBuild(line).stream()
        .filter(word -> !FLAGS.contains(word))
        .toList();
  }

  private static List<String> current(List<String> line) {
    List<String> current = new ArrayList<>(ServerCommand.fromBuild().serve(List.of()));
    current.addAll(line.subList(line.indexOf("serve") + 1, line.size()));
    current.addAll(FLAGS);
    return current;
  }

  private static void restart(
      List<NodeProcess> nodes, UnaryOperator<List<String>> version, Observations seen) {
    for (NodeProcess node : nodes) {
      node.reconfigure(version);
      RollingRestartTest.stop(node, seen::awaitCalls);
    }
  }

  private static String tern(TernCluster cluster, String words) {
    return Shell.run(
        WITHIN,
        Map.of(
            "TERN_ENDPOINT", cluster.grpcTargets().getFirst(),
            "TERN_ROOT_ACCESS_KEY", ClosedRun.OWNER,
            "TERN_ROOT_SECRET_KEY", ClosedRun.OWNER),
        List.of(("../deploy/local/tern " + words).split(" ", -1)));
  }
}
