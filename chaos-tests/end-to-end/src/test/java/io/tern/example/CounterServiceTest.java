package io.tern.example;

import static io.tern.conformance.ClosedRun.OWNER;
import static io.tern.example.CounterClient.ARN;
import static io.tern.example.CounterClient.total;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NewCheckpoints;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.client.TernClient;
import io.tern.conformance.ClosedRun;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.CheckAccessRequest;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.Policy;
import io.tern.proto.access.User;
import io.tern.proto.example.CounterGrpc;
import io.tern.proto.example.GetRequest;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service that no production file knows works on three nodes like those that are built in. */
@Tag("cluster")
class CounterServiceTest {
  private static final Duration WITHIN = Duration.ofMinutes(2);
  private static final ClusterSpec SPEC =
      ClusterSpec.ofNodes("example", 3)
          .partitions(1)
          .snapshotLogBytes(NewCheckpoints.LOG_BYTES)
          .leavesAtOnce()
          .withFlags(ClosedRun.FLAGS.toArray(String[]::new));
  private static final String ONLY_VISITS =
      "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"counter:Add\",\"Resource\":\"%svisits\"}}"
          .formatted(ARN);

  @Test
  void itIsServedAuthorizedMeasuredAndReplicated() {
    try (TernCluster cluster =
        TernCluster.startAfter(
            SPEC,
            all -> all.nodes().forEach(node -> node.reconfigure(ExampleNode::insteadOfTheJar)))) {
      awaitCommands(client(cluster, 0, OWNER));

      for (int node = 0; node < 3; node++) {
        assertThat(client(cluster, node, OWNER).add("visits", 2))
            .isEqualTo(total("visits", 2 + 2L * node));
        assertThat(client(cluster, 2 - node, OWNER).get("visits"))
            .isEqualTo(total("visits", 2 + 2L * node));
      }
      ClosedRun.declareKeys(cluster);
      assertThat(cluster.node(1).metrics()).contains("\ncounter_additions_total 1.0");
      hasItsOwnErrors(client(cluster, 0, OWNER));
      // What came so far is restored from a checkpoint, and the rest from the log.
      NewCheckpoints.force(cluster, cluster.nodes());
      needsItsAction(cluster);

      cluster.nodes().forEach(NodeProcess::kill);
      cluster.node(1).start();
      cluster.node(2).start();
      cluster.node(1).awaitReady();
      cluster.node(2).awaitReady();

      awaitCommands(client(cluster, 1, OWNER));
      assertThat(client(cluster, 1, OWNER).get("visits")).isEqualTo(total("visits", 7));
      assertThat(client(cluster, 2, OWNER).add("visits", 1)).isEqualTo(total("visits", 8));
    }
  }

  /** A service takes commands once its partition has a leader. */
  private static void awaitCommands(CounterClient client) {
    await().atMost(WITHIN).until(() -> client.add("first", 0), total("first", 0)::equals);
  }

  private static void hasItsOwnErrors(CounterClient owner) {
    assertThat(owner.add("third", 1)).isEqualTo(total("third", 1));
    assertThat(owner.add("fourth", 1))
        .startsWith("400 ")
        .contains("\"__type\":\"LimitExceededException\"");
    assertThat(owner.call("Multiply", "{}")).contains("UnknownOperationException");
  }

  private static void needsItsAction(TernCluster cluster) {
    try (TernClient owner =
        TernClient.builder()
            .endpoints(cluster.grpcTargets().getFirst())
            .accessKey(OWNER, OWNER)
            .build()) {
      Declaration.Builder ann =
          Declaration.newBuilder()
              .addPolicies(Policy.newBuilder().setName("visits").setDocument(ONLY_VISITS))
              .addUsers(User.newBuilder().setName("ann").addPolicies("visits"))
              .addKeys(
                  AccessKey.newBuilder().setId("anns_key").setUser("ann").setSecret("anns_key"));
      owner.call(
          AccessGrpc.getApplyAccessMethod(),
          ApplyAccessRequest.newBuilder().setDeclaration(ann).build());

      CounterClient client = client(cluster, 0, "anns_key");
      assertThat(client.add("visits", 1)).isEqualTo(total("visits", 7));
      assertThat(client.add("third", 1)).contains("AccessDeniedException", "counter:Add");
      assertThat(client.get("visits")).contains("AccessDeniedException", "counter:Get");
      assertThat(
              client.call("Add", "{\"ResourceARN\":\"arn:aws:kinesis:us-east-1:0:stream/visits\"}"))
          .contains("AccessDeniedException");

      CheckAccessRequest.Builder check =
          CheckAccessRequest.newBuilder()
              .setPrincipal("ann")
              .setAction("counter:Add")
              .setResource(ARN + "visits");
      assertThat(owner.call(AccessGrpc.getCheckAccessMethod(), check.build()).getAllowed())
          .isTrue();
      GetRequest get = GetRequest.newBuilder().setResourceArn(ARN + "visits").build();
      assertThat(owner.call(CounterGrpc.getGetMethod(), get).getValue()).isEqualTo(7);
    }
  }

  static CounterClient client(TernCluster cluster, int node, String key) {
    return new CounterClient(cluster.endpoints().get(node), key);
  }
}
