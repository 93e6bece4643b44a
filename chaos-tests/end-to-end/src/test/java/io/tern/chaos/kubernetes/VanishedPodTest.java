package io.tern.chaos.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tern.chaos.QueueDrain;
import io.tern.chaos.SdkClient;
import io.tern.chaos.container.Shell;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A leader's pod vanishes without closing its connections, and returns with another address. */
@Tag("alone")
@Tag("kubernetes")
class VanishedPodTest {
  /** One for each data partition. */
  private static final int QUEUES = 6;

  /** Well below the 15 minutes after which Linux ends a dead connection by itself. */
  private static final Duration READY_WITHIN = Duration.ofMinutes(5);

  @Test
  void itRejoinsWithoutHelpAndNothingIsLost() throws IOException {
    assumeTrue(
        System.getenv("TERN_OWN_KUBERNETES") != null,
        "packets can be dropped only in the cluster that make kubernetes starts");
    Map<String, SteadySender> senders = new LinkedHashMap<>();
    try (TernRelease tern = TernRelease.install()) {
      URI endpoint = tern.endpoint();
      try (SqsClient sqs = SdkClient.usual(endpoint)) {
        for (int i = 0; i < QUEUES; i++) {
          String name = "orders-" + i;
          senders.put(
              sqs.createQueue(r -> r.queueName(name)).queueUrl(),
              SteadySender.ignoringFailures(endpoint, name));
        }
        senders.values().forEach(SteadySender::awaitMore);

        String leader = busiestLeader(tern);
        List<String> old = addresses(tern, leader);
        old.forEach(address -> Shell.run("kubernetes/black-hole.sh", address));
        // The new leaders now have time to call the old address.
        senders.values().forEach(SteadySender::awaitMore);
        replace(tern, leader);
        assertThat(addresses(tern, leader)).doesNotContainAnyElementsOf(old);
        senders.values().forEach(SteadySender::awaitMore);

        senders.values().forEach(SteadySender::close);
        senders.forEach((url, sender) -> {
          Set<String> acknowledged = sender.stop();
          assertThat(QueueDrain.bodies(sqs, url)).as(url).containsAll(acknowledged);
        });
        assertThat(tern.pods())
            .filteredOn(pod -> !pod.at("/metadata/name").asText().equals(leader))
            .map(pod -> pod.at("/status/containerStatuses/0/restartCount").asInt(-1))
            .as("restarts of the other nodes")
            .containsExactly(0, 0);
      } finally {
        senders.values().forEach(SteadySender::close);
      }
    }
  }

  private static String busiestLeader(TernRelease tern) throws IOException {
    String printed = tern.tern("cluster", "nodes", "--output=json");
    // The JVM may print notices first.
    JsonNode nodes =
        new ObjectMapper().readTree(printed.substring(printed.indexOf('{'))).get("nodes");
    return nodes
        .valueStream()
        .max(Comparator.comparingInt(node -> node.get("partitionsLed").asInt()))
        .orElseThrow()
        .get("id")
        .asText();
  }

  private static List<String> addresses(TernRelease tern, String pod) {
    return tern.kubectl()
        .json("get", "pod", pod, "--output=json")
        .at("/status/podIPs")
        .findValuesAsText("ip");
  }

  private static void replace(TernRelease tern, String pod) {
    tern.kubectl().run("delete", "pod", pod, "--force", "--grace-period=0");
    Instant deleted = Instant.now();
    await("three pods are ready")
        .atMost(READY_WITHIN)
        .pollInterval(Duration.ofSeconds(2))
        .until(() ->
            tern.pods().stream()
                    .filter(each -> each.at("/status/containerStatuses/0/ready").asBoolean())
                    .count()
                == 3);
    System.out.printf(
        "%s was ready %d s after its deletion%n",
        pod, Duration.between(deleted, Instant.now()).toSeconds());
  }
}
