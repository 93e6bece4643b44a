package io.tern.node.kinesis;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.service.Page;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamName;
import io.tern.node.streams.StreamUsage;
import io.tern.node.streams.Streams;
import io.tern.proto.console.GetStreamStatsRequest;
import io.tern.proto.console.GetStreamStatsResult;
import io.tern.proto.console.ListStreamStatsRequest;
import io.tern.proto.console.ListStreamStatsResult;
import io.tern.proto.console.ShardStats;
import io.tern.proto.console.StreamStats;
import io.tern.proto.kinesis.HashKeyRange;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.ShardUsage;
import io.tern.protocols.OperationTable;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** ListStreamStats and GetStreamStats: what the console and {@code tern stream} show of streams. */
record StreamStatsApi(Streams streams, RequestAuthorizer authorizer) {

  OperationHandlers handlers() {
    OperationHandlers handlers = new OperationHandlers(OperationTable.TERN);
    handlers.add("ListStreamStats", ListStreamStatsRequest.class, this::list);
    handlers.add("GetStreamStats", GetStreamStatsRequest.class, this::get);
    return handlers;
  }

  private CompletableFuture<ListStreamStatsResult> list(
      Caller caller, ListStreamStatsRequest request) {
    return streams.directory().nearlyUpToDate(caller).thenCompose(_ -> page(caller, request));
  }

  private CompletableFuture<ListStreamStatsResult> page(
      Caller caller, ListStreamStatsRequest request) {
    Page<KinesisStream> page =
        Page.search(
            streams.directory().list(caller).stream()
                .filter(stream -> stream.displayName().startsWith(request.getPrefix())),
            KinesisStream::displayName,
            request.getContains(),
            request.getPage());
    return caller
        .bringHome(StreamUsage.ofStreams(streams.node(), page.rows()))
        .thenApply(usage -> {
          ListStreamStatsResult.Builder result =
              ListStreamStatsResult.newBuilder().setMatching(page.matching());
          for (KinesisStream stream : page.rows()) {
            result.addStreams(
                authorizer.allows(caller, StreamName.TYPE.describeAction(), stream.arn())
                    ? described(stream, usage)
                    : listed(stream).setDenied(true));
          }
          return result.build();
        });
  }

  private CompletableFuture<GetStreamStatsResult> get(
      Caller caller, GetStreamStatsRequest request) {
    StreamName name = StreamNames.of(caller, request.getStreamName(), "");
    return streams
        .directory()
        .nearlyUpToDate(caller)
        .thenApply(_ -> streams.directory().known(name).orElseThrow(name::notFound))
        .thenCompose(stream ->
            caller
                .bringHome(StreamUsage.ofShards(streams.node(), stream))
                .thenApply(usage -> withShards(stream, usage)));
  }

  private GetStreamStatsResult withShards(KinesisStream stream, StreamUsage usage) {
    long nowMillis = streams.node().clock().wallMillis();
    GetStreamStatsResult.Builder result =
        GetStreamStatsResult.newBuilder()
            .setStream(described(stream, usage))
            .setReadMillis(nowMillis);
    Map<Integer, ShardUsage> stored = usage.shards(stream);
    for (ShardDefinition shard : stream.definition().getShardsList()) {
      result.addShards(shard(shard, stored.get(shard.getIndex())));
    }
    return result.build();
  }

  /** What ListStreams tells too. */
  private static StreamStats.Builder listed(KinesisStream stream) {
    return StreamStats.newBuilder()
        .setName(stream.name().name())
        .setArn(stream.name().arn())
        .setStatus(stream.definition().getPhase().name())
        .setOnDemand(stream.definition().getOnDemand())
        .setCreatedMillis(stream.definition().getCreatedMillis());
  }

  private static StreamStats.Builder described(KinesisStream stream, StreamUsage usage) {
    StreamStats.Builder stats =
        listed(stream)
            .setOpenShards(stream.openShards().size())
            .setRetentionHours(stream.definition().getRetentionHours())
            .setMaxRecordKib(stream.definition().getMaxRecordKib())
            .setConsumers(stream.definition().getConsumersCount());
    usage.storedBytes(stream).ifPresent(stats::setStoredBytes);
    return stats;
  }

  private static ShardStats.Builder shard(ShardDefinition shard, @Nullable ShardUsage usage) {
    HashKeyRange range = ApiShapes.hashKeyRange(shard);
    ShardStats.Builder stats =
        ShardStats.newBuilder()
            .setId(ShardIds.of(shard.getIndex()))
            .addAllParents(shard.getParentsList().stream().map(ShardIds::of).toList())
            .setFirstHashKey(range.getStartingHashKey())
            .setLastHashKey(range.getEndingHashKey())
            .setClosedMillis(shard.getClosedMillis())
            .setPartition(shard.getPartition());
    if (usage != null) {
      stats
          .setStoredBytes(usage.getStoredBytes())
          .setRecords(usage.getRecords())
          .setLastRecordMillis(usage.getLastMillis());
    }
    return stats;
  }
}
