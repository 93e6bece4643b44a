package io.tern.conformance.firehose;

import static io.tern.conformance.firehose.Firehose.BUCKET;
import static io.tern.conformance.firehose.Firehose.DESTINATION;
import static io.tern.conformance.firehose.Firehose.ROLE;
import static io.tern.conformance.firehose.Firehose.fromStream;
import static io.tern.conformance.firehose.Firehose.invalid;
import static io.tern.conformance.firehose.Firehose.record;
import static io.tern.conformance.firehose.Firehose.refused;
import static io.tern.conformance.firehose.Firehose.toBucket;
import static io.tern.conformance.firehose.Firehose.toEndpoint;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.AwsClients;
import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.firehose.model.CreateDeliveryStreamRequest;
import software.amazon.awssdk.services.firehose.model.DeliveryStreamDescription;
import software.amazon.awssdk.services.firehose.model.DestinationDescription;
import software.amazon.awssdk.services.firehose.model.ExtendedS3DestinationConfiguration;
import software.amazon.awssdk.services.firehose.model.ExtendedS3DestinationDescription;
import software.amazon.awssdk.services.firehose.model.ListDeliveryStreamsResponse;
import software.amazon.awssdk.services.firehose.model.ListTagsForDeliveryStreamResponse;
import software.amazon.awssdk.services.firehose.model.Processor;
import software.amazon.awssdk.services.firehose.model.ProcessorParameter;
import software.amazon.awssdk.services.firehose.model.PutRecordBatchResponse;
import software.amazon.awssdk.services.firehose.model.PutRecordBatchResponseEntry;
import software.amazon.awssdk.services.firehose.model.Tag;
import software.amazon.awssdk.services.firehose.model.UpdateDestinationRequest;
import software.amazon.awssdk.services.kinesis.KinesisClient;

/** The operations of Firehose, with AWS's defaults and errors. */
@OnEachDeployment
class FirehoseApiTest {
  private final Deployment deployment;
  private final Firehose firehose;
  private final String name;

  FirehoseApiTest(Deployment deployment) {
    this.deployment = deployment;
    this.firehose = Firehose.of(deployment);
    this.name = deployment.newName("hose");
  }

  @Test
  void aDeliveryStreamIsDescribedWithItsDefaultsAndDeleted() {
    assertThat(firehose.create(name, toBucket()))
        .isEqualTo("arn:aws:firehose:us-east-1:000000000000:deliverystream/" + name);
    refused("ResourceInUseException", () -> firehose.create(name, toBucket()))
        .isEqualTo("Firehose " + name + " under accountId 000000000000 already exists");

    DeliveryStreamDescription stream = firehose.describe(name);
    assertThat(
            List.of(
                stream.deliveryStreamStatusAsString(),
                stream.deliveryStreamTypeAsString(),
                stream.versionId(),
                stream.deliveryStreamEncryptionConfiguration().statusAsString()))
        .containsExactly("ACTIVE", "DirectPut", "1", "DISABLED");
    DestinationDescription destination = stream.destinations().getFirst();
    assertThat(destination.destinationId()).isEqualTo(DESTINATION);
    assertThat(destination.s3DestinationDescription().bucketARN()).isEqualTo(BUCKET);
    assertThat(destination.extendedS3DestinationDescription())
        .isEqualTo(
            ExtendedS3DestinationDescription.builder()
                .roleARN(ROLE)
                .bucketARN(BUCKET)
                .bufferingHints(hints -> hints.sizeInMBs(5).intervalInSeconds(300))
                .compressionFormat("UNCOMPRESSED")
                .encryptionConfiguration(
                    encryption -> encryption.noEncryptionConfig("NoEncryption"))
                .cloudWatchLoggingOptions(logging -> logging.enabled(false))
                .s3BackupMode("Disabled")
                .build());

    firehose.put(name, "tea");
    firehose.delete(name);
    refused("ResourceNotFoundException", () -> firehose.describe(name))
        .isEqualTo("Firehose under account 000000000000 not found.");
    refused("ResourceNotFoundException", () -> firehose.put(name, "tea"))
        .isEqualTo("Firehose not found under account 000000000000.");
    refused(
            "ResourceNotFoundException",
            () -> firehose.next().startDeliveryStreamEncryption(r -> r.deliveryStreamName(name)))
        .isEqualTo("Firehose under accountId 000000000000 not found");
    refused("ResourceNotFoundException", () -> firehose.delete(name));
  }

