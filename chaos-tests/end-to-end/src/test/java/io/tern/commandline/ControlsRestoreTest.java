package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * What whoever is on call has set up is in a backup, and a deleted queue gives way to new messages.
 */
@Tag("system")
class ControlsRestoreTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Tern LAUNCHER = new Tern(Map.of());

  @TempDir private Path folder = Path.of("");

  @Test
  void pausesTasksDeletedQueuesAndTheTrailAreRestored() throws IOException {
    Path backup = folder.resolve("backup");
    try (TernCluster cluster =
            TernCluster.start(ClusterSpec.ofNodes("controls", 1).leavesAtOnce());
        SqsClient sqs = AwsClients.client(SqsClient.builder(), cluster.endpoints().getFirst())) {
      Tern original = Tern.inProcess(cluster.grpcTargets().getFirst());
      for (String queue : new String[] {"paused", "kept", "erased", "slow", "from.fifo"}) {
        done(original, "queue create " + queue);
        boolean isFifo = queue.endsWith(".fifo");
        done(
            original,
            "queue send " + queue + " tea" + (isFifo ? " --group g --deduplication-id 1" : ""));
      }
      done(original, "queue pause paused");
      done(original, "queue delete kept");
      done(original, "queue delete erased");
      sqs.tagQueue(r -> r.queueUrl("slow").tags(Map.of("tern:retry-backoff", "1h..1h")));
      // The task waits for this message for as long as it is in flight.
      done(original, "queue receive from.fifo --visibility 1h");
      done(original, "queue create to.fifo");
      done(original, "queue move-messages from.fifo --where tea --to to.fifo --no-wait");
      await().atMost(PATIENCE).until(() -> done(original, "audit").contains("MoveMatches"));
      done(
          LAUNCHER, "cluster backup " + backup + " --endpoint=" + cluster.grpcTargets().getFirst());
    }

    try (TernCluster cluster =
            TernCluster.start(
                ClusterSpec.ofNodes("controls-restored", 1).leavesAtOnce(),
                (node, data) ->
                    done(
                        LAUNCHER,
                        "cluster restore " + backup + " --data=" + data + " --node-id=" + node));
        SqsClient sqs = AwsClients.client(SqsClient.builder(), cluster.endpoints().getFirst())) {
      Tern tern = Tern.inProcess(cluster.grpcTargets().getFirst());
      assertThat(done(tern, "audit --operation DeleteQueue")).contains("kept", "erased");
      assertThat(sqs.receiveMessage(r -> r.queueUrl("paused")).messages()).isEmpty();
      done(tern, "queue resume paused");
      assertThat(done(tern, "queue receive paused --wait 20s")).contains("tea");
      done(tern, "queue undelete kept");
      assertThat(done(tern, "queue receive kept --wait 20s")).contains("tea");
      assertThat(done(tern, "queue receive slow --wait 20s")).contains("tea");
      assertThat(done(tern, "queue peek slow")).containsPattern("in flight for 3\\d{3}");
      assertThat(done(tern, "queue redrive from.fifo --status")).contains("still running");
      done(tern, "queue redrive from.fifo --cancel");

      assertThat(done(tern, "queue deleted")).contains("erased");
      String access = "---\n{format: tern, access: {accounts: {'000000000000': {maxBytes: 1}}}}";
      done(tern, "access apply " + Files.writeString(folder.resolve("access.yaml"), access));
      await().atMost(PATIENCE).until(() -> !done(tern, "queue deleted").contains("erased"));
    }
  }

  private static String done(Tern tern, String line) {
    return tern.run(line.split(" ", -1)).done().out();
  }
}
