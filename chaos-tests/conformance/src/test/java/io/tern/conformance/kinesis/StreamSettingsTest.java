package io.tern.conformance.kinesis;

import static io.tern.conformance.kinesis.Kinesis.ACCOUNT;
import static io.tern.conformance.kinesis.Kinesis.arn;
import static io.tern.conformance.kinesis.Kinesis.bytes;
import static io.tern.conformance.kinesis.Kinesis.invalid;
import static io.tern.conformance.kinesis.Kinesis.notFound;
import static io.tern.conformance.kinesis.Kinesis.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.ConsumerDescription;
import software.amazon.awssdk.services.kinesis.model.DescribeLimitsResponse;
import software.amazon.awssdk.services.kinesis.model.DisableEnhancedMonitoringResponse;
import software.amazon.awssdk.services.kinesis.model.ListStreamConsumersResponse;
import software.amazon.awssdk.services.kinesis.model.ListStreamsResponse;
import software.amazon.awssdk.services.kinesis.model.ListTagsForStreamResponse;
import software.amazon.awssdk.services.kinesis.model.StreamDescription;

/** Creating, describing, listing, configuring and deleting streams. */
@OnEachDeployment
class StreamSettingsTest {
  private final Deployment deployment;
  private final Kinesis kinesis;

  StreamSettingsTest(Deployment deployment) {
    this.deployment = deployment;
    this.kinesis = Kinesis.of(deployment);
  }

  @Test
  void aNewStreamIsActiveOnEveryNodeUntilItIsDeleted() {
    String name = kinesis.newStream(3);

    StreamDescription stream =
        kinesis.next().describeStream(r -> r.streamARN(arn(name)).limit(2)).streamDescription();
    assertThat(stream.streamName()).isEqualTo(name);
    assertThat(stream.streamStatusAsString()).isEqualTo("ACTIVE");
    assertThat(stream.streamModeDetails().streamModeAsString()).isEqualTo("PROVISIONED");
    assertThat(stream.retentionPeriodHours()).isEqualTo(24);
    assertThat(stream.encryptionTypeAsString()).isEqualTo("NONE");
    assertThat(stream.streamCreationTimestamp())
        .isCloseTo(Instant.now(), within(1, ChronoUnit.HOURS));
    assertThat(stream.hasMoreShards()).isTrue();
    assertThat(stream.shards())
        .extracting(shard -> shard.hashKeyRange().startingHashKey())
        .containsExactly("0", "113427455640312821154458202477256070485");
    refused(
            "ResourceInUseException",
            () -> kinesis.next().createStream(r -> r.streamName(name).shardCount(1)))
        .isEqualTo("Stream %s under account %s already exists.", name, ACCOUNT);

    kinesis.next().deleteStream(r -> r.streamName(name));
    notFound(() -> kinesis.summary(name))
        .isEqualTo("Stream %s under account %s not found.", name, ACCOUNT);
  }

  @Test
  void eachRegionHasItsOwnStreamsQuotaAndAccountSettings() {
    Region region = Region.of(deployment.newName("region"));
    try (KinesisClient client = Kinesis.client(deployment.endpoint(), region, "test")) {
      client.createStream(r -> r.streamName("b").shardCount(2));
      client.createStream(r -> r.streamName("a"));

      ListStreamsResponse first = client.listStreams(r -> r.limit(1));
      assertThat(first.hasMoreStreams()).isTrue();
      assertThat(first.streamSummaries().getFirst().streamARN())
          .isEqualTo("arn:aws:kinesis:%s:%s:stream/a", region, ACCOUNT);
      ListStreamsResponse second = client.listStreams(r -> r.nextToken(first.nextToken()));
      assertThat(second.streamNames()).containsExactly("b");
      assertThat(second.nextToken()).isNull();
      assertThat(client.listStreams(r -> r.exclusiveStartStreamName("b")).streamNames()).isEmpty();
      DescribeLimitsResponse limits = client.describeLimits();
      assertThat(List.of(limits.openShardCount(), limits.onDemandStreamCount()))
          .containsExactly(6, 1);

      Runnable warm =
          () -> client.updateStreamWarmThroughput(r -> r.streamName("a").warmThroughputMiBps(20));
      refused("ValidationException", warm::run).contains("UpdateAccountSettings");
      client.updateAccountSettings(
          r -> r.minimumThroughputBillingCommitment(c -> c.status("ENABLED")));
      warm.run();
      assertThat(
              client
                  .describeStreamSummary(r -> r.streamName("a"))
                  .streamDescriptionSummary()
                  .warmThroughput()
                  .currentMiBps())
          .isEqualTo(20);
    }
  }