  @Test
  void listsHavePagesAndATypeFilter() {
    List.of("a", "b", "c").forEach(each -> firehose.create(name + "." + each, toBucket()));

    ListDeliveryStreamsResponse page =
        firehose
            .next()
            .listDeliveryStreams(r -> r.exclusiveStartDeliveryStreamName(name + ".").limit(2));
    assertThat(page.deliveryStreamNames()).containsExactly(name + ".a", name + ".b");
    assertThat(page.hasMoreDeliveryStreams()).isTrue();
    assertThat(
            firehose
                .next()
                .listDeliveryStreams(
                    r -> r.deliveryStreamType("KinesisStreamAsSource").limit(10_000))
                .deliveryStreamNames())
        .doesNotContain(name + ".a");
  }

  @Test
  void whatTernLacksIsRefusedByNameAndMistakesAsOnAws() {
    creating(_ -> {})
        .isEqualTo("Exactly one destination configuration is supported for a Firehose");
    creating(toBucket().andThen(toEndpoint("https://example.com", "k")))
        .startsWith("Exactly one destination");
    creating(r -> r.splunkDestinationConfiguration(splunk -> splunk.hecToken("t")))
        .startsWith("SplunkDestinationConfiguration is not supported.");
    creating(r -> r.icebergDestinationConfiguration(iceberg -> iceberg.roleARN(ROLE)))
        .startsWith("IcebergDestinationConfiguration is not supported.");
    creating(toBucket().andThen(r -> r.deliveryStreamType("MSKAsSource")))
        .contains("MSKAsSource is not supported");
    creating(toBucket().andThen(r -> r.deliveryStreamType("KinesisStreamAsSource")))
        .isEqualTo("KinesisSourceStreamConfig is mandatory for KinesisStreamAsSource stream type.");
    creating(toBucket().andThen(fromStream("nowhere"))).endsWith("stream/nowhere does not exist.");
    creating(toS3(s3 -> s3.bufferingHints(hints -> hints.sizeInMBs(1))))
        .contains("SizeInMBs", "IntervalInSeconds");
    creating(toS3(s3 -> s3.s3BackupMode("Enabled"))).contains("backup");
    creating(toS3(s3 -> s3.compressionFormat("ZSTD"))).contains("ZSTD is not supported");
    creating(toS3(s3 -> s3.encryptionConfiguration(_ -> {})))
        .startsWith("Exactly one of NoEncryptionConfig");
    creating(toS3(s3 -> s3.cloudWatchLoggingOptions(logging -> logging.enabled(true))))
        .startsWith("CloudWatch Log Group Name is required");
    creating(toBucket().andThen(r -> r.tags(tag("aws:mine"))))
        .endsWith("System tags cannot be modified.");
    refused("ResourceNotFoundException", () -> firehose.describe(name));
  }

  @Test
  void aViolatedConstraintNamesTheMemberButNotTheValue() {
    refused("ValidationException", () -> firehose.create("a/b", toBucket()))
        .isEqualTo(
            "1 validation error detected: Value at 'deliveryStreamName' failed to satisfy constraint: Member must satisfy regular expression pattern: [a-zA-Z0-9_.-]+");
    refused(
            "ValidationException",
            () -> firehose.create(name, toEndpoint("https://example.com", "secret".repeat(700))))
        .isEqualTo(
            "1 validation error detected: Value at 'httpEndpointDestinationConfiguration.endpointConfiguration.accessKey' failed to satisfy constraint: Member must have length less than or equal to 4096");
    refused(
            "ValidationException",
            () -> firehose.create(name, toEndpoint("ftp://me:secret@example.com", "k")))
        .contains(".url'")
        .doesNotContain("secret");
    refused(
            "ValidationException",
            () -> firehose.create(name, toS3(s3 -> s3.compressionFormat("RAR"))))
        .endsWith("[ZIP, ZSTD, HADOOP_SNAPPY, Snappy, GZIP, UNCOMPRESSED]");
    refused(
            "InvalidParameterValueException",
            () -> firehose.create(name, toS3(s3 -> s3.roleARN("not-an-arn"))))
        .isEqualTo("Invalid role ARN.");
  }

