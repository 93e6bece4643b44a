package io.tern.conformance.grpc;

import io.grpc.ManagedChannel;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.conformance.ClosedRun;
import io.tern.proto.messaging.LocateRequest;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.SqsGrpc;

/**
 * A new queue, for tests that take its first leader away.
 *
 * @param channel to another node than that
 */
record FailoverQueue(
    TernCluster cluster, String url, NodeProcess firstLeader, ManagedChannel channel)
    implements AutoCloseable {

  static FailoverQueue in(TernCluster cluster) {
    ManagedChannel any = ClosedRun.channel(cluster.grpcTargets().getFirst());
    try {
      String url =
          SqsGrpc.newBlockingStub(any)
              .createQueue(CreateQueueRequest.newBuilder().setQueueName("failover").build())
              .getQueueUrl();
      NodeProcess leader = leader(cluster, any, url);
      NodeProcess other =
          cluster.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
      return new FailoverQueue(cluster, url, leader, ClosedRun.channel(other.address().grpc()));
    } finally {
      any.shutdownNow();
    }
  }

  boolean hasAnotherLeader() {
    return leader(cluster, channel, url) != firstLeader;
  }

  private static NodeProcess leader(TernCluster cluster, ManagedChannel channel, String url) {
    LocateRequest request = LocateRequest.newBuilder().setQueueUrl(url).build();
    return cluster.leader(() -> MessagingGrpc.newBlockingStub(channel).locate(request));
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
