package io.tern.conformance.grpc;

import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.conformance.ClosedRun;
import io.tern.proto.messaging.LocateRequest;
import io.tern.proto.messaging.MessagingGrpc;
import java.time.Duration;

/** Finds the leader of a queue, for tests that take it away. */
final class Leaders {
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private Leaders() {}

  static NodeProcess of(TernCluster cluster, ManagedChannel channel, String url) {
    LocateRequest request = LocateRequest.newBuilder().setQueueUrl(url).build();
    String leader =
        await()
            .atMost(PATIENCE)
            .until(
                () -> MessagingGrpc.newBlockingStub(channel).locate(request).getNodeId(),
                id -> !id.isEmpty());
    return cluster.nodes().stream()
        .filter(node -> node.address().nodeId().equals(leader))
        .findFirst()
        .orElseThrow();
  }

  /** gRPC to another node than that. */
  static ManagedChannel beside(TernCluster cluster, NodeProcess leader) {
    NodeProcess other =
        cluster.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
    return ClosedRun.channel(other.address().grpc());
  }
}
