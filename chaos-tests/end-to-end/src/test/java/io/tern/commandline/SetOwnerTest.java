package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A restored copy with the original's settings cannot write to its backup set until it takes it
 * over.
 */
@Tag("recovery")
class SetOwnerTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void aRestoredCopyIsRefusedUntilItTakesOver() {
    try (TernCluster original = TernCluster.start(spec("owner-original", 1))) {
      backUp(original, "--keep=1").done();
      try (TernCluster copy = restored("owner-copy", 1)) {
        assertRefused(backUp(copy, "--keep=1"));
        assertRefused(backUp(copy, "--follow"));
        backUp(copy, "--take-over").done();
        assertRefused(backUp(original, "--keep=1"));
        assertThat(backUp(copy, "--keep=1").done().out()).contains("deleted ");
      }
    }
  }

  @Test
  void allNodesOfARestoreShareAnIdThatNoOtherRestoreHas() throws IOException {
    try (TernCluster original = TernCluster.start(spec("ids-original", 1));
        Archiver archiver = new Archiver(new Tern(Map.of()), original, set())) {
      archiver.awaitNow();
      try (TernCluster three = restored("ids-three", 3)) {
        assertThat(
                three.grpcTargets().stream()
                    .map(node ->
                        new Tern(node).run("cluster", "backup", set(), "--take-over").done().out())
                    .distinct())
            .hasSize(1);
      }
      await().atMost(Duration.ofMinutes(2)).until(() -> ProcessHandle.of(archiver.pid()).isEmpty());
      assertThat(archiver.output()).contains("belongs to the cluster");
    }
    try (TernCluster second = restored("ids-second", 1)) {
      assertRefused(backUp(second, "--keep=1"));
    }
  }

  private static void assertRefused(Outcome outcome) {
    assertThat(outcome.exit()).as(outcome.out()).isOne();
    assertThat(outcome.err()).contains("belongs to the cluster", "--take-over");
  }

  private Outcome backUp(TernCluster cluster, String option) {
    return new Tern(cluster.grpcTargets().getFirst()).run("cluster", "backup", set(), option);
  }

  private TernCluster restored(String name, int nodes) {
    return TernCluster.start(
        spec(name, nodes),
        (id, data) ->
            new Tern(Map.of())
                .run("cluster", "restore", set(), "--data=" + data, "--node-id=" + id)
                .done());
  }

  private static ClusterSpec spec(String name, int nodes) {
    return ClusterSpec.ofNodes(name, nodes).partitions(1).leavesAtOnce();
  }

  private String set() {
    return folder.resolve("set").toString();
  }
}
