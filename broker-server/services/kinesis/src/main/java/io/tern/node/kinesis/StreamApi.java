package io.tern.node.kinesis;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.StreamName;
import io.tern.node.streams.Streams;
import io.tern.proto.kinesis.CreateStreamRequest;
import io.tern.proto.kinesis.DeleteStreamRequest;
import io.tern.proto.kinesis.NoResult;
import io.tern.proto.streams.StreamDefinition;
import java.util.concurrent.CompletableFuture;

/** CreateStream and DeleteStream. */
final class StreamApi {
  private static final int DEFAULT_SHARDS = 4;
  private static final int DEFAULT_RETENTION_HOURS = 24;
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
    int shards = request.hasShardCount() ? request.getShardCount() : DEFAULT_SHARDS;
    if (shards > StreamLimits.STREAM_SHARDS) {
      throw KinesisError.LIMIT_EXCEEDED.with(
          "A stream can have at most " + StreamLimits.STREAM_SHARDS + " open shards.");
    }
    StreamDefinition settings =
        StreamDefinition.newBuilder()
            .setRetentionHours(DEFAULT_RETENTION_HOURS)
            .setOnDemand(request.getStreamModeDetails().getStreamMode().equals("ON_DEMAND"))
            .setAutoDistribution(request.getRecordDistributionStrategy().equals("AUTO"))
            .setMaxRecordKib(
                request.hasMaxRecordSizeInKib()
                    ? request.getMaxRecordSizeInKib()
                    : DEFAULT_RECORD_KIB)
            .build();
    return streams
        .edits()
        .create(name, settings, shards, caller.home())
        .thenApply(_ -> NoResult.getDefaultInstance());
  }

  private CompletableFuture<NoResult> delete(Caller caller, DeleteStreamRequest request) {
    StreamName name = StreamNames.of(caller, request.getStreamName(), request.getStreamArn());
    return streams
        .edits()
        .delete(name, caller.home(), _ -> {})
        .thenApply(_ -> NoResult.getDefaultInstance());
  }
}
