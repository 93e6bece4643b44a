package io.tern.events;

import static io.tern.events.EventClients.arn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.ReplicaState;
import io.tern.chaos.TernCluster;
import io.tern.commandline.Tern;
import io.tern.recording.RecordingServer;
import io.tern.setup.Release;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The release before events had origins replicates and serves the rows that have one. */
@Tag("upgrade")
class OriginRollbackTest {
  private final AtomicBoolean isRepaired = new AtomicBoolean();
  private final Queue<String> accepted = new ConcurrentLinkedQueue<>();
  private final RecordingServer web = RecordingServer.start();
  private final TernCluster cluster =
      TernCluster.startAfter(
          ClusterSpec.ofNodes("origin-rollback", 3)
              .partitions(1)
              .leavesAtOnce()
              .deliversToLoopback()
              .withFlags(
                  "--lambda-url=" + web.url(),
                  "--delivery-access-key=node",
                  "--delivery-secret-key=node"),
          all -> all.node(2).reconfigure(Release.FOURTH::insteadOfTheBuild));

  @BeforeEach
  void serveTheFunction() {
    web.handle(
        "/",
        exchange -> {
          String body = RecordingServer.bodyOf(exchange);
          RecordingServer.respond(exchange, isRepaired.get() && accepted.add(body) ? 202 : 503, "");
        });
  }

  @AfterEach
  void stop() {
    cluster.close();
    web.close();
  }

  @Test
  void replicasStayIdenticalAndEveryCopyIsDelivered() {
    try (EventClients aws =
            EventClients.of(cluster.endpoints().getFirst(), AwsClients.key("test"));
        AlarmClients topics =
            AlarmClients.of(cluster.endpoints().getFirst(), AwsClients.key("test"))) {
      Tern tern = Tern.inProcess(cluster.grpcTargets().getFirst());

      aws.rule("direct", t -> t.arn(aws.queue("direct")));
      aws.rule("published", t -> t.arn(topics.topicFor(aws.queue("published"))));
      aws.rule("retried", t -> t.arn(arn("lambda", "function:down")));
      // The older node must not lead while the rows are written.
      var _ = cluster.node(2).stop();
      Map<String, String> ids = new HashMap<>();
      for (String rule : List.of("direct", "published", "retried")) {
        String id = aws.put(rule, "{}").eventId();
        ids.put(rule, id);
        await()
            .atMost(EventClients.WITHIN)
            .untilAsserted(() ->
                assertThat(tern.run("trace", id).out())
                    .contains("rule " + rule)
                    .doesNotContain("attempt 1 "));
      }

      cluster.node(2).start();
      cluster.node(2).awaitReady();
      ReplicaState.awaitSame(cluster, 1, EventClients.WITHIN);
      for (NodeProcess node : cluster.nodes().subList(0, 2)) {
        var _ = node.stop();
        node.reconfigure(Release.FOURTH::insteadOfTheBuild);
        node.start();
        node.awaitReady();
      }

      isRepaired.set(true);
      await().atMost(EventClients.WITHIN).until(() -> !accepted.isEmpty());
      assertThat(accepted.element()).contains(ids.remove("retried"));
      ids.forEach((queue, id) -> assertThat(aws.next(queue).body()).contains(id));
    }
  }
}
