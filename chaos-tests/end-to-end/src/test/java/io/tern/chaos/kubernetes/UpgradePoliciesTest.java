package io.tern.chaos.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.QueueDrain;
import io.tern.chaos.SdkClient;
import io.tern.chaos.restart.SdkLoad;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * The procedures of docs/operation/upgrades.md, besides the plain rolling one. A changed annotation
 * stands for the new version: what versions mean to each other is tested by MixedVersionsTest.
 * Every case begins and ends with three ready nodes.
 */
@Tag("alone")
@Tag("kubernetes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpgradePoliciesTest {
  private static final String VERSION =
      "patches.statefulSet.spec.template.metadata.annotations.version";
  private static final String PARTITION =
      "patches.statefulSet.spec.updateStrategy.rollingUpdate.partition";

  private static final Duration GONE_WITHIN = Duration.ofMinutes(5);

  private final TernRelease tern = TernRelease.install();

  @AfterAll
  void remove() {
    tern.close();
  }

  @Test
  void allAtOnceLosesNothing() {
    Set<String> sent;
    try (SqsClient sqs = SdkClient.of(tern.endpoint())) {
      sent = send(sqs, "all-at-once", 20);
    }
    tern.kubectl().run("scale", "statefulset/tern", "--replicas=0");
    await("no node is left").atMost(GONE_WITHIN).until(() -> tern.pods().isEmpty());
    tern.set(VERSION, "all-at-once");
    assertThat(tern.podIds()).hasSize(3);
    assertThat(received(tern.endpoint(), "all-at-once")).isEqualTo(sent);
  }

  @Test
  void nobodyNoticesAnAdditionalBatch() {
    Map<String, String> before = tern.podIds();
    SdkLoad.unnoticed(
        "additional-batch",
        tern.endpoint(),
        seen -> {
          tern.set("replicas", 4);
          tern.awaitSettled();
          tern.set(VERSION, "additional-batch");
          tern.remove(3, "tern-3");
          seen.awaitCalls();
        });
    assertThat(tern.podIds().values()).hasSize(3).doesNotContainAnyElementsOf(before.values());
  }

  @Test
  void newNodesServeBesideOldOnesAndTheWayBackIsOpen() {
    Map<String, Object> values = tern.values();
    Map<String, String> old = tern.podIds();
    tern.set(Map.of("replicas", 6, PARTITION, 3, VERSION, "immutable"));
    tern.awaitSettled();
    assertThat(tern.podIds()).hasSize(6).containsAllEntriesOf(old);
    assertThat(tern.tern("cluster", "nodes")).contains("tern-3", "tern-4", "tern-5");

    tern.remove(3, "tern-5", "tern-4", "tern-3");
    tern.back(values);
    assertThat(tern.podIds()).as("old nodes were never touched").isEqualTo(old);
  }

  @Test
  void oneNodeHasTheNewVersionFirst() {
    Map<String, String> before = tern.podIds();
    tern.set(Map.of(PARTITION, 2, VERSION, "split"));
    Map<String, String> split = tern.podIds();
    assertThat(split).containsEntry("tern-0", before.get("tern-0"));
    assertThat(split).containsEntry("tern-1", before.get("tern-1"));
    assertThat(split.get("tern-2")).isNotEqualTo(before.get("tern-2"));

    tern.unset(PARTITION);
    assertThat(tern.podIds())
        .containsEntry("tern-2", split.get("tern-2"))
        .doesNotContainEntry("tern-0", before.get("tern-0"))
        .doesNotContainEntry("tern-1", before.get("tern-1"));
  }

  @Test
  void sendersMoveToAnotherCluster() {
    tern.kubectl()
        .run("expose", "service", "tern", "--name=queues", "--type=NodePort", "--port=9324");
    try (TernRelease green = tern.another("green")) {
      for (URI endpoint : List.of(tern.endpoint(), green.endpoint())) {
        try (SqsClient sqs = SdkClient.of(endpoint)) {
          sqs.createQueue(r -> r.queueName("orders"));
        }
      }
      Set<String> sent;
      try (SteadySender sender = SteadySender.start(tern.endpoint("queues"), "orders")) {
        sender.awaitMore();
        String selector = "{\"spec\":{\"selector\":{\"app.kubernetes.io/instance\":\"green\"}}}";
        tern.kubectl().run("patch", "service", "queues", "--patch", selector);
        tern.kubectl().run("rollout", "restart", "statefulset/tern");
        tern.awaitReady();
        sender.awaitMore();
        sent = sender.stop();
      }
      Set<String> blue = received(tern.endpoint(), "orders");
      Set<String> moved = received(green.endpoint(), "orders");
      assertThat(blue).isNotEmpty();
      assertThat(moved).isNotEmpty();
      blue.addAll(moved);
      assertThat(blue).containsAll(sent);
    }
  }

  private static Set<String> send(SqsClient sqs, String queue, int count) {
    String url = sqs.createQueue(r -> r.queueName(queue)).queueUrl();
    Set<String> sent = new TreeSet<>();
    IntStream.range(0, count)
        .mapToObj(Integer::toString)
        .forEach(body -> {
          sqs.sendMessage(r -> r.queueUrl(url).messageBody(body));
          sent.add(body);
        });
    return sent;
  }

  private static Set<String> received(URI endpoint, String queue) {
    try (SqsClient sqs = SdkClient.of(endpoint)) {
      return new TreeSet<>(
          QueueDrain.bodies(sqs, sqs.getQueueUrl(r -> r.queueName(queue)).queueUrl()));
    }
  }
}
