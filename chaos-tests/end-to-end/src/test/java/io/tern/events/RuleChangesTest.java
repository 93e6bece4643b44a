package io.tern.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/** An acknowledged change of a rule applies to the next event on every node. */
@Tag("cluster")
class RuleChangesTest {
  private static final AwsCredentials KEY = AwsBasicCredentials.create("test", "test");

  @Test
  void anotherNodeFollowsAtOnceEvenIfItWasFrozen() throws Exception {
    try (TernCluster cluster =
            TernCluster.start(ClusterSpec.ofNodes("rule-changes", 3).leavesAtOnce());
        EventClients author = EventClients.of(cluster.endpoints().getFirst(), KEY);
        EventClients sender = EventClients.of(cluster.endpoints().getLast(), KEY)) {
      String queue = author.queue("q");
      for (int round = 0; round < 40; round++) {
        String input = Integer.toString(round);
        Runnable change =
            () ->
                await()
                    .atMost(EventClients.WITHIN)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptions()
                    .untilAsserted(
                        () -> author.rule("till", target -> target.arn(queue).input(input)));
        if (round % 20 == 19) {
          cluster.node(2).pausedFor(change);
        } else {
          change.run();
        }
        sender.put("till", "{}");
        assertThat(
                await()
                    .atMost(EventClients.WITHIN)
                    .pollDelay(Duration.ZERO)
                    .until(() -> author.bodies("q"), all -> !all.isEmpty()))
            .containsOnly(input);
      }
    }
  }
}
