package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.commandline.Tern;
import io.tern.setup.Release;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Switches nodes between a release and the current build, and finalizes on request. */
final class ManualUpgrade {
  private final Release release;
  private final int oldLevel;
  private final String heap;
  private final Map<NodeProcess, List<String>> usualLines = new HashMap<>();

  ManualUpgrade() {
    this(Release.FOURTH, 25, "256m");
  }

  ManualUpgrade(Release release, int oldLevel, String heap) {
    this.release = release;
    this.oldLevel = oldLevel;
    this.heap = heap;
  }

  void finalizeUpgrade(TernCluster cluster) {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() ->
            assertThat(tern(cluster).run("cluster", "finalize").out())
                .contains("rose from " + oldLevel));
  }

  private static Tern tern(TernCluster cluster) {
    return Tern.inProcess(cluster.grpcTargets().getFirst());
  }

  TernCluster startOld(ClusterSpec nodes) {
    ClusterSpec spec =
        nodes
            .partitions(1)
            .heap(heap)
            .snapshotLogBytes(NewCheckpoints.LOG_BYTES)
            .leavesAtOnce()
            .withFlags("--manual-finalize");
    TernCluster cluster = TernCluster.startAfter(spec, all -> all.nodes().forEach(this::useOld));
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            tern(cluster).run("cluster", "status", "--output=json").json().get("logic").asInt()
                == oldLevel);
    return cluster;
  }

  static void restart(NodeProcess node, Consumer<NodeProcess> version) {
    var _ = node.stop();
    version.accept(node);
    node.start();
    node.awaitReady();
  }

  void useOld(NodeProcess node) {
    node.reconfigure(
        line -> release.insteadOfTheBuild(usualLines.computeIfAbsent(node, _ -> line)));
  }

  void useNew(NodeProcess node) {
    node.reconfigure(line -> usualLines.getOrDefault(node, line));
  }
}