  @Test
  void tooManyShardsAreRefusedByTheLimitThatIsDescribed() {
    int limit = kinesis.next().describeLimits().shardLimit();

    refused("LimitExceededException", () -> kinesis.newStream(Integer.MAX_VALUE))
        .contains("Limit: " + limit + ".", "from this request: " + Integer.MAX_VALUE);
    refused("LimitExceededException", () -> kinesis.newStream(1_001))
        .isEqualTo("A stream can have at most 1000 open shards.");
  }

  @Test
  void retentionMovesOnlyInTheDirectionOfTheCall() {
    String name = kinesis.newStream(1);
    IntConsumer increase =
        hours ->
            kinesis
                .next()
                .increaseStreamRetentionPeriod(r -> r.streamName(name).retentionPeriodHours(hours));
    IntConsumer decrease =
        hours ->
            kinesis
                .next()
                .decreaseStreamRetentionPeriod(r -> r.streamName(name).retentionPeriodHours(hours));

    increase.accept(24);
    increase.accept(30);
    invalid(() -> increase.accept(25)).endsWith("(30 hours). Use DecreaseRetentionPeriod API.");
    invalid(() -> decrease.accept(31)).endsWith("(30 hours). Use IncreaseRetentionPeriod API.");
    invalid(() -> decrease.accept(23)).startsWith("Minimum allowed retention period is 24 hours.");
    invalid(() -> increase.accept(8_761)).endsWith("(8761 hours) is too long.");
    decrease.accept(26);

    assertThat(kinesis.summary(name).retentionPeriodHours()).isEqualTo(26);
    assertThat(kinesis.summary(name).streamStatusAsString()).isEqualTo("ACTIVE");
  }

  @Test
  void onlyOnDemandStreamsDistributeAutomaticallyAndOnlyOthersAreResharded() {
    invalid(() -> kinesis.newStream(r -> r.shardCount(1).recordDistributionStrategy("AUTO")));
    invalid(() ->
        kinesis.newStream(r -> r.shardCount(1).streamModeDetails(m -> m.streamMode("ON_DEMAND"))));
    String name = kinesis.newStream(r -> r.recordDistributionStrategy("AUTO"));
    Runnable provision =
        () ->
            kinesis
                .next()
                .updateStreamMode(r ->
                    r.streamARN(arn(name)).streamModeDetails(m -> m.streamMode("PROVISIONED")));

    String shard = kinesis.next().putRecord(r -> r.streamName(name).data(bytes("tea"))).shardId();
    assertThat(
            kinesis.records(
                kinesis.iterator(name, 0, r -> r.shardId(shard).shardIteratorType("TRIM_HORIZON"))))
        .singleElement()
        .satisfies(record -> assertThat(record.partitionKey()).isNull());
    refused("ValidationException", () -> kinesis.scale(name, 8)).endsWith("On-Demand mode.");
    invalid(provision::run).contains("AUTO");

    kinesis
        .next()
        .updateStreamRecordDistributionStrategy(
            r -> r.streamARN(arn(name)).recordDistributionStrategy("USER_PARTITION_KEY"));
    provision.run();
    kinesis.scale(name, 2);
    assertThat(kinesis.summary(name).openShardCount()).isEqualTo(2);
  }

  @Test
  void monitoringAndEncryptionAreStoredAndReturned() {
    String name = kinesis.newStream(1);
    KinesisClient client = kinesis.next();

    client.enableEnhancedMonitoring(r -> r.streamName(name).shardLevelMetricsWithStrings("ALL"));
    DisableEnhancedMonitoringResponse disabled =
        client.disableEnhancedMonitoring(
            r -> r.streamName(name).shardLevelMetricsWithStrings("IncomingBytes"));
    assertThat(disabled.currentShardLevelMetrics()).hasSize(7);
    assertThat(kinesis.summary(name).enhancedMonitoring().getFirst().shardLevelMetrics())
        .hasSize(6)
        .isEqualTo(disabled.desiredShardLevelMetrics());

    client.startStreamEncryption(r -> r.streamName(name).encryptionType("KMS").keyId("alias/k"));
    assertThat(kinesis.summary(name).keyId()).isEqualTo("alias/k");
    client.stopStreamEncryption(r -> r.streamName(name).encryptionType("KMS").keyId("alias/k"));
    assertThat(kinesis.summary(name).encryptionTypeAsString()).isEqualTo("NONE");
    assertThat(kinesis.summary(name).keyId()).isNull();
  }

