package io.tern.node.destinations;

import io.tern.node.config.DeliveryConfig;
import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.outbound.WebAddress;
import io.tern.node.processing.DataRecord;
import io.tern.node.processing.Processors;
import io.tern.node.processing.RecordFailure;
import io.tern.proto.deliverystreams.Destination;
import io.tern.proto.firehose.DataFormatConversionConfiguration;
import io.tern.proto.firehose.ExtendedS3DestinationConfiguration;
import io.tern.proto.firehose.HttpEndpointDestinationConfiguration;
import io.tern.proto.firehose.ProcessingConfiguration;
import io.tern.proto.firehose.S3DestinationConfiguration;
import io.tern.proto.firehose.SearchDestinationConfiguration;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.stream.Stream;

/**
 * Checks a destination against AWS's rules and the operator's options, and makes its {@link Plan}.
 * A mistake is an {@link IllegalArgumentException} with the text for the caller.
 */
final class Configurations {
  private final DeliveryConfig config;
  private final Schemas schemas;

  Configurations(DeliveryConfig config) {
    this.config = config;
    this.schemas = new Schemas(config.firehose().schemas());
  }

  Plan plan(DeliveryStream stream) {
    Destination destination = stream.destination();
    if (destination.hasHttp()) {
      HttpEndpointDestinationConfiguration http = destination.getHttp();
      WebAddress address = address("Url", http.getEndpointConfiguration().getUrl());
      return endpointPlan(
          new HttpEndpoint(http, address, stream.name().arn()),
          http.getProcessingConfiguration(),
          http.getS3Configuration(),
          http.getS3BackupMode().equals("AllData"));
    } else if (destination.hasSearch()) {
      SearchDestinationConfiguration search = destination.getSearch();
      require(
          search.hasClusterEndpoint(),
          "DomainARN is not supported; name the cluster by its ClusterEndpoint");
      return endpointPlan(
          new SearchEndpoint(
              search,
              address("ClusterEndpoint", search.getClusterEndpoint()),
              destination.getElasticsearch()
                  ? RecordFailure.Type.ELASTICSEARCH
                  : RecordFailure.Type.OPENSEARCH),
          search.getProcessingConfiguration(),
          search.getS3Configuration(),
          search.getS3BackupMode().equals("AllDocuments"));
    }
    return bucketPlan(destination.getS3());
  }

  private Plan endpointPlan(
      Endpoint endpoint,
      ProcessingConfiguration processing,
      S3DestinationConfiguration s3,
      boolean backsUp) {
    Processors processors = Processors.of(processing);
    S3Location location = location(s3, false);
    checkKeys(processors, location.prefix, false);
    return new Plan(
        processors,
        endpoint,
        location,
        ObjectFormat.joined(false),
        "",
        backsUp ? location : null,
        ZoneOffset.UTC);
  }

  private Plan bucketPlan(ExtendedS3DestinationConfiguration s3) {
    Processors processors = Processors.of(s3.getProcessingConfiguration());
    boolean isPartitioned = s3.getDynamicPartitioningConfiguration().getEnabled();
    boolean converts = converts(s3);
    boolean backsUp = s3.getS3BackupMode().equals("Enabled");
    S3Location location = location(plain(s3), isPartitioned);
    checkKeys(processors, location.prefix, isPartitioned);
    require(
        s3.getBufferingHints().getSizeInMbs() >= DestinationLimits.LARGE_BUFFER_MEGABYTES
            || !(isPartitioned || converts),
        "BufferingHints.SizeInMBs must be at least 64 when %s is enabled."
            .formatted(isPartitioned ? "Dynamic Partitioning" : "data format conversion"));
    require(
        !converts || location.compression == Compression.UNCOMPRESSED,
        "The S3 destination's compression format must be set to UNCOMPRESSED when data format"
            + " conversion is enabled. To enable compression within the converted output, set the"
            + " compression of the serializer.");
    require(
        !backsUp || s3.hasS3BackupConfiguration(),
        "S3BackupConfiguration is required when S3BackupMode is Enabled");
    String extension = converts ? ".parquet" : location.compression.extension;
    return new Plan(
        processors,
        null,
        location,
        converts
            ? new ParquetFormat(s3.getDataFormatConversionConfiguration(), schemas)
            : ObjectFormat.joined(processors.appendsDelimiter()),
        s3.getFileExtension().isEmpty() ? extension : s3.getFileExtension(),
        backsUp ? location(s3.getS3BackupConfiguration(), false) : null,
        zone(s3.getCustomTimeZone()));
  }

