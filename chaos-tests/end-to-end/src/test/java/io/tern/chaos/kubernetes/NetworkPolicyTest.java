package io.tern.chaos.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which ports of a node another pod reaches. Skipped where the network enforces no policy. */
@Tag("alone")
@Tag("kubernetes")
class NetworkPolicyTest {
  private static final int HTTP = 9324;
  private static final int ADMIN = 9325;
  private static final int PEER = 9326;
  private static final int RAFT = 9327;
  private static final int GRPC = 9328;
  private static final Duration ENFORCED_WITHIN = Duration.ofMinutes(3);
  private static final String NOBODY =
      """
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: nobody}
      spec: {podSelector: {}, policyTypes: [Ingress]}
      """;

  @TempDir private Path folder = Path.of("");

  @Test
  void onlyNodesReachThePortsOfNodesAndOnlyWhoIsNamedTheOthers() throws IOException {
    try (TernRelease tern = TernRelease.install()) {
      Kubectl kubectl = tern.kubectl();
      tern.set("networkPolicy.enabled", false);
      assertThat(reached(tern, HTTP, ADMIN, PEER, RAFT, GRPC)).hasSize(5);
      kubectl.run("create", "--filename=" + Files.writeString(folder.resolve("no.yaml"), NOBODY));
      assumeTrue(
          reached(tern, HTTP, HTTP, HTTP).size() < 3, "this network enforces no NetworkPolicy");
      kubectl.run("delete", "networkpolicy/nobody");

      tern.unset("networkPolicy.enabled");
      awaitReached(tern, HTTP, ADMIN, GRPC);

      tern.set(
          Map.of(
              "networkPolicy.clients[0].namespaceSelector.matchLabels.queues", "allowed",
              "networkPolicy.monitoring[0].namespaceSelector.matchLabels.metrics", "allowed"));
      awaitReached(tern);
      // New connections between nodes, and those of the release's own Job, get through.
      tern.set(Map.of("options.relaxed", true, "definitions.queues.kept.tags.team", "shop"));
      tern.awaitJobs();
      assertThat(tern.tern("queue", "list")).contains("kept");

      kubectl.run("label", "namespace", kubectl.namespace(), "queues=allowed");
      awaitReached(tern, HTTP, GRPC);
      kubectl.run("label", "namespace", kubectl.namespace(), "queues-", "metrics=allowed");
      awaitReached(tern, ADMIN);
    }
  }

  private void awaitReached(TernRelease tern, Integer... ports) {
    await("the policy is in force")
        .atMost(ENFORCED_WITHIN)
        .untilAsserted(
            () -> assertThat(reached(tern, HTTP, ADMIN, PEER, RAFT, GRPC)).containsExactly(ports));
  }

  /** Those that take a connection, whatever they then make of a call. */
  private List<Integer> reached(TernRelease tern, int... ports) throws IOException {
    String node = tern.pods().getFirst().at("/status/podIP").asText();
    List<Integer> reached = new ArrayList<>();
    for (int port : ports) {
      String said =
          new ClientPods(tern.kubectl(), folder)
              .run(
                  "stranger",
                  "get-queue-attributes",
                  "--no-sign-request",
                  "--cli-connect-timeout=1",
                  "--cli-read-timeout=1",
                  "'--endpoint-url=http://" + node + ":" + port + "'");
      if (!said.contains("Connect timeout") && !said.contains("Could not connect")) {
        reached.add(port);
      }
    }
    return reached;
  }
}
