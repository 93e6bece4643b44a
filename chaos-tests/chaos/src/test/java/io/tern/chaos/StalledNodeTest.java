package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.tern.chaos.container.Capability;
import io.tern.chaos.container.ClusterOptions;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.container.Machine;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.cluster.DescribeClusterRequest;
import io.tern.proto.cluster.Node;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** A node whose disk hangs hands over, says why, serves nothing with old policies, and exits. */
@Tag("faults")
class StalledNodeTest {
  private static final Duration WITHIN = Duration.ofMinutes(2);

  @Test
  void aNodeWithAHungDiskGetsOutOfTheWayAndReturns() {
    Machine machine = Machine.probe().lean(Set.of(Capability.DISKS));
    assumeTrue(machine.has(Capability.DISKS), () -> String.valueOf(machine.missing()));
    try (ContainerCluster cluster =
        ContainerCluster.start(machine, ClusterOptions.of("stalled").withPartitions(1))) {
      ContainerNode sick =
          cluster.nodes().stream().filter(node -> node.led().contains(1)).findAny().orElseThrow();
      ContainerNode healthy =
          cluster.nodes().stream().filter(node -> node != sick).findAny().orElseThrow();
      try (SqsClient atSick = cluster.secrets().clients().sqs(sick.endpoint(), WITHIN);
          SqsClient atHealthy = cluster.secrets().clients().sqs(healthy.endpoint(), WITHIN)) {
        eventually(() -> atSick.createQueue(r -> r.queueName("orders")));
        eventually(() -> send(atSick, "before"));

        sick.disk().hang();
        try {
          eventually(() -> send(atHealthy, "during"));
          eventually(() -> atHealthy.createQueue(r -> r.queueName("unknown-to-the-sick-node")));
          eventually(() -> assertThat(stalledNodes(healthy)).containsExactly(sick.nodeId()));
          assertGivesUp(sick, atSick);
        } finally {
          sick.disk().heal();
        }

        sick.awaitEnd();
        assertThat(sick.exitCode()).isEqualTo(70);
        sick.start();
        cluster.awaitReady();
        Set<String> received = new HashSet<>();
        eventually(() -> {
          atSick
              .receiveMessage(r -> r.queueUrl("orders"))
              .messages()
              .forEach(each -> received.add(each.body()));
          assertThat(received).contains("before", "during");
        });
      }
    }
  }

  private static void assertGivesUp(ContainerNode sick, SqsClient sqs) {
    eventually(() -> assertThat(sick.said("leadership given up partition=1")).isPositive());
    eventually(() -> assertThat(sick.get("/health/ready").body()).startsWith("stalled: the disk"));
    assertThat(sick.get("/health/ready?degraded=ok").statusCode()).isEqualTo(503);
    eventually(
        () -> assertThat(sick.get("/metrics").body()).containsPattern("tern_node_stalled\\S* 1"));
    eventually(() ->
        assertThatThrownBy(() -> send(sqs, "late"))
            .isInstanceOf(SqsException.class)
            .hasMessageContaining("out of date"));
    eventually(() -> assertThat(sick.said("the node stops: it is stuck: the disk")).isOne());
  }

  private static List<String> stalledNodes(ContainerNode asked) {
    ManagedChannel channel = ManagedChannelBuilder.forTarget(asked.grpc()).usePlaintext().build();
    try {
      return ClusterGrpc.newBlockingStub(channel)
          .describeCluster(DescribeClusterRequest.getDefaultInstance())
          .getNodesList()
          .stream()
          .filter(Node::getStalled)
          .map(Node::getId)
          .toList();
    } finally {
      channel.shutdownNow();
    }
  }

  private static void send(SqsClient sqs, String body) {
    sqs.sendMessage(r -> r.queueUrl("orders").messageBody(body));
  }

  private static void eventually(Runnable step) {
    await()
        .atMost(WITHIN)
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptions()
        .untilAsserted(step::run);
  }
}
