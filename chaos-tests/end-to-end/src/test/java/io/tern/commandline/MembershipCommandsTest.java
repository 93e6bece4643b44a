package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.SdkClient;
import io.tern.chaos.TernCluster;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

/** An operator grows a cluster, changes its settings and takes a node out, by commands only. */
@Tag("cluster")
class MembershipCommandsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  @Test
  void aNodeJoinsPartitionsAreAddedAndAnotherNodeIsRemoved() {
    try (TernCluster cluster =
        TernCluster.start(ClusterSpec.ofNodes("command-members", 3).partitions(6).leavesAtOnce())) {
      Tern tern = Tern.inProcess(cluster.grpcTargets().get(1));
      changesThatAreTakenBack(tern);

      cluster.join().awaitReady();
      await("n4 is known", () -> node(tern, "n4").path("state").asText().equals("active"));
      JsonNode settings =
          tern.run("cluster", "settings", "--partitions", "8", "--output", "json").json();
      assertThat(settings.get("partitions").asInt()).isEqualTo(8);
      await("eight partitions", () -> status(tern).get("ledPartitions").asInt() == 9);
      queuesGoEverywhere(cluster, tern);

      assertThat(tern.run("cluster", "remove", "n1").done().out())
          .isEqualTo("node \"n1\" holds nothing any more\n");
      assertThat(tern.run("cluster", "partitions").done().out()).doesNotContain("n1");
      assertThat(node(tern, "n1").isMissingNode()).isTrue();
      var _ = cluster.node(0).stop();
      await("healthy", () -> status(tern).get("healthy").asBoolean());
      // What has left for good is not missed.
      tern.run("cluster", "drain", "n4").done();
      tern.run("cluster", "add", "n1")
          .failed(
              1,
              "The node \"n1\" was removed permanently. It can join again with an empty data"
                  + " directory. (InvalidParameterValue)");
    }
  }

  private static void changesThatAreTakenBack(Tern tern) {
    assertThat(tern.run("cluster", "settings", "--leader-zone", "zone-b").done().out())
        .containsPattern("leader zone +zone-b");
    assertThat(tern.run("cluster", "settings", "--leader-zone", "").done().out())
        .containsPattern("leader zone +any");
    // What is taken out for now can be put back before anything has moved.
    tern.run("cluster", "remove", "n3", "--for-now", "--no-wait").done();
    assertThat(node(tern, "n3").get("state").asText()).isEqualTo("draining");
    tern.run("cluster", "add", "n3").done();
    assertThat(node(tern, "n3").get("state").asText()).isEqualTo("active");
  }

  /**
   * New partitions are as good as the first ones: through any node, with a replica there or not.
   */
  private static void queuesGoEverywhere(TernCluster cluster, Tern tern) {
    for (int i = 0; i < 16; i++) {
      try (SqsClient sqs = SdkClient.patient(cluster.endpoints().get(i % 4))) {
        String name = "queue-" + i;
        String url = sqs.createQueue(r -> r.queueName(name)).queueUrl();
        sqs.sendMessage(r -> r.queueUrl(url).messageBody(name));
        assertThat(sqs.receiveMessage(r -> r.queueUrl(url).waitTimeSeconds(5)).messages())
            .singleElement()
            .satisfies(message -> assertThat(message.body()).isEqualTo(name));
      }
    }
    JsonNode partitions = tern.run("cluster", "partitions", "--output", "json").json();
    assertThat(partitions.get("partitions"))
        .filteredOn(partition -> partition.get("number").asInt() > 0)
        .hasSize(8)
        .allSatisfy(partition -> assertThat(partition.get("queues").asInt()).isPositive());
  }

  private static JsonNode status(Tern tern) {
    return tern.run("cluster", "status", "--output", "json").json();
  }

  private static JsonNode node(Tern tern, String id) {
    JsonNode nodes = tern.run("cluster", "nodes", "--output", "json").json().get("nodes");
    return StreamSupport.stream(nodes.spliterator(), false)
        .filter(node -> node.get("id").asText().equals(id))
        .findFirst()
        .orElseGet(() -> nodes.path("absent"));
  }

  private static void await(String what, BooleanSupplier condition) {
    org.awaitility.Awaitility.await(what)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .until(condition::getAsBoolean);
  }
}