  private static Consumer<CreateDeliveryStreamRequest.Builder> toS3(
      Consumer<ExtendedS3DestinationConfiguration.Builder> settings) {
    return r ->
        r.extendedS3DestinationConfiguration(
            s3 -> settings.accept(s3.roleARN(ROLE).bucketARN(BUCKET)));
  }

  private AbstractStringAssert<?> creating(Consumer<CreateDeliveryStreamRequest.Builder> settings) {
    return invalid(() -> firehose.create(name, settings));
  }

  @Test
  void anUpdateReplacesTheMembersThatItHas() {
    firehose.create(name, toS3(s3 -> s3.prefix("old/").compressionFormat("GZIP")));
    Processor function =
        Processor.builder()
            .type("Lambda")
            .parameters(
                parameter("BufferSizeInMBs", "2"),
                parameter("LambdaArn", "arn:aws:lambda:us-east-1:000000000000:function:f"))
            .build();
    update(
        "1",
        r ->
            r.extendedS3DestinationUpdate(s3 ->
                s3.prefix("new/")
                    .processingConfiguration(p -> p.enabled(true).processors(function))));

    DeliveryStreamDescription stream = firehose.describe(name);
    ExtendedS3DestinationDescription s3 =
        stream.destinations().getFirst().extendedS3DestinationDescription();
    assertThat(List.of(stream.versionId(), s3.prefix(), s3.compressionFormatAsString()))
        .containsExactly("2", "new/", "GZIP");
    assertThat(s3.processingConfiguration().processors().getFirst().parameters())
        .extracting(ProcessorParameter::parameterNameAsString)
        .containsExactly(
            "LambdaArn",
            "NumberOfRetries",
            "RoleArn",
            "BufferSizeInMBs",
            "BufferIntervalInSeconds");
    refused(
            "ConcurrentModificationException",
            () -> update("1", r -> r.extendedS3DestinationUpdate(_ -> {})))
        .endsWith("current version id: 2 and specified version id: 1 do not match");
    invalid(() -> update("2", r -> r.destinationId("other").extendedS3DestinationUpdate(_ -> {})))
        .isEqualTo("Destination Id other not found");
    invalid(() -> update("2", r -> r.httpEndpointDestinationUpdate(_ -> {})))
        .contains("to or from HttpEndpoint");
    invalid(() ->
            update(
                "2",
                r ->
                    r.extendedS3DestinationUpdate(
                        u -> u.dynamicPartitioningConfiguration(d -> d.enabled(true)))))
        .startsWith("Enabling dynamic partitioning");
  }

  private void update(String version, Consumer<UpdateDestinationRequest.Builder> change) {
    firehose
        .next()
        .updateDestination(r ->
            change.accept(
                r.deliveryStreamName(name)
                    .currentDeliveryStreamVersionId(version)
                    .destinationId(DESTINATION)));
  }

  private static ProcessorParameter parameter(String name, String value) {
    return ProcessorParameter.builder().parameterName(name).parameterValue(value).build();
  }

  @Test
  void aSearchDestinationIsDescribedWithoutItsPassword() {
    firehose.create(
        name,
        r ->
            r.amazonopensearchserviceDestinationConfiguration(search ->
                search
                    .roleARN(ROLE)
                    .clusterEndpoint("https://admin:secret@search.example.com")
                    .indexName("logs")
                    .s3Configuration(s3 -> s3.roleARN(ROLE).bucketARN(BUCKET))));

    var search =
        firehose
            .describe(name)
            .destinations()
            .getFirst()
            .amazonopensearchserviceDestinationDescription();
    assertThat(
            List.of(
                search.clusterEndpoint(),
                search.indexRotationPeriodAsString(),
                search.s3DestinationDescription().bucketARN()))
        .containsExactly("https://admin:****@search.example.com", "OneDay", BUCKET);
  }

