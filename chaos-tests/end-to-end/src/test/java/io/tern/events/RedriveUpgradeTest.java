package io.tern.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.commandline.Tern;
import io.tern.setup.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Dead letters of an earlier release are redriven, and that release still reads a repaired rule.
 */
@Tag("upgrade")
class RedriveUpgradeTest {
  private static final String RULE =
      "bus put-rule till {\"source\":[\"till\"]} --dead-letter-queue=letters ";

  @Test
  void oldLettersReachRepairedTargets() {
    List<String> usual = new ArrayList<>();
    try (TernCluster cluster =
        TernCluster.startAfter(
            ClusterSpec.ofNodes("redrive-upgrade", 1).partitions(1).leavesAtOnce(),
            all ->
                all.node(0)
                    .reconfigure(line -> {
                      usual.addAll(line);
                      return Release.FOURTH.insteadOfTheBuild(line);
                    }))) {
      run(cluster, "queue create letters");
      run(cluster, RULE + "queue:typo");
      run(cluster, "bus send default {} --source=till --type=Before");
      run(
          cluster,
          "schedule put once "
              + EventClients.AT_ONCE
              + " queue:jobs --input=reminder --delete-after --dead-letter-queue=letters");
      awaitIn(cluster, "letters", "Before", "reminder");

      restart(
          cluster.node(0), Stream.concat(usual.stream(), Stream.of("--manual-finalize")).toList());
      run(cluster, "queue create jobs");
      run(cluster, RULE + "queue:jobs");
      assertThat(run(cluster, "queue redrive letters")).contains("moved 2");

      restart(cluster.node(0), Release.FOURTH.insteadOfTheBuild(usual));
      run(cluster, "bus send default {} --source=till --type=After");
      awaitIn(cluster, "jobs", "Before", "reminder", "After");
      assertThat(run(cluster, "queue delete jobs")).contains("is deleted");
    }
  }

  private static void awaitIn(TernCluster cluster, String queue, String... texts) {
    await()
        .atMost(EventClients.WITHIN)
        .untilAsserted(
            () -> assertThat(run(cluster, "queue peek --output=json " + queue)).contains(texts));
  }

  @CanIgnoreReturnValue
  private static String run(TernCluster cluster, String words) {
    return Tern.inProcess(cluster.grpcTargets().getFirst()).run(words.split(" ", -1)).done().out();
  }

  private static void restart(NodeProcess node, List<String> line) {
    var _ = node.stop();
    node.reconfigure(_ -> line);
    node.start();
    node.awaitReady();
  }
}
