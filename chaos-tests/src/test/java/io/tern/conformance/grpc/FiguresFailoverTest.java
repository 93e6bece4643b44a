package io.tern.conformance.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.conformance.ClosedRun;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.ListQueueFiguresRequest;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.sqs.SqsGrpc;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A queue gets another leader: its last minute is what both have counted. */
class FiguresFailoverTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @Test
  void whatAFormerLeaderCountedStaysInTheLastMinute() throws Exception {
    try (TernCluster cluster = ClosedRun.start(ClusterSpec.ofNodes("figures-failover", 3))) {
      ManagedChannel first = ClosedRun.channel(cluster.grpcTargets().getFirst());
      String url =
          SqsGrpc.newBlockingStub(first)
              .createQueue(CreateQueueRequest.newBuilder().setQueueName("counted").build())
              .getQueueUrl();
      NodeProcess leader = Leaders.of(cluster, first, url);
      ManagedChannel other = Leaders.beside(cluster, leader);
      try {
        send(other, url, 4);
        awaitSent(other, 4);
        // No reading has these yet when the leader goes.
        send(other, url, 2);
        leader.pausedFor(
            () -> await().atMost(PATIENCE).until(() -> Leaders.of(cluster, other, url) != leader));
        send(other, url, 1);
        awaitSent(other, 7);
      } finally {
        first.shutdownNow();
        other.shutdownNow();
      }
    }
  }

  private static void awaitSent(ManagedChannel channel, long messages) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(() ->
            assertThat(
                    ConsoleGrpc.newBlockingStub(channel)
                        .listQueueFigures(ListQueueFiguresRequest.getDefaultInstance())
                        .getQueuesList())
                .singleElement()
                .extracting(QueueFigures::getVisible, QueueFigures::getSent)
                .containsExactly(messages, messages));
  }

  private static void send(ManagedChannel channel, String url, int messages) {
    for (int i = 0; i < messages; i++) {
      SqsGrpc.newBlockingStub(channel)
          .sendMessage(
              SendMessageRequest.newBuilder().setQueueUrl(url).setMessageBody("tea").build());
    }
  }
}