  static boolean decompresses(Destination to) {
    return Stream.of(
            to.getS3().getProcessingConfiguration(),
            to.getHttp().getProcessingConfiguration(),
            to.getSearch().getProcessingConfiguration())
        .flatMap(processing -> processing.getProcessorsList().stream())
        .anyMatch(processor -> processor.getType().equals("Decompression"));
  }

  static boolean converts(ExtendedS3DestinationConfiguration s3) {
    DataFormatConversionConfiguration conversion = s3.getDataFormatConversionConfiguration();
    return s3.hasDataFormatConversionConfiguration()
        && (conversion.getEnabled() || !conversion.hasEnabled());
  }

  private static S3DestinationConfiguration plain(ExtendedS3DestinationConfiguration s3) {
    return S3DestinationConfiguration.newBuilder()
        .setRoleArn(s3.getRoleArn())
        .setBucketArn(s3.getBucketArn())
        .setPrefix(s3.getPrefix())
        .setErrorOutputPrefix(s3.getErrorOutputPrefix())
        .setCompressionFormat(s3.getCompressionFormat())
        .setEncryptionConfiguration(s3.getEncryptionConfiguration())
        .build();
  }

  private S3Location location(S3DestinationConfiguration s3, boolean isPartitioned) {
    S3Location location = new S3Location(s3);
    DeliveryConfig.Store store = config.firehose().store();
    require(
        store == null || store.allows(location.bucket),
        "The bucket "
            + location.bucket
            + " is not among those that the operator allows with --firehose-store-buckets");
    require(
        isPartitioned || location.prefix.keys().isEmpty(),
        "Dynamic Partitioning Namespaces can only be part of a prefix expression when Dynamic"
            + " Partitioning is enabled.");
    require(
        !isPartitioned || !location.prefix.keys().isEmpty(),
        "S3 Prefix should contain Dynamic Partitioning namespaces when Dynamic Partitioning is"
            + " enabled");
    return location;
  }

  private static void checkKeys(Processors processors, Prefix prefix, boolean isPartitioned) {
    boolean hasQuery = processors.query() != null;
    require(
        isPartitioned || !hasQuery,
        "The MetadataExtraction processor can only be present when Dynamic Partitioning is enabled.");
    require(
        hasQuery || !prefix.uses(DataRecord.FROM_QUERY),
        "MetadataExtraction processor should be present when S3 Prefix has partitionKeyFromQuery"
            + " namespace");
    require(
        processors.function() != null || !prefix.uses(DataRecord.FROM_FUNCTION),
        "Lambda should be present when S3 Prefix contains keys from partitionKeyFromLambda"
            + " namespace");
  }

  /** The host is checked with each request, because its addresses can change. */
  private WebAddress address(String member, String url) {
    WebAddress address =
        WebAddress.parse(url)
            .orElseThrow(() -> new IllegalArgumentException(member + " is not a valid URL"));
    require(
        address.secure() || !config.allowed().isEmpty(),
        member + " must begin with https:// unless the operator has set --delivery-allow");
    require(
        address.hasValidUserInfo(),
        "The user and the password in " + member + " must be percent-encoded; write % as %25");
    return address;
  }

  private static ZoneId zone(String name) {
    try {
      return name.isEmpty() ? ZoneOffset.UTC : ZoneId.of(name);
    } catch (DateTimeException unknown) {
      throw new IllegalArgumentException("CustomTimeZone " + name + " is not a time zone", unknown);
    }
  }

  static void require(boolean holds, String mistake) {
    if (!holds) {
      throw new IllegalArgumentException(mistake);
    }
  }
}
