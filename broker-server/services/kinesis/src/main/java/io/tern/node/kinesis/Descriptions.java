package io.tern.node.kinesis;

import io.tern.node.streams.KinesisStream;
import io.tern.proto.kinesis.EnhancedMetrics;
import io.tern.proto.kinesis.SequenceNumberRange;
import io.tern.proto.kinesis.Shard;
import io.tern.proto.kinesis.StreamDescription;
import io.tern.proto.kinesis.StreamDescriptionSummary;
import io.tern.proto.kinesis.StreamModeDetails;
import io.tern.proto.kinesis.StreamSummary;
import io.tern.proto.kinesis.WarmThroughput;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.StreamDefinition;

/** Streams and their shards as the operations that describe and list them show them. */
final class Descriptions {
  static final String ON_DEMAND = "ON_DEMAND";
  static final String AUTO = "AUTO";

  private Descriptions() {}

  static StreamDescriptionSummary summary(KinesisStream stream) {
    StreamDefinition definition = stream.definition();
    StreamDescriptionSummary.Builder summary =
        StreamDescriptionSummary.newBuilder()
            .setStreamName(stream.name().name())
            .setStreamArn(stream.name().arn())
            .setStreamStatus(definition.getPhase().name())
            .setStreamModeDetails(
                StreamModeDetails.newBuilder()
                    .setStreamMode(definition.getOnDemand() ? ON_DEMAND : "PROVISIONED"))
            .setRetentionPeriodHours(definition.getRetentionHours())
            .setStreamCreationTimestamp(wholeSeconds(definition.getCreatedMillis()))
            .addEnhancedMonitoring(
                EnhancedMetrics.newBuilder()
                    .addAllShardLevelMetrics(definition.getShardMetricsList()))
            .setEncryptionType("NONE")
            .setOpenShardCount(stream.openShards().size())
            .setConsumerCount(definition.getConsumersCount())
            .setMaxRecordSizeInKib(definition.getMaxRecordKib())
            .setChannelCount(0)
            .setRecordDistributionStrategy(
                definition.getAutoDistribution() ? AUTO : "USER_PARTITION_KEY");
    if (!definition.getKeyId().isEmpty()) {
      summary.setEncryptionType("KMS").setKeyId(definition.getKeyId());
    }
    if (definition.hasWarmThroughputMibps()) {
      summary.setWarmThroughput(warmThroughput(definition.getWarmThroughputMibps()));
    }
    return summary.build();
  }

  static WarmThroughput warmThroughput(int mibps) {
    return WarmThroughput.newBuilder().setTargetMibps(mibps).setCurrentMibps(mibps).build();
  }

  /** The description without its shards. */
  static StreamDescription.Builder description(KinesisStream stream) {
    StreamDescriptionSummary summary = summary(stream);
    StreamDescription.Builder description =
        StreamDescription.newBuilder()
            .setStreamName(summary.getStreamName())
            .setStreamArn(summary.getStreamArn())
            .setStreamStatus(summary.getStreamStatus())
            .setStreamModeDetails(summary.getStreamModeDetails())
            .setRetentionPeriodHours(summary.getRetentionPeriodHours())
            .setStreamCreationTimestamp(summary.getStreamCreationTimestamp())
            .addAllEnhancedMonitoring(summary.getEnhancedMonitoringList())
            .setEncryptionType(summary.getEncryptionType());
    return summary.hasKeyId() ? description.setKeyId(summary.getKeyId()) : description;
  }

  static StreamSummary listed(KinesisStream stream) {
    StreamDescriptionSummary summary = summary(stream);
    return StreamSummary.newBuilder()
        .setStreamName(summary.getStreamName())
        .setStreamArn(summary.getStreamArn())
        .setStreamStatus(summary.getStreamStatus())
        .setStreamModeDetails(summary.getStreamModeDetails())
        .setStreamCreationTimestamp(summary.getStreamCreationTimestamp())
        .build();
  }

  static Shard shard(ShardDefinition definition) {
    SequenceNumberRange.Builder numbers =
        SequenceNumberRange.newBuilder()
            .setStartingSequenceNumber(SequenceNumber.starting(definition).text());
    if (!KinesisStream.isOpen(definition)) {
      numbers.setEndingSequenceNumber(SequenceNumber.ending(definition).text());
    }
    Shard.Builder shard =
        Shard.newBuilder()
            .setShardId(ShardIds.of(definition.getIndex()))
            .setHashKeyRange(ApiShapes.hashKeyRange(definition))
            .setSequenceNumberRange(numbers);
    if (definition.getParentsCount() > 0) {
      shard.setParentShardId(ShardIds.of(definition.getParents(0)));
    }
    if (definition.getParentsCount() > 1) {
      shard.setAdjacentParentShardId(ShardIds.of(definition.getParents(1)));
    }
    return shard.build();
  }

  /** AWS gives creation times in whole seconds. */
  static long wholeSeconds(long millis) {
    return millis - Math.floorMod(millis, 1_000);
  }

  /** Checks the StreamCreationTimestamp of a request, which tells streams of one name apart. */
  static void checkCreated(KinesisStream stream, long millis) {
    if (wholeSeconds(millis) != wholeSeconds(stream.definition().getCreatedMillis())) {
      throw stream.name().notFound();
    }
  }
}
