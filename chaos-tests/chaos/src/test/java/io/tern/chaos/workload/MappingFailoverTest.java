package io.tern.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.chaos.checker.Judgement;
import io.tern.chaos.checker.MappingChecker;
import io.tern.chaos.checker.Verdict;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Recorder;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The workload of mappings without containers, while one node after the other is killed. */
@Tag("connectors")
class MappingFailoverTest {
  private static final int NODES = Integer.getInteger("tern.mappings.nodes", 3);
  private static final int KILLS = Integer.getInteger("tern.mappings.kills", 3);
  private static final int CALLS_BETWEEN_KILLS = 80;

  private final Recorder recorder = new Recorder();

  @Test
  void nothingIsLostAndOrderIsKept() {
    try (TernCluster cluster =
        TernCluster.start(ClusterSpec.ofNodes("mapping-failover", NODES).deliversToLoopback())) {

      Workload workload =
          Workloads.create("mappings", WorkloadContext.of(cluster, recorder, 37, 20));
      workload.prepare();
      workload.start();
      try {
        for (int kill = 0; kill < KILLS; kill++) {
          awaitMoreCalls();
          NodeProcess node = cluster.node(kill % NODES);
          node.kill();
          node.start();
          node.awaitReady();
        }
        awaitMoreCalls();
      } finally {
        workload.stop();
      }
      workload.drain();
    }

    Verdict verdict = new MappingChecker().check(recorder.history());
    System.out.println(verdict);
    assertThat(Judgement.complaints(recorder.history())).isEmpty();
    assertThat(verdict.figures().get("processed")).isPositive();
  }

  private void awaitMoreCalls() {
    long enough = calls() + CALLS_BETWEEN_KILLS;
    await()
        .atMost(Duration.ofMinutes(4))
        .pollInterval(Duration.ofMillis(500))
        .until(() -> calls() >= enough);
  }

  private long calls() {
    return recorder.history().operations().stream()
        .filter(each -> each.call() instanceof Call.Invoke)
        .count();
  }
}
