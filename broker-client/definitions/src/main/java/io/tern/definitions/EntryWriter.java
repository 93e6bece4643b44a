package io.tern.definitions;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import io.tern.definitions.setup.DeliveryStreamSetup;
import io.tern.definitions.setup.Named;
import io.tern.definitions.setup.RemoteStream;
import io.tern.definitions.setup.StreamMode;
import io.tern.definitions.setup.TableSetup;
import io.tern.proto.console.ListDeliveryStreamStatsRequest;
import io.tern.proto.firehose.CreateDeliveryStreamRequest;
import io.tern.proto.firehose.DeliveryStreamDescription;
import io.tern.proto.firehose.DescribeDeliveryStreamRequest;
import io.tern.proto.firehose.DestinationDescription;
import io.tern.proto.kinesis.StreamDescriptionSummary;
import io.tern.proto.lambda.EventSourceMappingConfiguration;
import io.tern.proto.lambda.Filter;
import io.tern.proto.lambda.ListTagsRequest;
import io.tern.proto.links.Link;
import io.tern.proto.links.Remote;
import io.tern.proto.webhooks.DescribeWebhookRequest;
import io.tern.proto.webhooks.WebhookSettings;
import io.tern.support.rpc.Session;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes single resources of a cluster with the keys that {@link TernFile} reads. */
record EntryWriter(Session session) {
  void stream(String name, ExportedEntry entry) {
    RemoteStream stream = new RemoteStream(session, name);
    StreamDescriptionSummary summary = stream.summary();
    StreamMode mode = StreamMode.parse(summary.getStreamModeDetails().getStreamMode());
    entry.putIf(mode == StreamMode.PROVISIONED, "shards", summary.getOpenShardCount());
    entry.putIf(mode == StreamMode.ON_DEMAND, "mode", mode.toString());
    entry.put("retentionHours", summary.getRetentionPeriodHours());
    entry.put("maxRecordSizeKiB", summary.getMaxRecordSizeInKib());
    entry.put("kmsKeyId", summary.getKeyId());
    entry.put(
        "shardMetrics",
        summary.getEnhancedMonitoring(0).getShardLevelMetricsList().stream().sorted().toList());
    entry.putIf(
        summary.getRecordDistributionStrategy().equals("AUTO"), "recordDistribution", "AUTO");
    if (summary.hasWarmThroughput()) {
      entry.notes().add("the warm throughput of " + entry.title() + " is left out");
    }
    tagsAndPolicy(stream, summary.getStreamArn(), entry);
    List<Object> consumers = new ArrayList<>();
    for (var each : new TreeMap<>(stream.consumerArns(summary.getStreamArn())).entrySet()) {
      ExportedEntry consumer = new ExportedEntry("consumer", name + "/" + each.getKey());
      consumer.put("name", each.getKey());
      try {
        tagsAndPolicy(stream, each.getValue(), consumer);
      } catch (StatusRuntimeException refusal) {
        entry.notes().add(consumer.title() + " is left out: " + ClusterExport.reason(refusal));
        continue;
      }
      consumers.add(consumer.fields().size() == 1 ? each.getKey() : consumer.fields());
      entry.parts().add(consumer.title());
    }
    entry.put("consumers", consumers);
  }

  private static void tagsAndPolicy(RemoteStream stream, String arn, ExportedEntry entry) {
    entry.put("tags", stream.tags(arn));
    String policy = stream.policy(arn);
    entry.putIf(!policy.equals("{}"), "policy", policy);
  }

  void deliveryStream(String name, ExportedEntry entry) {
    var question = DescribeDeliveryStreamRequest.newBuilder().setDeliveryStreamName(name).build();
    DeliveryStreamDescription stream =
        session.firehose().describeDeliveryStream(question).getDeliveryStreamDescription();
    if (stream.getSource().hasKinesisStreamSourceDescription()) {
      var source = stream.getSource().getKinesisStreamSourceDescription();
      String arn = source.getKinesisStreamArn();
      if (Account.of(arn).equals(Account.of(stream.getDeliveryStreamArn()))) {
        entry.fields().putAll(entry.refer(arn));
      } else {
        entry.put("stream", arn);
        entry.notes().add(entry.title() + " needs " + arn + ", which is not copied");
      }
      entry.putIf(
          !source.getRoleArn().equals(DeliveryStreamSetup.ANY_ROLE),
          "streamRole",
          source.getRoleArn());
    }
    entry.put("tags", ApiMembers.entries(DeliveryStreamSetup.tags(session, name)));
    entry.put(
        "DirectPutSourceConfiguration",
        ApiMembers.write(stream.getSource().getDirectPutSourceDescription()));
    entry.put(
        "DeliveryStreamEncryptionConfigurationInput",
        ApiMembers.write(
            stream.getDeliveryStreamEncryptionConfiguration().toBuilder().clearStatus().build()));
    // A bucket is described twice, and the extended form has everything.
    DestinationDescription destination =
        stream.getDestinations(0).toBuilder()
            .clearDestinationId()
            .clearS3DestinationDescription()
            .build();
    CreateDeliveryStreamRequest.Builder request = CreateDeliveryStreamRequest.newBuilder();
    destination
        .getAllFields()
        .forEach((described, value) -> {
          FieldDescriptor field =
              request
                  .getDescriptorForType()
                  .findFieldByName(described.getName().replace("_description", "_configuration"));
          request.setField(
              field, DeliveryStreamSetup.as(request.newBuilderForField(field), (Message) value));
        });
    entry.fields().putAll(ApiMembers.write(request.build()));
    secrets(destination, entry);
  }

