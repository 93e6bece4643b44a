package io.tern.push;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.commandline.Outcome;
import io.tern.commandline.Tern;
import io.tern.setup.Checkout;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** Nodes that send to providers on loopback, with clients and the steps that the cases share. */
final class PushCluster implements AutoCloseable {

  static final String ARN = "arn:aws:sns:us-east-1:000000000000:";
  static final String[] CLOSED_AND_ENCRYPTED = {
    "--access=closed",
    "--root-access-key=OWNER",
    "--root-secret-key=the-long-secret-of-the-owner",
    "--master-key="
        + Base64.getEncoder().encodeToString("a master key of thirty-two bytes".getBytes(UTF_8))
  };

  private static final AwsCredentials OWNER =
      AwsBasicCredentials.create("OWNER", "the-long-secret-of-the-owner");

  final TernCluster cluster;
  final SnsClient sns;
  final SqsClient sqs;
  private final Path folder;

  /**
   * @param apns the URL of production, or empty to leave APNs off; the sandbox is the mock
   */
  PushCluster(ClusterSpec spec, Keys keys, String apns, ProviderMock mock) {
    try {
      folder = Files.createTempDirectory(Checkout.tests("target"), "push");
      Files.writeString(folder.resolve("ca"), Keys.pem(keys.authority.certificate()));
      Files.writeString(
          folder.resolve("key"),
          "AWS_ACCESS_KEY_ID=%s%nAWS_SECRET_ACCESS_KEY=%s"
              .formatted(OWNER.accessKeyId(), OWNER.secretAccessKey()));
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
    cluster =
        TernCluster.start(
            spec.partitions(2)
                .leavesAtOnce()
                .withFlags(
                    "--push-providers=" + (apns.isEmpty() ? "FCM" : "APNS,FCM"),
                    "--apns-url=" + (apns.isEmpty() ? mock.url() : apns),
                    "--apns-sandbox-url=" + mock.url(),
                    "--fcm-url=" + mock.url(),
                    "--fcm-token-url=" + mock.url() + "/token",
                    "--delivery-ca=" + folder.resolve("ca").toAbsolutePath()));
    sns = AwsClients.client(SnsClient.builder(), cluster.endpoints().getFirst(), OWNER);
    sqs = AwsClients.client(SqsClient.builder(), cluster.endpoints().getFirst(), OWNER);
  }

  Outcome tern(String... words) {
    return Tern.execute(
        Stream.concat(
                Stream.of(words),
                Stream.of(
                    "--endpoint=" + cluster.grpcTargets().getFirst(),
                    "--credentials=" + folder.resolve("key")))
            .toArray(String[]::new));
  }

  /** Runs a command of the test mode. */
  void control(String... words) {
    Tern.execute(
            Stream.of(
                    List.of("test"),
                    List.of(words),
                    List.of("--url=" + cluster.endpoints().getFirst()))
                .flatMap(List::stream)
                .toArray(String[]::new))
        .done();
  }

  @CanIgnoreReturnValue
  String application(String platform, String name, Map<String, String> attributes) {
    return sns.createPlatformApplication(
            r -> r.platform(platform).name(name).attributes(attributes))
        .platformApplicationArn();
  }

  void set(String application, Map<String, String> attributes) {
    sns.setPlatformApplicationAttributes(
        r -> r.platformApplicationArn(application).attributes(attributes));
  }

  @CanIgnoreReturnValue
  String device(String application, int number) {
    return sns.createPlatformEndpoint(
            r -> r.platformApplicationArn(application).token(ProviderMock.token(number)))
        .endpointArn();
  }

  /** Subscribes the devices to the topic, which is created if need be. Returns its ARN. */
  @CanIgnoreReturnValue
  String subscribe(String topic, String application, int from, int until) {
    String arn = sns.createTopic(r -> r.name(topic)).topicArn();
    numbers(from, until).parallelStream()
        .forEach(number ->
            sns.subscribe(r ->
                r.topicArn(arn).protocol("application").endpoint(device(application, number))));
    return arn;
  }

  List<Integer> disabled(String application) {
    return sns
        .listEndpointsByPlatformApplicationPaginator(r -> r.platformApplicationArn(application))
        .endpoints()
        .stream()
        .filter(each -> "false".equals(each.attributes().get("Enabled")))
        .map(each -> Integer.parseInt(each.attributes().getOrDefault("Token", ""), 16))
        .sorted()
        .toList();
  }

  /** Creates a topic whose messages go raw into a queue of the same name. Returns its ARN. */
  String eventTopic(String name) {
    String arn = sns.createTopic(r -> r.name(name)).topicArn();
    sqs.createQueue(r -> r.queueName(name));
    sns.subscribe(r ->
        r.topicArn(arn)
            .protocol("sqs")
            .endpoint(arn.replace(":sns:", ":sqs:"))
            .attributes(Map.of("RawMessageDelivery", "true")));
    return arn;
  }

  /** Takes at least so many events from that queue. */
  List<JsonObject> events(String queue, int least) {
    List<JsonObject> events = new ArrayList<>();
    eventually(() -> {
      for (Message each :
          sqs.receiveMessage(
                  r -> r.queueUrl(queue).maxNumberOfMessages(10).visibilityTimeout(43_200))
              .messages()) {
        events.add(new JsonObject(each.body()));
      }
      assertThat(events).hasSizeGreaterThanOrEqualTo(least);
    });
    return events;
  }

  String logs() throws IOException {
    StringBuilder all = new StringBuilder();
    for (NodeProcess node : cluster.nodes()) {
      all.append(Files.readString(node.log()));
    }
    return all.toString();
  }

  double lost() {
    return cluster.node(0).metric("sns_number_of_notifications_dropped_total");
  }

  static Map<String, MessageAttributeValue> attributes(Map<String, String> texts) {
    Map<String, MessageAttributeValue> values = new HashMap<>();
    texts.forEach((name, text) ->
        values.put(
            name, MessageAttributeValue.builder().dataType("String").stringValue(text).build()));
    return values;
  }

  static List<Integer> numbers(int from, int until) {
    return IntStream.range(from, until).boxed().toList();
  }

  static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(20))
        .untilAsserted(assertion);
  }

  @Override
  public void close() {
    sns.close();
    sqs.close();
    cluster.close();
  }
}
