package io.tern.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.chaos.Upgrade;
import io.tern.chaos.container.Shell;
import io.tern.commandline.Tern;
import io.tern.setup.Release;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Dead letters of an earlier release are redriven, and failures are still known after a restart.
 */
@Tag("upgrade")
class RedriveUpgradeTest {
  private static final String RULE =
      "bus put-rule till {\"source\":[\"till\"]} --dead-letter-queue=letters ";
  private static final ClusterSpec SPEC =
      ClusterSpec.ofNodes("redrive-upgrade", 1).partitions(1).leavesAtOnce();

  @Test
  void oldLettersReachRepairedTargets() {
    Upgrade upgrade = new Upgrade(Release.FOURTH);
    try (TernCluster cluster = upgrade.startOld(SPEC)) {
      run(cluster, "queue create letters");
      runWithOldCommand(cluster, RULE + "queue:typo");
      run(cluster, "bus send default {} --source=till --type=Before");
      run(
          cluster,
          "schedule put once "
              + EventClients.AT_ONCE
              + " queue:jobs --input=reminder --delete-after --dead-letter-queue=letters");
      awaitIn(cluster, "letters", "Before", "reminder");

      upgrade.allAtOnce(cluster);
      run(cluster, "queue create jobs");
      run(cluster, RULE + "queue:jobs");
      assertThat(run(cluster, "queue redrive letters")).contains("moved 2");

      run(cluster, "bus send default {} --source=till --type=After");
      awaitIn(cluster, "jobs", "Before", "reminder", "After");
    }
  }

  @Test
  void failuresSurviveARestart() {
    try (TernCluster cluster = TernCluster.start(SPEC)) {
      run(cluster, RULE + "queue:typo");
      run(cluster, "bus send default {} --source=till --type=Sold");
      run(cluster, "schedule put broken " + EventClients.AT_ONCE + " queue:typo");
      for (String sender : List.of("1", "broken")) {
        await()
            .atMost(EventClients.WITHIN)
            .ignoreExceptions()
            .until(() -> hasSavedFailure(cluster, sender));
      }

      NodeProcess node = cluster.node(0);
      var _ = node.stop();
      node.start();
      node.awaitReady();
      await()
          .atMost(EventClients.WITHIN)
          .untilAsserted(() ->
              assertThat(Tern.inProcess(cluster.grpcTargets().getFirst()).run("overview").out())
                  .contains(
                      "The schedule broken of the group default is failing", "rule is failing"));
      run(cluster, "queue create typo");
      assertThat(run(cluster, "schedule list --failing")).contains("no failing schedules");
    }
  }

  /** No operation says when a failure is saved, so this looks for its bytes in the log. */
  private static boolean hasSavedFailure(TernCluster cluster, String sender) throws IOException {
    Pattern failure =
        Pattern.compile("(?s)" + sender + "..arn:[\\w:-]+typo.{2,3}The specified queue");
    try (Stream<Path> files = Files.walk(cluster.dataOf(cluster.node(0)))) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("log_"))
          .anyMatch(file ->
              failure
                  .matcher(Assertions.contentOf(file.toFile(), StandardCharsets.ISO_8859_1))
                  .find());
    }
  }

  private static void awaitIn(TernCluster cluster, String queue, String... texts) {
    await()
        .atMost(EventClients.WITHIN)
        .untilAsserted(
            () -> assertThat(run(cluster, "queue peek --output=json " + queue)).contains(texts));
  }

  /** The present command cannot give a rule its targets on a node of that release. */
  private static void runWithOldCommand(TernCluster cluster, String words) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var _ =
        Shell.run(
            EventClients.WITHIN,
            Map.of("TERN_ENDPOINT", cluster.grpcTargets().getFirst()),
            Stream.concat(
                    Stream.of(java, "-jar", Release.FOURTH.jar().toString()),
                    Stream.of(words.split(" ", -1)))
                .toList());
  }

  @CanIgnoreReturnValue
  private static String run(TernCluster cluster, String words) {
    return Tern.inProcess(cluster.grpcTargets().getFirst()).run(words.split(" ", -1)).done().out();
  }
}
