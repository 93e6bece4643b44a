package io.tern.push;

import static io.tern.push.PushCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.DeviceTopic;
import io.tern.commandline.Tern;
import io.tern.push.ProviderMock.Answer;
import io.tern.state.limits.PushLimits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.Endpoint;
import software.amazon.awssdk.services.sns.model.Subscription;

/**
 * Reaches and moves many devices, half on each provider. {@code make measure NAME=devices} sets
 * their number.
 */
@Tag("system")
class ManyDevicesTest {

  private static final int DEVICES = Integer.getInteger("tern.push.devices", 1_000);

  private final Keys keys = new Keys();
  private final ProviderMock mock = new ProviderMock(keys);

  private int deletedDevice;

  @TempDir private Path folder = Path.of("");

  @AfterEach
  void stop() {
    mock.close();
  }

  /** A call takes 100 ms, one in 500 never ends, and 5 % of the tokens are stale. */
  @Test
  @Tag("limits")
  void broadcast() {
    try (PushCluster node = start("many-devices")) {
      subscribe(node);
      Set<Integer> hung = ConcurrentHashMap.newKeySet();
      mock.latencyMillis = 100;
      mock.lowersStreams = true;
      Map<String, Long> lastSeconds = new ConcurrentHashMap<>();
      long startNanos = System.nanoTime();
      mock.answer =
          push -> {
            if (push.device() % 500 != 1) {
              lastSeconds.put(
                  push.isApple() ? "APNs" : "FCM",
                  Duration.ofNanos(System.nanoTime() - startNanos).toSeconds());
              return push.device() % 20 == 0 ? Answer.stale(push) : Answer.OK;
            }
            return hung.add(push.device()) ? Answer.HANG : Answer.OK;
          };
      Duration cpuBefore = cpu(node);
      node.sns.publish(r -> r.topicArn(PushCluster.ARN + "news").message("tea"));
      await()
          .atMost(Duration.ofMinutes(10))
          .until(() -> mock.answered.get() + hung.size() >= DEVICES);
      System.out.printf(
          "%d devices called in %.1f s with %.1f s of CPU, over %d connections%n",
          DEVICES,
          (System.nanoTime() - startNanos) / 1e9,
          cpu(node).minus(cpuBefore).toMillis() / 1e3,
          mock.connections.size());
      System.out.println("seconds until each provider's last call: " + lastSeconds);
      assertAllReachedOnce(startNanos);
      // APNs needs more: a hung call blocks a connection that a stale token has left one stream.
      long toGoogle =
          mock.accepted.stream()
              .filter(push -> !push.isApple())
              .map(ProviderMock.Push::connection)
              .distinct()
              .count();
      System.out.println("connections to FCM: " + toGoogle);
      assertThat(toGoogle).isLessThan(PushLimits.CONNECTIONS / 4);
    }
  }