  private void secrets(DestinationDescription destination, ExportedEntry entry) {
    String file = "delivery-stream-" + entry.name();
    if (Stream.of(
            destination.getHttpEndpointDestinationDescription().getEndpointConfiguration().getUrl(),
            destination.getElasticsearchDestinationDescription().getClusterEndpoint(),
            destination.getAmazonopensearchserviceDestinationDescription().getClusterEndpoint())
        .anyMatch(url -> url.contains(Secrets.MASK))) {
      entry.secret("passwordFile", "password", file + "-password");
    }
    if (!destination.hasHttpEndpointDestinationDescription()) {
      return;
    }
    var question = ListDeliveryStreamStatsRequest.newBuilder().setName(entry.name()).build();
    for (var stats : session.console().listDeliveryStreamStats(question).getDeliveryStreamsList()) {
      if (stats.getHasAccessKey()) {
        entry.secret("accessKeyFile", "access key", file + "-access-key");
      } else if (!stats.hasHasAccessKey()) {
        entry
            .notes()
            .add(
                "if " + entry.title() + " has an access key, it is left out: add an accessKeyFile");
      }
    }
  }

  /** It begins with the name of the source. */
  static String name(EventSourceMappingConfiguration mapping) {
    return Named.ofArn(mapping.getEventSourceArn()).orElseThrow().name()
        + " -> "
        + function(mapping);
  }

  /** By its name, if it is in the mapping's own account and region. */
  private static String function(EventSourceMappingConfiguration mapping) {
    String own =
        Account.of(mapping.getEventSourceMappingArn()).orElseThrow().arn("lambda", "function:");
    String function = mapping.getFunctionArn();
    return function.startsWith(own) ? function.substring(own.length()) : function;
  }

  void mapping(EventSourceMappingConfiguration mapping, ExportedEntry entry) {
    entry.fields().putAll(entry.refer(mapping.getEventSourceArn()));
    entry.put("function", function(mapping));
    entry.put("enabled", mapping.getState().equals("Enabled"));
    entry.put("batchSize", mapping.getBatchSize());
    entry.put("windowSeconds", mapping.getMaximumBatchingWindowInSeconds());
    entry.put(
        "filters",
        mapping.getFilterCriteria().getFiltersList().stream().map(Filter::getPattern).toList());
    entry.put("reportFailures", mapping.getFunctionResponseTypes().getValuesCount() > 0);
    entry.putIf(
        mapping.hasScalingConfig(),
        "concurrency",
        mapping.getScalingConfig().getMaximumConcurrency());
    if (mapping.hasStartingPosition()) {
      entry.put(
          "from",
          switch (mapping.getStartingPosition()) {
            case "TRIM_HORIZON" -> "start";
            case "LATEST" -> "latest";
            default -> Instant.ofEpochMilli(mapping.getStartingPositionTimestamp()).toString();
          });
      entry.put("parallelization", mapping.getParallelizationFactor());
      entry.put("retries", mapping.getMaximumRetryAttempts());
      entry.put("maxRecordAgeSeconds", mapping.getMaximumRecordAgeInSeconds());
      entry.put("bisect", mapping.getBisectBatchOnFunctionError());
    }
    String onFailure = mapping.getDestinationConfig().getOnFailure().getDestination();
    if (!onFailure.isEmpty()) {
      entry.put("onFailure", entry.refer(onFailure));
    }
    entry.put("MetricsConfig", ApiMembers.write(mapping.getMetricsConfig()));
    entry.put("ProvisionedPollerConfig", ApiMembers.write(mapping.getProvisionedPollerConfig()));
    var tags = ListTagsRequest.newBuilder().setResource(mapping.getEventSourceMappingArn()).build();
    entry.put("tags", session.lambda().listTags(tags).getTagsMap());
  }

  void webhook(String name, ExportedEntry entry) {
    DescribeWebhookRequest question = DescribeWebhookRequest.newBuilder().setName(name).build();
    WebhookSettings settings =
        session.webhooks().describeWebhook(question).getWebhook().getSettings();
    entry.fields().putAll(entry.refer(settings.getTargetArn()));
    entry.put("format", settings.getFormat().name().toLowerCase(Locale.ROOT));
    entry.put("headers", settings.getHeadersList());
    entry.secret("tokenFile", "token", "webhook-" + name);
  }

  void table(String name, ExportedEntry entry) {
    TableSetup table = TableSetup.describe(session, name);
    entry
        .fields()
        .putAll(ApiMembers.write(table.request().toBuilder().clearTableName().clearTags().build()));
    entry.put("timeToLive", table.timeToLive());
    entry.putIf(table.recoveryDays() > 0, "recoveryDays", table.recoveryDays());
    entry.put("tags", ApiMembers.entries(table.request().getTagsList()));
  }

  static void remote(Remote remote, ExportedEntry entry) {
    entry.put("urls", remote.getUrlsList());
    entry.put("region", remote.getRegion());
    entry.put("queues", remote.getQueueArnsList());
    entry.put("role", remote.getRoleArn());
    entry.put("externalId", remote.getExternalId());
    entry.put("stsUrl", remote.getStsUrl());
    if (!remote.getAccessKeyId().isEmpty()) {
      entry.secret("credentialsFile", "access key", "remote-" + remote.getName());
    }
  }

  static void link(Link link, ExportedEntry entry) {
    entry.put("queue", link.getQueue());
    entry.put(link.getKind() == Link.Kind.PULL ? "from" : "to", link.getRemote());
    entry.put("remoteQueue", link.getRemoteQueue());
    entry.putIf(link.getPaused(), "paused", true);
    entry.needs().add(ExportedEntry.title("queue", link.getQueue()));
    entry.needs().add(ExportedEntry.title("remote", link.getRemote()));
  }
}
