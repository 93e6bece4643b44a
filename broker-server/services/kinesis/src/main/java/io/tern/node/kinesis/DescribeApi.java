package io.tern.node.kinesis;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.config.WallClock;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamDirectory;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.StreamName;
import io.tern.node.streams.Streams;
import io.tern.proto.kinesis.DescribeStreamRequest;
import io.tern.proto.kinesis.DescribeStreamResult;
import io.tern.proto.kinesis.DescribeStreamSummaryRequest;
import io.tern.proto.kinesis.DescribeStreamSummaryResult;
import io.tern.proto.kinesis.ListShardsRequest;
import io.tern.proto.kinesis.ListShardsResult;
import io.tern.proto.kinesis.ListStreamsRequest;
import io.tern.proto.kinesis.ListStreamsResult;
import io.tern.proto.kinesis.ShardFilter;
import io.tern.proto.streams.ShardDefinition;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The operations that describe and list streams and shards. */
final class DescribeApi {
  static final String LIST_SHARDS = "ListShards";
  private static final String LIST_STREAMS = "ListStreams";

  private final StreamDirectory directory;
  private final WallClock clock;

  DescribeApi(Streams streams) {
    this.directory = streams.directory();
    this.clock = streams.node().clock();
  }

  void addTo(OperationHandlers handlers) {
    handlers.add("DescribeStream", DescribeStreamRequest.class, this::describe);
    handlers.add("DescribeStreamSummary", DescribeStreamSummaryRequest.class, this::summarize);
    handlers.add(LIST_STREAMS, ListStreamsRequest.class, this::listStreams);
    handlers.add(LIST_SHARDS, ListShardsRequest.class, this::listShards);
  }

  private CompletableFuture<DescribeStreamResult> describe(
      Caller caller, DescribeStreamRequest request) {
    StreamName name = StreamNames.of(caller, request.getStreamName(), request.getStreamArn());
    int after = index(request.getExclusiveStartShardId(), name);
    int most = pageSize(request.getLimit(), StreamLimits.PAGE_ENTRIES);
    return directory
        .fresh(name, caller.home())
        .thenApply(stream -> {
          List<ShardDefinition> shards = select(stream, ShardFilters.UNEXPIRED, after);
          return DescribeStreamResult.newBuilder()
              .setStreamDescription(
                  Descriptions.description(stream)
                      .addAllShards(shards.stream().limit(most).map(Descriptions::shard).toList())
                      .setHasMoreShards(shards.size() > most))
              .build();
        });
  }

  private CompletableFuture<DescribeStreamSummaryResult> summarize(
      Caller caller, DescribeStreamSummaryRequest request) {
    return directory
        .fresh(
            StreamNames.of(caller, request.getStreamName(), request.getStreamArn()), caller.home())
        .thenApply(stream ->
            DescribeStreamSummaryResult.newBuilder()
                .setStreamDescriptionSummary(Descriptions.summary(stream))
                .build());
  }

  private CompletableFuture<ListStreamsResult> listStreams(
      Caller caller, ListStreamsRequest request) {
    long nowMillis = clock.wallMillis();
    String after =
        request.hasNextToken()
            ? PageToken.read(LIST_STREAMS, request.getNextToken(), nowMillis).stream().name()
            : request.getExclusiveStartStreamName();
    int most = pageSize(request.getLimit(), StreamLimits.PAGE_ENTRIES);
    return directory
        .upToDate(caller.home())
        .thenApply(_ -> {
          List<KinesisStream> found =
              directory.list(caller.region(), caller.account(), after, most + 1);
          ListStreamsResult.Builder result =
              ListStreamsResult.newBuilder().setHasMoreStreams(found.size() > most);
          for (KinesisStream stream : found.subList(0, Math.min(most, found.size()))) {
            result
                .addStreamNames(stream.name().name())
                .addStreamSummaries(Descriptions.listed(stream));
          }
          if (found.size() > most) {
            StreamName last = found.get(most - 1).name();
            result.setNextToken(new PageToken(LIST_STREAMS, last, 0, "", "", 0, nowMillis).text());
          }
          return result.build();
        });
  }

  /** The stream whose shards a request lists. */
  static StreamName streamOf(Caller caller, ListShardsRequest request) {
    if (!request.hasNextToken()) {
      if (!request.hasStreamName() && !request.hasStreamArn()) {
        throw KinesisError.INVALID_ARGUMENT.with(
            "Either NextToken or StreamName should be provided.");
      }
      return StreamNames.of(caller, request.getStreamName(), request.getStreamArn());
    }
    for (FieldDescriptor field : request.getAllFields().keySet()) {
      if (!Set.of("NextToken", "MaxResults").contains(field.getJsonName())) {
        throw KinesisError.INVALID_ARGUMENT.with(
            "NextToken and " + field.getJsonName() + " cannot be provided together.");
      }
    }
    return PageToken.parse(LIST_SHARDS, request.getNextToken()).stream();
  }

  private CompletableFuture<ListShardsResult> listShards(Caller caller, ListShardsRequest request) {
    StreamName name = streamOf(caller, request);
    int most = pageSize(request.getMaxResults(), StreamLimits.PAGE_SHARDS);
    if (request.hasNextToken()) {
      PageToken token = PageToken.read(LIST_SHARDS, request.getNextToken(), clock.wallMillis());
      ShardFilter filter =
          ShardFilter.newBuilder()
              .setType(token.filter())
              .setTimestamp(token.filterMillis())
              .build();
      return directory
          .fresh(name, caller.home())
          .thenApply(stream -> {
            token.checkStream(stream);
            return page(stream, filter, index(token.after(), name), most);
          });
    }
    ShardFilter filter =
        request.hasShardFilter() ? request.getShardFilter() : ShardFilters.UNEXPIRED;
    ShardFilters.check(filter);
    int after =
        Math.max(index(request.getExclusiveStartShardId(), name), index(filter.getShardId(), name));
    return directory
        .fresh(name, caller.home())
        .thenApply(stream -> {
          if (request.hasStreamCreationTimestamp()) {
            Descriptions.checkCreated(stream, request.getStreamCreationTimestamp());
          }
          return page(stream, filter, after, most);
        });
  }

  private ListShardsResult page(KinesisStream stream, ShardFilter filter, int after, int most) {
    List<ShardDefinition> shards = select(stream, filter, after);
    ListShardsResult.Builder result =
        ListShardsResult.newBuilder()
            .addAllShards(shards.stream().limit(most).map(Descriptions::shard).toList());
    if (shards.size() > most) {
      result.setNextToken(
          new PageToken(
                  LIST_SHARDS,
                  stream.name(),
                  stream.id(),
                  result.getShards(most - 1).getShardId(),
                  filter.getType(),
                  filter.getTimestamp(),
                  clock.wallMillis())
              .text());
    }
    return result.build();
  }

  private List<ShardDefinition> select(KinesisStream stream, ShardFilter filter, int after) {
    return ShardFilters.select(stream.definition().getShardsList(), filter, after);
  }

  private static int index(String shardId, StreamName stream) {
    return shardId.isEmpty() ? -1 : ShardIds.parse(shardId, stream);
  }

  /**
   * How many entries a page has.
   *
   * @param asked zero if the request does not say
   */
  static int pageSize(int asked, int most) {
    return asked == 0 ? most : Math.min(asked, most);
  }
}