  private void assertAllReachedOnce(long startNanos) {
    int alive = DEVICES - DEVICES / 20;
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> mock.accepted.size() >= alive && Set.copyOf(mock.reached()).size() == alive);
    System.out.printf(
        "with the retries of those that hung: %.1f s; %d duplicates%n",
        (System.nanoTime() - startNanos) / 1e9, mock.accepted.size() - alive);
    assertThat(mock.accepted.size() - alive).as("duplicates").isZero();
  }

  @Tag("clients")
  @Test
  void anImportContinuesAfterAKillAndTheDevicesKeepTheirArns() throws Exception {
    try (PushCluster source = start("devices-from");
        PushCluster target = start("devices-to")) {
      String android = PushCluster.ARN + "app/GCM/news";
      List<String> devices = subscribe(source);
      String filtered = addSpecialCases(source, android, devices);
      Path progress = folder.resolve("progress");
      String[] command = {
        "import",
        "--from=" + source.cluster.endpoints().getFirst(),
        "--from-region=us-east-1",
        "--progress-file=" + progress
      };
      Tern tern = new Tern(Map.of("TERN_ENDPOINT", target.cluster.grpcTargets().getFirst()), 1_800);
      long startNanos = System.nanoTime();
      for (String list : List.of("app/GCM", "ListSubscriptionsByTopic")) {
        Process killed = tern.start(Files.createTempFile(folder, "killed", ""), command);
        await()
            .pollInterval(Duration.ofMillis(5))
            .atMost(Duration.ofMinutes(10))
            .until(() -> Files.exists(progress) && Files.readString(progress).contains(list));
        killed.destroyForcibly().waitFor();
      }
      target.cluster.node(0).kill();
      target.cluster.node(0).start();
      target.cluster.node(0).awaitReady();

      assertThat(tern.run(command).done().out())
          .containsPattern("APNS_SANDBOX/news +copied 0 more devices")
          .containsPattern("news +copied \\d+ more subscriptions?")
          .contains("1 subscription of news is left out, because: ", "does not reveal the keys");
      System.out.printf(
          "%d devices moved in %.1f s%n", DEVICES, (System.nanoTime() - startNanos) / 1e9);
      assertThat(progress).doesNotExist();
      assertThat(subscriptions(target.sns))
          .hasSize(DEVICES)
          .allMatch(subscriptions(source.sns)::contains);
      for (String application : List.of(android, PushCluster.ARN + "app/APNS_SANDBOX/news")) {
        assertThat(endpoints(target.sns, application))
            .isEqualTo(endpoints(source.sns, application));
        target.set(
            application, application.equals(android) ? keys.serviceAccount() : keys.appleToken());
      }
      assertWorks(target, android, filtered);
    }
  }

  /** Returns the ARN of a device whose subscription has a filter. */
  private String addSpecialCases(PushCluster source, String android, List<String> devices) {
    // Its subscription is on the first page, and is left out before the import is killed.
    String deleted =
        source
            .sns
            .listSubscriptionsByTopic(r -> r.topicArn(PushCluster.ARN + "news"))
            .subscriptions()
            .stream()
            .map(Subscription::endpoint)
            .filter(each -> !each.equals(devices.getFirst()))
            .findFirst()
            .orElseThrow();
    deletedDevice = devices.indexOf(deleted);
    source.sns.setEndpointAttributes(r ->
        r.endpointArn(devices.getFirst())
            .attributes(Map.of("Enabled", "false", "CustomUserData", "<ann> ☕")));
    source.sns.deleteEndpoint(r -> r.endpointArn(deleted));
    String filtered = source.device(android, DEVICES + 1);
    source.sns.setEndpointAttributes(
        r -> r.endpointArn(filtered).attributes(Map.of("Token", ProviderMock.token(DEVICES))));
    source.sns.subscribe(r ->
        r.topicArn(PushCluster.ARN + "news")
            .protocol("application")
            .endpoint(filtered)
            .attributes(Map.of("FilterPolicy", "{\"kind\":[\"coffee\"]}")));
    source.set(android, Map.of("EventEndpointCreated", source.eventTopic("welcome")));
    source.tern("sms", "opt-out", "+15550100").done();
    source.sns.setSMSAttributes(r -> r.attributes(Map.of("DefaultSenderID", "Shop")));
    return filtered;
  }

  private void assertWorks(PushCluster target, String android, String filtered) {
    assertThat(target.sns.listPhoneNumbersOptedOut().phoneNumbers()).containsExactly("+15550100");
    assertThat(target.sns.getSMSAttributes().attributes()).containsEntry("DefaultSenderID", "Shop");
    String added = target.device(android, DEVICES + 2);
    assertThat(target.events("welcome", 1))
        .extracting(each -> each.getString("EndpointArn"))
        .containsExactly(added);
    target.sns.publish(r -> r.topicArn(PushCluster.ARN + "news").message("tea"));
    await().atMost(Duration.ofMinutes(10)).until(() -> mock.answered.get() >= DEVICES - 2);
    assertThat(mock.reached())
        .isEqualTo(
            PushCluster.numbers(1, DEVICES).stream()
                .filter(each -> each != deletedDevice)
                .toList());
    target.sns.publish(r -> r.targetArn(filtered).message("for you"));
    eventually(() -> assertThat(mock.reached().getLast()).isEqualTo(DEVICES));
  }

  private static List<Endpoint> endpoints(SnsClient sns, String application) {
    return sns
        .listEndpointsByPlatformApplicationPaginator(r -> r.platformApplicationArn(application))
        .endpoints()
        .stream()
        .toList();
  }

  private static Set<Subscription> subscriptions(SnsClient sns) {
    return sns
        .listSubscriptionsByTopicPaginator(r -> r.topicArn(PushCluster.ARN + "news"))
        .subscriptions()
        .stream()
        .collect(Collectors.toSet());
  }

  private PushCluster start(String name) {
    return new PushCluster(ClusterSpec.ofNodes(name, 1).heap("512m"), keys, mock.url(), mock);
  }

  /** Returns the ARNs of the devices. */
  private List<String> subscribe(PushCluster node) {
    List<String> devices = new ArrayList<>();
    for (String platform : List.of("APNS_SANDBOX", "GCM")) {
      DeviceTopic half =
          new DeviceTopic(
              () -> ClusterClients.PLAIN.tern(node.cluster.grpcTargets()),
              "news",
              platform,
              platform.equals("GCM") ? keys.serviceAccount() : keys.appleToken(),
              ProviderMock::token);
      List<String> created = half.createEndpoints(devices.size(), devices.size() + DEVICES / 2);
      half.subscribe(created);
      devices.addAll(created);
    }
    return devices;
  }

  private static Duration cpu(PushCluster node) {
    return ProcessHandle.of(node.cluster.node(0).pid())
        .flatMap(each -> each.info().totalCpuDuration())
        .orElse(Duration.ZERO);
  }
}
