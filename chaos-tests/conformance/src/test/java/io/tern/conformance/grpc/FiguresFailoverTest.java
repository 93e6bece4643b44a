package io.tern.conformance.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import io.tern.conformance.ClosedRun;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.ListQueueFiguresRequest;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.sqs.SqsGrpc;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A queue gets another leader: its last minute is what both have counted. */
class FiguresFailoverTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @Tag("cluster")
  @Test
  void whatAFormerLeaderCountedStaysInTheLastMinute() throws Exception {
    try (TernCluster cluster = ClosedRun.start(ClusterSpec.ofNodes("figures-failover", 3));
        FailoverQueue queue = FailoverQueue.in(cluster)) {
      send(queue, 4);
      awaitSent(queue, 4);
      // No reading has these yet when the leader goes.
      send(queue, 2);
      queue.firstLeader().pausedFor(() -> await().atMost(PATIENCE).until(queue::hasAnotherLeader));
      send(queue, 1);
      awaitSent(queue, 7);
    }
  }

  private static void awaitSent(FailoverQueue queue, long messages) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(() ->
            assertThat(
                    ConsoleGrpc.newBlockingStub(queue.channel())
                        .listQueueFigures(ListQueueFiguresRequest.getDefaultInstance())
                        .getQueuesList())
                .singleElement()
                .extracting(QueueFigures::getVisible, QueueFigures::getSent)
                .containsExactly(messages, messages));
  }

  private static void send(FailoverQueue queue, int messages) {
    for (int i = 0; i < messages; i++) {
      SqsGrpc.newBlockingStub(queue.channel())
          .sendMessage(
              SendMessageRequest.newBuilder()
                  .setQueueUrl(queue.url())
                  .setMessageBody("tea")
                  .build());
    }
  }
}