  @Test
  void tagsAreCheckedAndListedInPages() {
    String name = kinesis.newStream(r -> r.shardCount(1).tags(Map.of("b", "1", "c:d", "é x")));
    Consumer<Map<String, String>> add =
        tags -> kinesis.next().addTagsToStream(r -> r.streamName(name).tags(tags));
    add.accept(Map.of("a", "", "b", "2", "z", "9"));
    kinesis.next().removeTagsFromStream(r -> r.streamName(name).tagKeys("z", "absent"));

    invalid(() -> add.accept(Map.of("a;b", "1"))).startsWith("Some tags contain invalid");
    invalid(() -> add.accept(Map.of("aws:a", "1"))).endsWith("System tags cannot be modified.");
    invalid(() -> add.accept(Map.of("tern:throughput-limits", "yes"))).contains("true or false");
    Map<String, String> many =
        IntStream.range(0, 48).boxed().collect(Collectors.toMap(i -> "k" + i, _ -> ""));
    invalid(() -> add.accept(many)).contains("more than 50 tags");

    ListTagsForStreamResponse page =
        kinesis
            .next()
            .listTagsForStream(r -> r.streamName(name).exclusiveStartTagKey("a").limit(1));
    assertThat(page.tags()).extracting(t -> t.key() + "=" + t.value()).containsExactly("b=2");
    assertThat(page.hasMoreTags()).isTrue();
    assertThat(kinesis.next().listTagsForResource(r -> r.resourceARN(arn(name))).tags())
        .extracting(tag -> tag.key())
        .containsExactly("a", "b", "c:d");
  }

  @Test
  void consumersAreRegisteredListedAndKeepTheirStreamFromDeletion() {
    String name = kinesis.newStream(1);
    String b = register(name, "b");
    register(name, "a");
    assertThat(b).matches(arn(name) + "/consumer/b:\\d{10}");
    refused("ResourceInUseException", () -> register(name, "b")).contains("already exists");

    ListStreamConsumersResponse first =
        kinesis.next().listStreamConsumers(r -> r.streamARN(arn(name)).maxResults(1));
    assertThat(
            kinesis
                .next()
                .listStreamConsumers(r -> r.streamARN(arn(name)).nextToken(first.nextToken()))
                .consumers())
        .extracting(consumer -> consumer.consumerARN())
        .containsExactly(b);
    ConsumerDescription described =
        kinesis.next().describeStreamConsumer(r -> r.consumerARN(b)).consumerDescription();
    assertThat(described.streamARN()).isEqualTo(arn(name));
    assertThat(described.consumerStatusAsString()).isEqualTo("ACTIVE");
    notFound(() -> kinesis.next().describeStreamConsumer(r -> r.consumerARN(b + "0")));

    kinesis.next().deregisterStreamConsumer(r -> r.streamARN(arn(name)).consumerName("b"));
    notFound(() -> kinesis.next().describeStreamConsumer(r -> r.consumerARN(b)));
    assertThat(kinesis.summary(name).consumerCount()).isEqualTo(1);
    refused("ResourceInUseException", () -> kinesis.next().deleteStream(r -> r.streamName(name)))
        .contains("EnforceConsumerDeletion");
    kinesis.next().deleteStream(r -> r.streamName(name).enforceConsumerDeletion(true));
  }

  @Test
  void aConsumersArnIsNeverTakenForItsStreams() {
    String name = kinesis.newStream(1);
    String consumer = register(name, "c");
    String policy =
        """
        {"Statement": {"Effect": "Allow", "Principal": {"AWS": "111111111111"},
         "Action": "kinesis:SubscribeToShard", "Resource": "%s"}}\
        """
            .formatted(consumer);
    kinesis.next().tagResource(r -> r.resourceARN(consumer).tags(Map.of("x", "1")));
    kinesis.next().untagResource(r -> r.resourceARN(consumer).tagKeys("team"));
    kinesis.next().putResourcePolicy(r -> r.resourceARN(consumer).policy(policy));

    assertThat(kinesis.next().listTagsForResource(r -> r.resourceARN(consumer)).tags())
        .extracting(tag -> tag.key())
        .containsExactly("x");
    assertThat(kinesis.next().listTagsForStream(r -> r.streamName(name)).tags()).isEmpty();
    assertThat(policy(consumer)).isEqualTo(policy);
    assertThat(policy(arn(name))).isEqualTo("{}");
    invalid(() -> kinesis.next().deleteStream(r -> r.streamARN(consumer)));
    for (String bad : List.of("{not json", policy.replace("Allow", "Permit"))) {
      invalid(() -> kinesis.next().putResourcePolicy(r -> r.resourceARN(consumer).policy(bad)))
          .startsWith("Policy validation error: ");
    }

    kinesis.next().deleteResourcePolicy(r -> r.resourceARN(consumer));
    notFound(() -> kinesis.next().deleteResourcePolicy(r -> r.resourceARN(consumer)))
        .isEqualTo("No resource policy found for resource ARN %s.", consumer);
  }

  private String policy(String arn) {
    return kinesis.next().getResourcePolicy(r -> r.resourceARN(arn)).policy();
  }

  private String register(String stream, String name) {
    return kinesis
        .next()
        .registerStreamConsumer(
            r -> r.streamARN(arn(stream)).consumerName(name).tags(Map.of("team", "tea")))
        .consumer()
        .consumerARN();
  }
}
