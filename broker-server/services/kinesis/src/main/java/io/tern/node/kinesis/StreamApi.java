package io.tern.node.kinesis;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.streams.AccountQuota;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.StreamEdits;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.StreamName;
import io.tern.node.streams.Streams;
import io.tern.proto.kinesis.CreateStreamRequest;
import io.tern.proto.kinesis.DeleteStreamRequest;
import io.tern.proto.kinesis.NoResult;
import io.tern.proto.streams.StreamDefinition;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** CreateStream and DeleteStream. */
final class StreamApi {
  private static final int ON_DEMAND_SHARDS = 4;
  private static final int DEFAULT_RECORD_KIB = 1_024;

  private final Streams streams;

  StreamApi(Streams streams) {
    this.streams = streams;
  }

  void addTo(OperationHandlers handlers) {
    handlers.add("CreateStream", CreateStreamRequest.class, this::create);
    handlers.add("DeleteStream", DeleteStreamRequest.class, this::delete);
  }

  private CompletableFuture<NoResult> create(Caller caller, CreateStreamRequest request) {
    StreamName name = StreamNames.of(caller, request.getStreamName(), "");
    StreamDefinition settings = settings(name, request);
    int shards = settings.getOnDemand() ? ON_DEMAND_SHARDS : request.getShardCount();
    return streams
        .directory()
        .upToDate(caller.home())
        .thenCompose(_ -> {
          if (streams.directory().known(name).isPresent()) {
            throw name.alreadyExists();
          }
          AccountQuota quota = AccountQuota.of(streams.directory(), name);
          quota.checkShards(0, shards);
          if (settings.getOnDemand()) {
            quota.checkOnDemandStream();
          }
          if (settings.hasWarmThroughputMibps()) {
            CapacityApi.checkWarmThroughput(streams, name, settings);
          }
          return streams.edits().create(name, settings, shards, caller.home());
        })
        .thenApply(_ -> NoResult.getDefaultInstance());
  }

  /** A request with neither a mode nor a shard count creates an on-demand stream. */
  private static StreamDefinition settings(StreamName name, CreateStreamRequest request) {
    boolean isOnDemand =
        request.hasStreamModeDetails()
            ? request.getStreamModeDetails().getStreamMode().equals(Descriptions.ON_DEMAND)
            : !request.hasShardCount();
    if (isOnDemand == request.hasShardCount()) {
      throw KinesisError.INVALID_ARGUMENT.with(
          isOnDemand
              ? "ShardCount cannot be set while creating stream in On-Demand StreamMode"
              : "ShardCount must be set while creating stream in Provisioned StreamMode");
    }
    StreamDefinition.Builder settings =
        StreamDefinition.newBuilder()
            .setRetentionHours(StreamLimits.LEAST_RETENTION_HOURS)
            .setOnDemand(isOnDemand)
            .setAutoDistribution(request.getRecordDistributionStrategy().equals(Descriptions.AUTO))
            .putAllTags(TagRules.after(name, Map.of(), request))
            .setMaxRecordKib(
                request.hasMaxRecordSizeInKib()
                    ? request.getMaxRecordSizeInKib()
                    : DEFAULT_RECORD_KIB);
    if (request.hasWarmThroughputMibps()) {
      settings.setWarmThroughputMibps(request.getWarmThroughputMibps());
    }
    CapacityApi.checkDistribution(settings);
    return settings.build();
  }

  private CompletableFuture<NoResult> delete(Caller caller, DeleteStreamRequest request) {
    StreamName name = StreamNames.of(caller, request.getStreamName(), request.getStreamArn());
    return streams
        .edits()
        .delete(
            name,
            caller.home(),
            stream -> {
              if (stream.definition().getConsumersCount() > 0
                  && !request.getEnforceConsumerDeletion()) {
                throw KinesisError.IN_USE.with(
                    ("DeleteStream can’t delete %s:%s because there are consumers associated with"
                            + " this data stream. To delete %s anyway, set the"
                            + " EnforceConsumerDeletion parameter to true to force the deletion of"
                            + " all the consumers that are associated with it.")
                        .formatted(name.account(), name.name(), name.name()));
              }
            })
        .thenApply(_ -> NoResult.getDefaultInstance());
  }

  /** Changes a stream for an operation that returns nothing. */
  static CompletableFuture<NoResult> edit(
      Streams streams, Caller caller, StreamName name, StreamEdits.Edit edit) {
    return streams
        .edits()
        .edit(name, caller.home(), edit)
        .thenApply(_ -> NoResult.getDefaultInstance());
  }
}
