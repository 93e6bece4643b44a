package io.tern.node.deliverystreams;

import io.tern.node.readers.Buffering;
import io.tern.node.secrets.EncryptedDefinitions;
import io.tern.node.secrets.Keyring;
import io.tern.node.service.Definition;
import io.tern.node.streams.StreamName;
import io.tern.proto.deliverystreams.DeliveryStreamDefinition;
import io.tern.proto.deliverystreams.Destination;
import io.tern.proto.firehose.BufferingHints;
import io.tern.proto.firehose.HttpEndpointBufferingHints;
import io.tern.proto.firehose.ProcessingConfiguration;
import io.tern.proto.firehose.Processor;
import io.tern.proto.firehose.ProcessorParameter;
import io.tern.proto.firehose.SearchBufferingHints;
import io.tern.topics.policy.Endpoints;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One revision of a delivery stream. It never changes.
 *
 * @param decrypted gives the destination, which is stored encrypted
 */
public record DeliveryStream(
    DeliveryStreamName name, DeliveryStreamDefinition definition, Supplier<Destination> decrypted)
    implements Definition {
  /** Begins the names of the hidden streams that hold directly put records. */
  public static final String BUFFER_PREFIX = StreamName.HIDDEN + "firehose.";

  /** The first revision of a delivery stream for direct put, with the defaults filled in. */
  public static DeliveryStream of(DeliveryStreamName name, long id, Destination destination) {
    return of(
        name, DeliveryStreamDefinition.newBuilder().setId(id).setVersion(1).build(), destination);
  }

  /** The same with any definition. */
  public static DeliveryStream of(
      DeliveryStreamName name, DeliveryStreamDefinition definition, Destination destination) {
    Destination complete = DestinationDefaults.fill(destination, name);
    return new DeliveryStream(name, definition, () -> complete);
  }

  /** The next revision, with the same destination. */
  public DeliveryStream with(DeliveryStreamDefinition.Builder next) {
    return new DeliveryStream(name, next.build(), decrypted);
  }

  @Override
  public String arn() {
    return name.arn();
  }

  @Override
  public Map<String, String> tags() {
    return definition.getTagsMap();
  }

  @Override
  public SortedMap<String, String> attributes(Keyring keyring) {
    if (destination().getSerializedSize() > FirehoseLimits.DESTINATION_BYTES) {
      throw FirehoseError.LIMIT_EXCEEDED.with(
          "The configuration of a destination can have at most %d KiB."
              .formatted(FirehoseLimits.DESTINATION_BYTES / 1_024));
    }
    SortedMap<String, String> attributes = Definition.attributesOf(definition, id());
    attributes.put(
        EncryptedDefinitions.SERVICE_SECRET,
        keyring.definitions().encryptSecret(name.key(), Definition.encode(destination())));
    return attributes;
  }

  @Override
  public long id() {
    return definition.getId();
  }

  public long version() {
    return definition.getVersion();
  }

  /** With its secrets, so it must not be shown or logged. */
  public Destination destination() {
    return decrypted.get();
  }

  /** The Kinesis stream that it reads; empty for direct put. */
  public Optional<String> sourceArn() {
    return definition.hasSource()
        ? Optional.of(definition.getSource().getKinesisStreamArn())
        : Optional.empty();
  }

  /** DirectPut or KinesisStreamAsSource. */
  public String type() {
    return definition.hasSource() ? "KinesisStreamAsSource" : "DirectPut";
  }

  /** The stream that its records are in: its source, or its hidden buffer. */
  public StreamName stream() {
    return sourceArn()
        .flatMap(StreamName::ofArn)
        .orElseGet(() ->
            new StreamName(
                name.region(),
                name.account(),
                BUFFER_PREFIX + name.name() + "." + HexFormat.of().toHexDigits(id())));
  }

  public Buffering buffering() {
    Destination to = destination();
    if (to.hasHttp()) {
      HttpEndpointBufferingHints hints = to.getHttp().getBufferingHints();
      return buffering(
          FirehoseLimits.HTTP_RECORDS, hints.getSizeInMbs(), hints.getIntervalInSeconds());
    }
    if (to.hasSearch()) {
      SearchBufferingHints hints = to.getSearch().getBufferingHints();
      return buffering(
          FirehoseLimits.BATCH_RECORDS, hints.getSizeInMbs(), hints.getIntervalInSeconds());
    }
    BufferingHints hints = to.getS3().getBufferingHints();
    return buffering(
        FirehoseLimits.BATCH_RECORDS, hints.getSizeInMbs(), hints.getIntervalInSeconds());
  }

  private static Buffering buffering(int records, long mebibytes, long seconds) {
    return new Buffering(records, mebibytes << 20, seconds * 1_000);
  }

  /** S3, HTTP, OpenSearch or Elasticsearch. */
  public String destinationType() {
    Destination to = destination();
    if (to.hasSearch()) {
      return to.getElasticsearch() ? "Elasticsearch" : "OpenSearch";
    }
    return to.hasHttp() ? "HTTP" : "S3";
  }

  /** The ARN of the bucket or domain, or the URL without its password and query. */
  public String destinationName() {
    Destination to = destination();
    if (to.hasS3()) {
      return to.getS3().getBucketArn();
    }
    if (to.getSearch().hasDomainArn()) {
      return to.getSearch().getDomainArn();
    }
    String url =
        to.hasHttp()
            ? to.getHttp().getEndpointConfiguration().getUrl()
            : to.getSearch().getClusterEndpoint();
    return Endpoints.shown(url).split("\\?", 2)[0];
  }

  /** Those that are enabled. */
  public Stream<Processor> processors() {
    Destination to = destination();
    return Stream.of(
            to.getS3().getProcessingConfiguration(),
            to.getHttp().getProcessingConfiguration(),
            to.getSearch().getProcessingConfiguration())
        .filter(ProcessingConfiguration::getEnabled)
        .flatMap(processing -> processing.getProcessorsList().stream());
  }

  /** The function that transforms its records. */
  public Optional<String> functionArn() {
    return processors()
        .flatMap(processor -> processor.getParametersList().stream())
        .filter(parameter -> parameter.getParameterName().equals("LambdaArn"))
        .map(ProcessorParameter::getParameterValue)
        .findFirst();
  }
}