  @Test
  void tagsAreListedInPagesAndLimited() {
    firehose.create(name, toBucket().andThen(r -> r.tags(tag("b"), tag("a"))));
    firehose.next().tagDeliveryStream(r -> r.deliveryStreamName(name).tags(tag("c"), tag("d")));
    firehose.next().untagDeliveryStream(r -> r.deliveryStreamName(name).tagKeys("c", "unknown"));

    ListTagsForDeliveryStreamResponse page =
        firehose
            .next()
            .listTagsForDeliveryStream(
                r -> r.deliveryStreamName(name).exclusiveStartTagKey("a").limit(1));
    assertThat(page.tags()).containsExactly(tag("b"));
    assertThat(page.hasMoreTags()).isTrue();
    List<Tag> many = IntStream.range(0, 48).mapToObj(i -> tag("k" + i)).toList();
    refused(
        "LimitExceededException",
        () -> firehose.next().tagDeliveryStream(r -> r.deliveryStreamName(name).tags(many)));
    refused(
        "ValidationException",
        () ->
            firehose
                .next()
                .tagDeliveryStream(r -> r.deliveryStreamName(name).tags(tag("aws:mine"))));
    assertThat(firehose.describe(name).versionId()).isEqualTo("1");
  }

  private static Tag tag(String key) {
    return Tag.builder().key(key).value("v").build();
  }

  @Test
  void encryptionIsReported() {
    firehose.create(name, toBucket());
    invalid(() ->
            firehose
                .next()
                .startDeliveryStreamEncryption(r ->
                    r.deliveryStreamName(name)
                        .deliveryStreamEncryptionConfigurationInput(
                            key -> key.keyType("CUSTOMER_MANAGED_CMK"))))
        .isEqualTo("KeyARN has to be specified when KeyType is CUSTOMER_MANAGED_CMK");

    firehose.next().startDeliveryStreamEncryption(r -> r.deliveryStreamName(name));
    assertThat(firehose.describe(name).deliveryStreamEncryptionConfiguration().statusAsString())
        .isEqualTo("ENABLED");
    firehose.next().stopDeliveryStreamEncryption(r -> r.deliveryStreamName(name));
    assertThat(firehose.describe(name).deliveryStreamEncryptionConfiguration().statusAsString())
        .isEqualTo("DISABLED");
    invalid(() -> firehose.next().stopDeliveryStreamEncryption(r -> r.deliveryStreamName(name)))
        .endsWith("when encryption is already disabled");
  }

  @Test
  void aBatchHasAtMostFourMebibytesAndItsBufferIsHidden() {
    firehose.create(name, toBucket());
    String largest = "x".repeat(1_024_000);

    PutRecordBatchResponse put =
        firehose
            .next()
            .putRecordBatch(
                r -> r.deliveryStreamName(name).records(Collections.nCopies(4, record(largest))));
    assertThat(put.failedPutCount()).isZero();
    assertThat(put.requestResponses())
        .extracting(PutRecordBatchResponseEntry::recordId)
        .hasSize(4)
        .doesNotHaveDuplicates();
    invalid(() ->
            firehose
                .next()
                .putRecordBatch(r ->
                    r.deliveryStreamName(name).records(Collections.nCopies(5, record(largest)))))
        .isEqualTo("Records size exceeds 4 MB limit");
    refused("ValidationException", () -> firehose.put(name, largest + "x")).contains("1024000");
    try (KinesisClient kinesis =
        AwsClients.client(KinesisClient.builder(), deployment.endpoint())) {
      assertThat(kinesis.listStreams(r -> r.exclusiveStartStreamName("z")).streamNames())
          .noneMatch(each -> each.contains(name));
    }
    firehose.delete(name);
  }
}
