package io.tern.conformance.firehose;

import static io.tern.conformance.firehose.Firehose.DESTINATION;
import static io.tern.conformance.firehose.Firehose.ROLE;
import static io.tern.conformance.firehose.Firehose.fromStream;
import static io.tern.conformance.firehose.Firehose.invalid;
import static io.tern.conformance.firehose.Firehose.toEndpoint;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.DeliveryStreamStats;
import io.tern.proto.console.ListDeliveryStreamStatsRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.sns.SnsClient;

/** The three sources of delivery streams, and a destination that is down. */
@OnEachDeployment
class FirehoseSourcesTest {
  private static final Duration WITHIN = Duration.ofMinutes(2);

  private final Deployment deployment;
  private final Firehose firehose;
  private final String name;
  private final Collector collector = new Collector();

  FirehoseSourcesTest(Deployment deployment) throws IOException {
    this.deployment = deployment;
    this.firehose = Firehose.of(deployment);
    this.name = deployment.newName("source");
  }

  @AfterEach
  void stop() {
    firehose.delete(name);
    collector.close();
  }

  @Test
  void aStreamIsReadFromTheCreationOnAndParentsBeforeChildren() {
    try (KinesisClient kinesis =
        AwsClients.client(KinesisClient.builder(), deployment.endpoint())) {
      Consumer<String> put =
          text ->
              kinesis.putRecord(
                  r -> r.streamName(name).partitionKey("k").data(SdkBytes.fromUtf8String(text)));
      kinesis.createStream(r -> r.streamName(name).shardCount(1));
      put.accept("too early");
      firehose.create(name, toEndpoint(collector.url("/down"), "k").andThen(fromStream(name)));
      invalid(() -> firehose.put(name, "direct"))
          .isEqualTo(
              "This operation is not permitted on KinesisStreamAsSource delivery stream type.");

      put.accept("parent 1");
      await().atMost(WITHIN).until(() -> !collector.refusedIds().isEmpty());
      put.accept("parent 2");
      kinesis.updateShardCount(
          r -> r.streamName(name).targetShardCount(2).scalingType("UNIFORM_SCALING"));
      put.accept("child");
      kinesis.updateShardCount(
          r -> r.streamName(name).targetShardCount(1).scalingType("UNIFORM_SCALING"));
      put.accept("grandchild");
      redirect("/up");

      awaitRecords("parent 1", "parent 2", "child", "grandchild");
      assertThat(collector.refusedIds()).containsExactly(collector.requests().getFirst().id());
      kinesis.deleteStream(r -> r.streamName(name));
      assertThat(stats(name).getReader().getLastError()).endsWith("has been deleted.");
    }
  }

  @Test
  void aTopicWritesToTheDeliveryStreamOfItsSubscription() {
    String arn = firehose.create(name, toEndpoint(collector.url("/"), "k"));
    try (SnsClient sns = AwsClients.client(SnsClient.builder(), deployment.endpoint())) {
      String topic = sns.createTopic(r -> r.name(name)).topicArn();
      sns.subscribe(r ->
          r.topicArn(topic)
              .protocol("firehose")
              .endpoint(arn)
              .attributes(Map.of("SubscriptionRoleArn", ROLE, "RawMessageDelivery", "true")));
      sns.publish(r -> r.topicArn(topic).message("tea"));

      awaitRecords("tea\n");
      sns.deleteTopic(r -> r.topicArn(topic));
    }
  }

  @Test
  void aDeadDestinationDelaysNobodyAndIsNamedWithItsCause() {
    String healthy = name + "-healthy";
    firehose.create(name, toEndpoint(collector.url("/down?token=secret"), "first key"));
    firehose.create(healthy, toEndpoint(collector.url("/"), "second key"));
    firehose.put(name, "waits");
    await().atMost(WITHIN).until(() -> stats(name).getReader().getFailing());

    firehose.put(healthy, "passes");
    awaitRecords("passes");
    DeliveryStreamStats dead = stats(name);
    assertThat(dead.getDestination()).isEqualTo(collector.url("/down"));
    assertThat(dead.getReader().getLastError())
        .contains("closed for repairs")
        .doesNotContain("secret");
    assertThat(dead.getReader().getRecordsBehind()).isEqualTo(1);
    assertThat(stats(healthy).getReader().getFailing()).isFalse();

    redirect("/up");
    awaitRecords("passes", "waits");
    assertThat(collector.requests())
        .as("a key is not sent to another URL")
        .extracting(Collector.Request::accessKey)
        .containsExactly("second key", "");
    await().atMost(WITHIN).until(() -> stats(name).getReader().getRecordsBehind() == 0);
    assertThat(stats(name).getReader().getFailing()).isFalse();
    firehose.delete(healthy);
  }

  @Test
  void aDeliveryStreamThatIsCreatedAgainBeginsEmpty() {
    firehose.create(name, toEndpoint(collector.url("/down"), "k"));
    firehose.put(name, "old");
    firehose.delete(name);
    firehose.create(name, toEndpoint(collector.url("/"), "k"));
    firehose.put(name, "new");

    awaitRecords("new");
  }

  private void redirect(String path) {
    firehose
        .next()
        .updateDestination(r ->
            r.deliveryStreamName(name)
                .currentDeliveryStreamVersionId("1")
                .destinationId(DESTINATION)
                .httpEndpointDestinationUpdate(http ->
                    http.endpointConfiguration(endpoint -> endpoint.url(collector.url(path)))));
  }

  private void awaitRecords(String... texts) {
    await().atMost(WITHIN).until(() -> collector.records().size() >= texts.length);
    assertThat(collector.records()).containsExactly(texts);
  }

  private DeliveryStreamStats stats(String stream) {
    return ConsoleGrpc.newBlockingStub(deployment.grpc())
        .listDeliveryStreamStats(
            ListDeliveryStreamStatsRequest.newBuilder().setName(stream).build())
        .getDeliveryStreams(0);
  }
}
