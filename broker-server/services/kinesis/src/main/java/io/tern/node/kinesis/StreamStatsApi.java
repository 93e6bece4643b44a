package io.tern.node.kinesis;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.StreamName;
import io.tern.node.streams.StreamStatsLimits;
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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** ListStreamStats and GetStreamStats: what the console and {@code tern stream} show of streams. */
final class StreamStatsApi {
  private static final String DESCRIBE = "kinesis:DescribeStreamSummary";

  private final Streams streams;
  private final RequestAuthorizer authorizer;

  StreamStatsApi(Streams streams, RequestAuthorizer authorizer) {
    this.streams = streams;
    this.authorizer = authorizer;
  }

  OperationHandlers handlers() {
    OperationHandlers handlers = new OperationHandlers(OperationTable.TERN);
    handlers.add("ListStreamStats", ListStreamStatsRequest.class, this::list);
    handlers.add("GetStreamStats", GetStreamStatsRequest.class, this::get);
    return handlers;
  }

  private CompletableFuture<ListStreamStatsResult> list(
      Caller caller, ListStreamStatsRequest request) {
    return caughtUp(caller).thenCompose(_ -> page(caller, request));
  }

  private CompletableFuture<ListStreamStatsResult> page(
      Caller caller, ListStreamStatsRequest request) {
    String contains = request.getContains().toLowerCase(Locale.ROOT);
    List<KinesisStream> matching =
        streams
            .directory()
            .list(caller.region(), caller.account(), "", StreamLimits.ACCOUNT_SHARDS)
            .stream()
            .filter(stream -> stream.name().name().startsWith(request.getPrefix()))
            .filter(stream -> stream.name().name().toLowerCase(Locale.ROOT).contains(contains))
            .toList();
    List<KinesisStream> page =
        matching.stream()
            .skip(Integer.toUnsignedLong(request.getPage()) * StreamStatsLimits.PAGE_STREAMS)
            .limit(StreamStatsLimits.PAGE_STREAMS)
            .toList();
    return caller
        .bringHome(StreamUsage.ofStreams(streams.node(), page))
        .thenApply(usage -> {
          ListStreamStatsResult.Builder result =
              ListStreamStatsResult.newBuilder().setMatching(matching.size());
          for (KinesisStream stream : page) {
            result.addStreams(
                authorizer.allows(caller, DESCRIBE, stream.name().arn())
                    ? described(stream, usage)
                    : listed(stream).setDenied(true));
          }
          return result.build();
        });
  }

  private CompletableFuture<GetStreamStatsResult> get(
      Caller caller, GetStreamStatsRequest request) {
    StreamName name = StreamNames.of(caller, request.getStreamName(), "");
    return caughtUp(caller)
        .thenApply(_ -> streams.directory().known(name).orElseThrow(name::notFound))
        .thenCompose(stream ->
            caller
                .bringHome(StreamUsage.ofShards(streams.node(), stream))
                .thenApply(usage -> withShards(stream, usage)));
  }

  /** While the catalogue has no leader, what this node knows is better than nothing. */
  private CompletableFuture<Void> caughtUp(Caller caller) {
    return caller.bringHome(
        streams
            .directory()
            .upToDate(caller.home())
            .orTimeout(StreamStatsLimits.WAIT_MILLIS, TimeUnit.MILLISECONDS)
            .exceptionally(_ -> null));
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
