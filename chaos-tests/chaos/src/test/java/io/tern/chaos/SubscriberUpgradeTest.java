package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.setup.Release;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.Endpoint;
import software.amazon.awssdk.services.sns.model.Subscription;

/**
 * Takes over the data of the last release that kept all endpoints and subscriptions in its heap.
 */
@Tag("upgrade")
class SubscriberUpgradeTest {
  /** Enough for a migration of several steps. */
  private static final int ENDPOINTS = 1_200;

  private static final int OLD_SUBSCRIBERS = 30;
  private static final int ALL_SUBSCRIBERS = 400;
  private static final ClusterSpec SPEC =
      ClusterSpec.ofNodes("subscriber-upgrade", 1)
          .partitions(1)
          .snapshotLogBytes(NewCheckpoints.LOG_BYTES)
          .leavesAtOnce();

  private final Upgrade upgrade = new Upgrade(Release.FOURTH);
  private final PushLedger ledger = new PushLedger();

  private record Listing(List<Endpoint> endpoints, List<Subscription> subscriptions) {}

  @Test
  void subscribersAndWaitingDeliveriesSurviveTheUpgradeAndAKill() {
    try (PushGateway gateway = new PushGateway("127.0.0.1", 0, ledger);
        TernCluster cluster = upgrade.startOld(gateway.usedBy(SPEC));
        SnsClient sns = SnsSdkClient.of(cluster.endpoints().getFirst())) {
      NodeProcess node = cluster.node(0);
      DeviceTopic topic = new DeviceTopic(cluster);
      List<String> endpoints = createEndpoints(sns, topic);
      List<String> subscriptions = topic.subscribe(endpoints.subList(0, OLD_SUBSCRIBERS));
      ledger.refuse(_ -> true);
      publish(sns, topic, 0);
      // One waiting notification is in a checkpoint, and the other only in the log.
      NewCheckpoints.force(cluster, cluster.nodes());
      publish(sns, topic, 1);
      Listing before = list(sns, topic);

      upgrade.allAtOnce(cluster);
      node.kill();
      node.start();
      node.awaitReady();

      Listing after = list(sns, topic);
      assertThat(after.endpoints()).containsExactlyInAnyOrderElementsOf(before.endpoints());
      assertThat(after.subscriptions()).isEqualTo(before.subscriptions());
      assertThat(topic.createEndpoints(0, ENDPOINTS)).isEqualTo(endpoints);
      List<String> all = topic.subscribe(endpoints.subList(0, ALL_SUBSCRIBERS));
      assertThat(all.subList(0, OLD_SUBSCRIBERS)).isEqualTo(subscriptions);
      assertThat(list(sns, topic).subscriptions())
          .extracting(Subscription::subscriptionArn)
          .containsExactlyInAnyOrderElementsOf(all);

      ledger.refuse(_ -> false);
      publish(sns, topic, 2);
      ledger.awaitExactly(2, ALL_SUBSCRIBERS);
      ledger.awaitExactly(1, OLD_SUBSCRIBERS);
      ledger.awaitExactly(0, OLD_SUBSCRIBERS);
      await("one list counts the deliveries to all new subscribers")
          .atMost(Duration.ofMinutes(1))
          .until(() ->
              node.metric("sns_number_of_notifications_delivered")
                  >= ALL_SUBSCRIBERS - OLD_SUBSCRIBERS);
    }
  }

  /** Device 0 gets its token later, so its ARN cannot be derived from that token. */
  private static List<String> createEndpoints(SnsClient sns, DeviceTopic topic) {
    List<String> others = topic.createEndpoints(2 * ENDPOINTS, 2 * ENDPOINTS + 2);
    sns.setEndpointAttributes(
        r -> r.endpointArn(others.getFirst()).attributes(Map.of("Token", PushGateway.token(0))));
    sns.setEndpointAttributes(r ->
        r.endpointArn(others.getLast())
            .attributes(Map.of("Enabled", "false", "CustomUserData", "uninstalled")));
    List<String> endpoints = topic.createEndpoints(0, ENDPOINTS);
    assertThat(endpoints).startsWith(others.getFirst());
    return endpoints;
  }

  private static Listing list(SnsClient sns, DeviceTopic topic) {
    return new Listing(
        sns
            .listEndpointsByPlatformApplicationPaginator(
                r -> r.platformApplicationArn(topic.application()))
            .endpoints()
            .stream()
            .toList(),
        sns.listSubscriptionsByTopicPaginator(r -> r.topicArn(topic.arn())).subscriptions().stream()
            .toList());
  }

  private static void publish(SnsClient sns, DeviceTopic topic, int message) {
    sns.publish(r -> r.topicArn(topic.arn()).message(PushGateway.text(message)));
  }
}
