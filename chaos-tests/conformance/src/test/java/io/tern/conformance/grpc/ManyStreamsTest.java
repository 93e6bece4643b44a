package io.tern.conformance.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import io.tern.client.OutgoingMessage;
import io.tern.client.Producer;
import io.tern.client.TernClient;
import io.tern.conformance.ClosedRun;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.SqsGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Ten thousand consumers on one node. The node has 384 MiB of heap and as much for buffers, and
 * ends itself when it needs more: so it is the node that proves that its memory is bounded.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("limits")
class ManyStreamsTest {
  private static final int STREAMS = 10_000;
  private static final int CONNECTIONS = 4;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final TernCluster node = ClosedRun.start(ClusterSpec.ofNodes("many-streams", 1));
  private final List<ManagedChannel> channels =
      IntStream.range(0, CONNECTIONS).mapToObj(number -> connect()).toList();

  private ManagedChannel connect() {
    return NettyChannelBuilder.forTarget(node.grpcTargets().getFirst())
        .usePlaintext()
        .intercept(ClosedRun.signers())
        .directExecutor()
        .build();
  }

  @AfterAll
  void stop() {
    channels.forEach(ManagedChannel::shutdownNow);
    node.close();
  }

  @Test
  void eachOfManyConsumersGetsItsMessage() {
    String url =
        SqsGrpc.newBlockingStub(channels.getFirst())
            .createQueue(CreateQueueRequest.newBuilder().setQueueName("many").build())
            .getQueueUrl();
    List<ConsumeClient> consumers = new ArrayList<>();
    for (int number = 0; number < STREAMS; number++) {
      consumers.add(
          ConsumeClient.open(
                  channels.get(number % CONNECTIONS),
                  ConsumeClient.queue(url).setVisibilityTimeout(600).build())
              .credit(1));
    }
    await().atMost(PATIENCE).until(() -> gauge("tern_grpc_streams") == STREAMS);

    // None has credit for two, so nobody can have the message of another.
    try (TernClient client =
            TernClient.builder().endpoints(node.grpcTargets()).accessKey("test", "test").build();
        Producer producer = client.producer(url).build()) {
      for (int number = 0; number < STREAMS; number++) {
        var _ = producer.send(OutgoingMessage.of("message " + number));
      }
      producer.flush();
      assertThat(producer.statistics().acknowledged()).isEqualTo(STREAMS);
    }
    await()
        .atMost(PATIENCE)
        .until(() -> consumers.stream().noneMatch(each -> each.deliveries().isEmpty()));
    assertThat(consumers).allMatch(each -> each.deliveries().size() == 1 && !each.hasEnded());
    assertThat(consumers.stream().flatMap(each -> each.bodies().stream()).distinct())
        .hasSize(STREAMS);

    consumers.forEach(each -> each.acknowledge(1));
    await()
        .atMost(PATIENCE)
        .until(() -> consumers.stream().noneMatch(each -> each.done().isEmpty()));
    assertThat(node.node(0).isAlive()).isTrue();
  }

  private double gauge(String name) {
    return node.node(0)
        .metrics()
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
        .sum();
  }
}
