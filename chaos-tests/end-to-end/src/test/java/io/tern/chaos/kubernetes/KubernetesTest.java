package io.tern.chaos.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.SdkClient;
import io.tern.chaos.container.Shell;
import io.tern.chaos.restart.SdkLoad;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;

/**
 * What docs/operation/kubernetes.md promises. Every case begins and ends with three ready nodes.
 */
@Tag("alone")
@Tag("kubernetes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KubernetesTest {
  private static final Duration BUDGET_KNOWN_WITHIN = Duration.ofMinutes(1);
  private static final Duration DECLARED_WITHIN = Duration.ofMinutes(3);
  private static final String ZONE = "topology.kubernetes.io/zone";

  private final TernRelease tern = TernRelease.install();

  @AfterAll
  void remove() {
    tern.close();
  }

  @Test
  void anSdkSendsAndReceivesThroughTheService() {
    try (SqsClient sqs = SdkClient.of(tern.endpoint())) {
      String url = sqs.createQueue(r -> r.queueName("orders")).queueUrl();
      sqs.sendMessage(r -> r.queueUrl(url).messageBody("one tea, please"));
      assertThat(sqs.receiveMessage(r -> r.queueUrl(url).waitTimeSeconds(5)).messages())
          .singleElement()
          .satisfies(message -> assertThat(message.body()).isEqualTo("one tea, please"));
    }
  }

  @Test
  void declaredQueuesAreMade() {
    tern.set("definitions.queues.declared.attributes.VisibilityTimeout", 61);
    try (SqsClient sqs = SdkClient.of(tern.endpoint())) {
      await("the queue is there as declared")
          .atMost(DECLARED_WITHIN)
          .ignoreExceptionsInstanceOf(QueueDoesNotExistException.class)
          .until(() -> {
            String url = sqs.getQueueUrl(r -> r.queueName("declared")).queueUrl();
            return sqs.getQueueAttributes(
                    r -> r.queueUrl(url).attributeNames(QueueAttributeName.VISIBILITY_TIMEOUT))
                .attributes()
                .containsValue("61");
          });
    }
  }

  @Test
  void nobodyNoticesARollingUpgrade() {
    Map<String, String> before = tern.podIds();
    SdkLoad.unnoticed(
        "upgrade",
        tern.endpoint(),
        seen -> {
          tern.set("options.relaxed", true);
          seen.awaitCalls();
        });
    assertThat(tern.podIds().values()).hasSize(3).doesNotContainAnyElementsOf(before.values());
  }

  @Test
  void nobodyNoticesADeletedPod() {
    SdkLoad.unnoticed(
        "deleted-pod",
        tern.endpoint(),
        seen -> {
          tern.kubectl().run("delete", "pod", "tern-1");
          tern.awaitReady();
          seen.awaitCalls();
        });
  }

  @Test
  void nobodyNoticesThatNodesComeAndGo() {
    SdkLoad.unnoticed(
        "five-nodes",
        tern.endpoint(),
        seen -> {
          tern.set("replicas", 5);
          assertThat(tern.tern("cluster", "nodes")).contains("tern-3", "tern-4");
          seen.awaitCalls();
          tern.remove(3, "tern-4", "tern-3");
          seen.awaitCalls();
        });
    assertThat(tern.tern("cluster", "nodes")).doesNotContain("tern-3", "tern-4");
  }

  /** The first one goes on: the others copy what it has. */
  @Test
  void aNodeAloneGetsCompanyWithoutARestart() {
    try (TernRelease small = tern.another("small")) {
      Map<String, String> first = small.podIds();
      try (SqsClient sqs = SdkClient.of(small.endpoint())) {
        String url = sqs.createQueue(r -> r.queueName("kept")).queueUrl();
        sqs.sendMessage(r -> r.queueUrl(url).messageBody("since it was alone"));
        small.set("replicas", 3);
        small.awaitSettled();
        assertThat(small.podIds()).hasSize(3).containsAllEntriesOf(first);
        assertThat(sqs.receiveMessage(r -> r.queueUrl(url).waitTimeSeconds(5)).messages())
            .singleElement()
            .satisfies(message -> assertThat(message.body()).isEqualTo("since it was alone"));
      }
    }
  }

  @Test
  void oneNodeAtATimeIsEvicted() {
    await("the budget is known")
        .atMost(BUDGET_KNOWN_WITHIN)
        .until(() -> tern.kubectl().evict("tern-2").isOk());
    Shell.Result second = tern.kubectl().evict("tern-0");
    assertThat(second.isOk()).isFalse();
    assertThat(second.output()).contains("disruption budget");
    tern.kubectl().run("wait", "--for=delete", "pod/tern-2", "--timeout=5m");
    tern.awaitReady();
  }

  @Test
  void nodesAreSpreadOverZonesAndKnowThem() {
    Map<String, String> zones =
        tern.kubectl().objects("nodes", "--selector=" + ZONE).stream()
            .collect(
                Collectors.toMap(
                    machine -> machine.at("/metadata/name").asText(),
                    machine -> machine.at("/metadata/labels").get(ZONE).asText()));
    int places = Math.min(3, new HashSet<>(zones.values()).size());
    assumeTrue(places > 1, "the machines are in one zone");

    Set<String> used =
        tern.pods().stream()
            .map(pod -> zones.getOrDefault(pod.at("/spec/nodeName").asText(), "none"))
            .collect(Collectors.toSet());
    assertThat(used).hasSize(places);
    assertThat(tern.tern("cluster", "nodes")).contains(used);
  }
}
